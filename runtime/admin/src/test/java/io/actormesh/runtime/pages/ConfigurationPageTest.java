package io.actormesh.runtime.pages;

import static io.actormesh.runtime.pages.ManualLinks.withLinks;
import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import io.actormesh.test.GeneratedPage;
import io.actormesh.test.report.MarkdownTable;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Generates the tables of {@code docs/reference/configuration.md} from the {@code reference.conf}
 * files.
 *
 * <p>The comment of a setting has a description in Markdown, whose first paragraph goes into the
 * table and whose other paragraphs follow the table. A line that starts with "Allowed values:" is
 * required unless the default is a boolean or empty. The last line may name an environment
 * variable. The comment of an object precedes the table of its first setting.
 */
class ConfigurationPageTest {

  private static final String PAGE = "reference/configuration.md";
  private static final String POLICY = "services.default.";

  /** The objects whose keys are defined by Pekko. Each is shown as one block of HOCON. */
  private static final Set<String> PEKKO_OBJECTS = Set.of("dispatchers", "cluster.dispatcher");

  /** The sections in page order. A setting belongs to the one with the longest matching prefix. */
  private static final List<Section> SECTIONS =
      List.of(
          new Section(2, "Profiles", "profile"),
          new Section(2, "Node", "node|warm-up|training"),
          new Section(2, "Cluster", "cluster"),
          new Section(2, "Discovery", "discovery"),
          new Section(2, "Consul", "consul"),
          new Section(2, "Links", "link"),
          new Section(2, "Ingress", "ingress"),
          new Section(3, "Ingress limits and timeouts", "ingress.(max-|min-|spool|\\w+-timeout)"),
          new Section(3, "Ingress streams", "ingress.stream"),
          new Section(3, "Ingress TLS", "ingress.tls"),
          new Section(3, "Ingress authentication and authorization", "ingress.(auth|access)"),
          new Section(3, "CORS", "ingress.cors"),
          new Section(3, "Access log", "ingress.access-log"),
          new Section(3, "OpenAPI", "ingress.(openapi|docs)"),
          new Section(2, "External services", "external"),
          new Section(2, "Remote clusters", "remote-clusters"),
          new Section(2, "Admin port", "admin"),
          new Section(2, "Policy storage", "policies"),
          new Section(2, "Draining", "drain"),
          new Section(2, "Metrics and tracing", "telemetry|tracing"),
          new Section(2, "Keyed services", "keyed"),
          new Section(2, "Persistence", "state"),
          new Section(2, "Service policies", POLICY),
          new Section(3, "Retries", POLICY + "(idempotent|max-attempts|hedge-after|retry)"),
          new Section(3, "Load balancing", POLICY + "(balance|session)"),
          new Section(3, "Outlier ejection", POLICY + "ejection"),
          new Section(3, "Health checks", POLICY + "health"),
          new Section(3, "Load shedding and queues", POLICY + "throttle"),
          new Section(
              3, "Rate limits and quotas", POLICY + "throttle.(rate|burst|byte-rate|limits|quota)"),
          new Section(3, "Access control", POLICY + "access"),
          new Section(2, "Traffic rules", ""),
          new Section(3, "Groups", "groups"),
          new Section(3, "Routing rules", POLICY + "(routes|failover)"),
          new Section(3, "Faults, mirroring and priorities", POLICY + "(faults|mirror|priorities)"),
          new Section(2, "Dispatchers", "dispatchers|cluster.dispatcher"));

  /** The settings that the page lists only with their defaults. */
  private static final Pattern RARELY_NEEDED =
      Pattern.compile(
          """
          (?x) cluster.(protocol-version | registry.(confirm-timeout|resend-interval|stranger-patience))
          | policies.tell-after | link.(connect-timeout|write-buffer.*|stream.window-elements)
          | tracing.(queue|batch|interval) | .*access-log.queue | .*jwt.cooldown | .*reload(-interval)?
          | .*balance.(choices|slow-start.(aggression|min-share)|locality.min-endpoints)
          | .*ejection.(success-share|slowness|slow-from)
          """);

  private static final Pattern COMMENT =
      Pattern.compile(
          "(?s)(?<summary>.+?)(?:\n\n(?!Allowed)(?<details>.+?))?"
              + "(?:\n+Allowed values: (?<allowed>.+?)\\.)?"
              + "(?:\nEnvironment variable: (?<variable>\\w+)\\.)?");
  private static final Pattern WRAPPED_LINE = Pattern.compile("(?m)(.{1,140})(?: |$)\n?");

  /** A heading, with a regular expression for the start of its keys. */
  private record Section(int level, String title, String prefix) {

    int matchLength(String key) {
      Matcher matcher = Pattern.compile(prefix).matcher(key);
      return matcher.lookingAt() ? matcher.end() : 0;
    }
  }

