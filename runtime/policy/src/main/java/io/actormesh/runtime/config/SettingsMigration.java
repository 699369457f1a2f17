package io.actormesh.runtime.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The settings and values that have been removed, with their upgrade steps. A removed setting is
 * accepted if its value selects the only remaining behavior, because the nodes of two releases
 * share their configuration files during a rolling update.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class SettingsMigration {

  /** A row of the table. Its path is relative to {@code actormesh}, and a star is any name. */
  private sealed interface Row {
    String path();
  }

  private record RemovedKey(String path, String onlyValue, String step) implements Row {}

  private record RemovedValue(String path, String value, String replacement, String step)
      implements Row {}

  private static final String BIND =
      "Bind every call with onBehalfOf(replyTo), forRequest(request) or asService()";

  private static final String APPENDER =
      "Give the logger actormesh.access a rolling file appender with the pattern %msg%n";

  private static final List<Row> TABLE =
      List.of(
          new RemovedKey(
              "edition",
              "2027.1",
              "Select edition 2027.1 on the running release, and run your tests"),
          new RemovedKey("context", "explicit", BIND),
          new RemovedKey("node.hosted.*.context", "explicit", BIND),
          new RemovedKey(
              "node.exempt-stored-data",
              "off",
              "Add access rules that allow \"entities.*\" and \"views.*\" for the callers that need them"),
          new RemovedKey(
              "node.retry-unauthenticated-steps",
              "on",
              "Give a step a limit if it must end after status 401 or 407"),
          new RemovedKey(
              "discovery.replace-silent-nodes",
              "off",
              "Give all nodes a cluster.max-time-without-arbiter other than unlimited"),
          new RemovedKey(
              "ingress.limit-file-streams",
              "on",
              "Declare maxBody for each streamed file that can exceed ingress.max-body"),
          new RemovedKey(
              "ingress.auth.recheck-streams",
              "on",
              "Let the clients of streams and WebSockets reconnect when their credentials expire"),
          new RemovedKey("ingress.access-log.logger", "on", APPENDER),
          new RemovedKey("ingress.access-log.file", "", APPENDER),
          new RemovedKey("ingress.access-log.max-file-size", "64 MiB", APPENDER),
          new RemovedKey("ingress.access-log.max-files", "5", APPENDER),
          new RemovedKey(
              "state.purity-check",
              "strict",
              "Modify the state of a DurableEntity only in its fold"),
          new RemovedValue(
              "discovery.outsider",
              "serve",
              "wait",
              "Open the cluster ports between all nodes, or use successor for a blue-green deployment"),
          new RemovedValue(
              "ingress.unknown-outcome-status",
              "stateful",
              "all",
              "Let HTTP clients handle status 520 from every service"),
          new RemovedValue(
              "services.*.instances",
              "auto",
              "1",
              "Rewrite handlers that block as functions, or choose a fixed number of instances"),
          new RemovedValue(
              "services.*.execution",
              "event-loop",
              "auto",
              "No other step is needed, because auto has the same threads"));

  private static final String ROOT = "actormesh";
  private static final String SEE = " See CHANGELOG.md";

  private SettingsMigration() {}

  /**
   * Returns the configuration without removed settings and values. Adds an error for each one that
   * selects a behavior that no longer exists.
   */
  public static Config apply(Config config, Findings findings) {
    Config result = config;
    for (Row row : TABLE) {
      List<String> pattern = List.of((ROOT + "." + row.path()).split("\\.", -1));
      for (String path : matches(config.root(), pattern, 0).map(ConfigUtil::joinPath).toList()) {
        result = apply(row, path, result, findings);
      }
    }
    return result;
  }

  /** Returns the removed settings that have a fixed path, with the values that are accepted. */
  public static Config removedSettings() {
    Map<String, String> values = new HashMap<>();
    for (Row row : TABLE) {
      if (row instanceof RemovedKey removed && !removed.path().contains("*")) {
        values.put(removed.path(), removed.onlyValue());
      }
    }
    return ConfigFactory.parseMap(values).atPath(ROOT);
  }

  /** Does the same as {@link #apply(Config, Findings)} for the settings of one policy. */
  public static Config applyToPolicy(String name, Config settings, Findings findings) {
    String path = ConfigUtil.joinPath(ROOT, "services", name);
    return apply(settings.atPath(path), findings).getConfig(path);
  }

  private static Config apply(Row row, String path, Config config, Findings findings) {
    if (config.getIsNull(path)) {
      return row instanceof RemovedKey ? config.withoutPath(path) : config;
    }
    ConfigValue value = config.getValue(path);
    String origin = ValueOrigin.describeFirst(value, path);
    if (row instanceof RemovedValue removed) {
      if (!is(value, removed.value())) {
        return config;
      }
      findings.add(
          Finding.error(
              path,
              origin,
              "the value " + removed.value() + " has been removed",
              removed.step()
                  + ". Then set it to "
                  + removed.replacement()
                  + ", the default."
                  + SEE));
      return config.withValue(
          path, ConfigValueFactory.fromAnyRef(removed.replacement()).withOrigin(value.origin()));
    }
    RemovedKey removed = (RemovedKey) row;
    if (!is(value, removed.onlyValue())) {
      findings.add(
          Finding.error(
              path,
              origin,
              "the setting has been removed, so the value "
                  + ParseResult.render(value)
                  + " is not supported (expected: "
                  + ConfigUtil.quoteString(removed.onlyValue())
                  + ", which has no effect)",
              // Without its edition, a node of the previous release would have unsafe defaults.
              removed.step()
                  + ". Then use the expected value until no node of the previous release can start."
                  + SEE));
    }
    return config.withoutPath(path);
  }

  /**
   * Compares a value like a setting's reader, for which {@code true} is {@code on}, and 1024 B is 1
   * KiB.
   */
  private static boolean is(ConfigValue value, String expected) {
    return expected.endsWith("iB")
        ? UnitFormat.bytes(value).equals(UnitFormat.bytes(ConfigValueFactory.fromAnyRef(expected)))
        : ParseResult.choice(value, Map.of(expected, true)).isValid();
  }

  /** Returns the paths that match a pattern, whose first {@code depth} names lead to the value. */
  private static Stream<List<String>> matches(ConfigValue value, List<String> pattern, int depth) {
    if (depth == pattern.size()) {
      return Stream.of(pattern);
    }
    if (!(value instanceof ConfigObject section)) {
      return Stream.empty();
    }
    String wanted = pattern.get(depth);
    return section.entrySet().stream()
        .filter(entry -> wanted.equals("*") || wanted.equals(entry.getKey()))
        .flatMap(
            entry -> matches(entry.getValue(), with(pattern, depth, entry.getKey()), depth + 1));
  }

  private static List<String> with(List<String> pattern, int index, String name) {
    List<String> copy = new ArrayList<>(pattern);
    copy.set(index, name);
    return copy;
  }
}
