package io.actormesh.runtime.config;

import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The generator of the settings in {@code docs/reference/configuration.md}.
 *
 * <p>The comment of a setting in {@code reference.conf} has a description in Markdown, a line that
 * starts with "Allowed values:" and, if a variable overrides the setting, a line that starts with
 * "Environment variable:". The comment of an object precedes the first of its settings. A path that
 * starts with {@code docs/} becomes a link.
 */
final class ConfigurationPage {

  private static final String ROOT = "actormesh.";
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

  private static final Pattern COMMENT =
      Pattern.compile(
          "(?s)(?<description>.+)\n(?<allowed>Allowed values: .+?)"
              + "(?:\nEnvironment variable: (?<variable>\\w+)\\.)?");
  private static final Pattern MANUAL_PATH =
      Pattern.compile("docs/((?:[\\w-]+/)*([\\w-]+)\\.md(?:#([\\w-]+))?)");
  private static final Pattern WRAPPED_LINE = Pattern.compile("(?m)(.{1,138})(?: |$)\n?");

  /** The words of link texts that are not lowercase. */
  private static final Map<String, String> SPELLINGS =
      Map.ofEntries(
          Map.entry("api", "API"),
          Map.entry("applications", "application's"),
          Map.entry("consul", "Consul"),
          Map.entry("http", "HTTP"),
          Map.entry("http2", "HTTP/2"));

  /** A heading, with a regular expression for the start of its keys. */
  private record Section(int level, String title, String prefix) {

    int matchLength(String key) {
      Matcher matcher = Pattern.compile(prefix).matcher(key);
      return matcher.lookingAt() ? matcher.end() : 0;
    }
  }

  private final Config settings;
  private final Set<String> introducedObjects = new HashSet<>();
  private final StringBuilder page = new StringBuilder();

  private ConfigurationPage(Config settings) {
    this.settings = settings;
  }

  /** Returns the Markdown for all settings under {@code actormesh}. */
  static String generate(Config reference) {
    return new ConfigurationPage(reference.getConfig("actormesh")).render();
  }

  private String render() {
    Map<Section, List<String>> keys =
        keys("", settings.root()).collect(groupingBy(ConfigurationPage::sectionOf));
    for (Section section : SECTIONS) {
      append("#".repeat(section.level()) + " " + section.title());
      for (String key : keys.getOrDefault(section, List.of())) {
        introduceParents(key);
        appendSetting(key);
      }
    }
    return page.toString();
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
        .orElseThrow(() -> new AssertionError("Add a section for " + ROOT + key));
  }

  private void introduceParents(String key) {
    for (int dot = key.indexOf('.'); dot > 0; dot = key.indexOf('.', dot + 1)) {
      String parent = key.substring(0, dot);
      if (introducedObjects.add(parent) && !comment(parent).isEmpty()) {
        append(wrap("`" + ROOT + parent + ".*`:\n" + withLinks(comment(parent)), ""));
      }
    }
  }

  private void appendSetting(String key) {
    Matcher comment = COMMENT.matcher(comment(key));
    if (!comment.matches()) {
      throw new AssertionError(
          "The comment of " + ROOT + key + " needs a description and an \"Allowed values:\" line");
    }
    Optional<String> variable = variableOf(key);
    if (!variable.equals(Optional.ofNullable(comment.group("variable")))) {
      throw new AssertionError(
          "The comment of " + ROOT + key + " must name " + variable.orElse("no variable"));
    }
    ConfigValue value = settings.getValue(key);
    boolean block = PEKKO_OBJECTS.contains(key);
    String summary =
        "**`%s%s`**%s\\\n%s%s"
            .formatted(
                ROOT,
                key,
                block ? "" : " = `" + format(value) + "`",
                comment.group("allowed").replace('\n', ' '),
                variable.map(name -> " Environment variable: `" + name + "`.").orElse(""));
    append("- " + wrap(summary, "  ").strip());

    append(wrap(withLinks(comment.group("description").strip()), "  "));
    if (block) {
      String hocon =
          value.render(ConfigRenderOptions.defaults().setOriginComments(false).setJson(false));
      append(wrap("```hocon\n" + hocon + "```", "  "));
    }
  }

  private static Optional<String> variableOf(String key) {
    return Environment.KEYS.entrySet().stream()
        .filter(entry -> entry.getValue().equals(ROOT + key))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private String comment(String key) {
    return settings.getValue(key).origin().comments().stream()
        .map(line -> line.replaceFirst("^ ", ""))
        .collect(joining("\n"));
  }

  /** Returns the value as HOCON, with quotes only where they are needed. */
  private static String format(ConfigValue value) {
    if (value instanceof ConfigList list) {
      return list.stream().map(ConfigurationPage::format).collect(joining(", ", "[", "]"));
    }
    return value.unwrapped() instanceof String text && text.matches("[\\w -]+")
        ? text
        : value.render(ConfigRenderOptions.concise());
  }

  private static String withLinks(String text) {
    return MANUAL_PATH.matcher(text).replaceAll(ConfigurationPage::link);
  }

  /** Returns a link whose text is the path's anchor or, without one, its file name. */
  private static String link(MatchResult path) {
    String name = path.group(3) == null ? path.group(2) : path.group(3);
    String target = ("../" + path.group(1)).replace("../reference/", "");
    String text =
        Stream.of(name.split("-"))
            .map(word -> SPELLINGS.getOrDefault(word, word))
            .collect(joining(" "));
    return "[" + text + "](" + target + ")";
  }

  /** Indents the lines that are not empty, and breaks those that are too long for the manual. */
  private static String wrap(String text, String indent) {
    return WRAPPED_LINE.matcher(text).replaceAll(indent + "$1\n").stripTrailing();
  }

  private void append(String paragraph) {
    page.append('\n').append(paragraph).append('\n');
  }
}