  private final Config settings =
      ConfigFactory.parseResources("reference.conf").getConfig("actormesh");
  private final Set<String> introducedObjects = new HashSet<>();

  @Test
  void sectionsAreCurrent() throws IOException {
    Map<Section, List<String>> keys =
        keys("", settings.root())
            .filter(RARELY_NEEDED.asMatchPredicate().negate())
            .collect(groupingBy(ConfigurationPageTest::sectionOf));
    String text =
        SECTIONS.stream()
            .map(section -> render(section, keys.getOrDefault(section, List.of())))
            .collect(joining());
    GeneratedPage.check(PAGE, "reference.conf", text);
  }

  @Test
  void rarelyNeededSettingsAreCurrent() throws IOException {
    MarkdownTable table = new MarkdownTable("Setting", "Default");
    keys("", settings.root())
        .filter(RARELY_NEEDED.asMatchPredicate())
        .sorted()
        .forEach(key -> table.row("`" + key + "`", "`" + format(settings.getValue(key)) + "`"));
    GeneratedPage.check(PAGE, "the rest of reference.conf", table.toString());
  }

  private String render(Section section, List<String> keys) {
    StringBuilder before =
        new StringBuilder("#".repeat(section.level()) + " " + section.title() + "\n\n");
    MarkdownTable table = new MarkdownTable("Setting", "Default", "Allowed values", "Description");
    StringBuilder after = new StringBuilder("\n");
    for (String key : keys) {
      introduceParents(key, before);
      Matcher comment = COMMENT.matcher(withLinks(comment(key)));
      assertThat(comment.matches()).as("%s has a description", key).isTrue();
      ConfigValue value = settings.getValue(key);
      String allowed = Objects.toString(comment.group("allowed"), "");
      if (allowed.isEmpty()) {
        assertThat(format(value))
            .as("%s lacks \"Allowed values:\"", key)
            .matches("on|off|true|false|\"\"");
      }
      String description = comment.group("summary");
      String details = comment.group("details");
      boolean block = PEKKO_OBJECTS.contains(key);
      if (block) {
        ConfigRenderOptions hocon =
            ConfigRenderOptions.defaults().setOriginComments(false).setJson(false);
        details = "```hocon\n" + value.render(hocon) + "```";
      }
      if (details != null) {
        description += " Details follow the table.";
        after.append(paragraph("**`" + key + "`**\n\n" + details));
      }
      if (comment.group("variable") != null) {
        description += " Variable: `" + comment.group("variable") + "`.";
      }
      table.row(
          "`" + key + "`",
          block ? "" : "`" + format(value) + "`",
          allowed.replace('\n', ' '),
          description.replace('\n', ' '));
    }
    return keys.isEmpty() ? before.toString() : before.append(table).append(after).toString();
  }

  /** Returns the keys of the object's settings in file order. */
  private static Stream<String> keys(String prefix, ConfigObject object) {
    return object.entrySet().stream()
        .sorted(comparingInt(entry -> entry.getValue().origin().lineNumber()))
        .flatMap(
            entry -> {
              String key = prefix + entry.getKey();
              return entry.getValue() instanceof ConfigObject child
                      && !child.isEmpty()
                      && !PEKKO_OBJECTS.contains(key)
                  ? keys(key + ".", child)
                  : Stream.of(key);
            });
  }

  private static Section sectionOf(String key) {
    return SECTIONS.stream()
        .filter(section -> section.matchLength(key) > 0)
        .max(comparingInt(section -> section.matchLength(key)))
        .orElseThrow(() -> new AssertionError("Add a section for " + key));
  }

  private void introduceParents(String key, StringBuilder text) {
    for (int dot = key.indexOf('.'); dot > 0; dot = key.indexOf('.', dot + 1)) {
      String parent = key.substring(0, dot);
      if (introducedObjects.add(parent) && !comment(parent).isEmpty()) {
        text.append(paragraph("`" + parent + ".*`: " + withLinks(comment(parent))));
      }
    }
  }

  private String comment(String key) {
    return settings.getValue(key).origin().comments().stream()
        .map(line -> line.replaceFirst("^ ", ""))
        .collect(joining("\n"));
  }

  /** Returns the value as HOCON, with quotes only where they are needed. */
  private static String format(ConfigValue value) {
    if (value instanceof ConfigList list) {
      return list.stream().map(ConfigurationPageTest::format).collect(joining(", ", "[", "]"));
    }
    return value.unwrapped() instanceof String text && text.matches("[\\w -]+")
        ? text
        : value.render(ConfigRenderOptions.concise());
  }

  /** Joins the lines of prose, and breaks them at the manual's line length. */
  private static String paragraph(String text) {
    String joined =
        text.contains("```") ? text : text.replaceAll("(?<=\\S)\n(?: {2})?(?=[^-\\s])", " ");
    return WRAPPED_LINE.matcher(joined).replaceAll("$1\n") + "\n";
  }
}
