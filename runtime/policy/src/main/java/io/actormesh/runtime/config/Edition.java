package io.actormesh.runtime.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * The tables of defaults that {@code actormesh.edition} selects. An edition only replaces the
 * defaults of ordinary settings, so no other class depends on which edition a node has.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class Edition {

  /** The defaults that an edition adds to those of the earlier editions, or replaces in them. */
  record Table(String edition, Map<String, String> defaults) {}

  /** The editions, oldest first. The table of a released edition never changes. */
  static final List<Table> TABLES =
      List.of(
          new Table(
              "2027",
              Map.of(
                  "actormesh.context", "explicit",
                  "actormesh.discovery.replace-silent-nodes", "off",
                  "actormesh.ingress.auth.jwt.max-token", "16 KiB",
                  "actormesh.ingress.unknown-input", "convert",
                  "actormesh.ingress.unknown-outcome-status", "all",
                  "actormesh.node.exempt-stored-data", "off",
                  "actormesh.services.default.balance.locality.mode", "auto",
                  "actormesh.services.default.instances", "1",
                  "actormesh.services.default.throttle.algorithm", "auto",
                  "actormesh-testkit.serialize-local-calls", "strict")),
          new Table(
              "2027.1",
              Map.ofEntries(
                  Map.entry("actormesh.cluster.max-time-without-arbiter", "2 min"),
                  Map.entry("actormesh.discovery.outsider", "wait"),
                  Map.entry("actormesh.ingress.auth.jwt.allow-bound-tokens", "off"),
                  Map.entry("actormesh.ingress.auth.jwt.allow-id-tokens", "off"),
                  Map.entry("actormesh.ingress.auth.recheck-streams", "on"),
                  Map.entry("actormesh.ingress.limit-file-streams", "on"),
                  Map.entry("actormesh.node.exempt-nested-calls", "on"),
                  Map.entry("actormesh.node.interrupt-functions-after", "10 s"),
                  Map.entry("actormesh.node.max-call-depth", "100"),
                  Map.entry("actormesh.node.retry-unauthenticated-steps", "on"),
                  Map.entry("actormesh.state.idle-connections", "2"),
                  Map.entry("actormesh.state.prefix-check", "strict"),
                  Map.entry("actormesh.state.purity-check", "strict"))));

  public static final String LATEST = "2027.1";

  private static final String KEY = "actormesh.edition";

  /** Followed by an edition, this is the origin of the values that the edition provides. */
  private static final String ASSIGNMENT = KEY + " = ";

  /** The line that selects the latest edition. */
  public static final String SETTING = ASSIGNMENT + LATEST;

  private static final String REPLACEABLE = "the default without an edition";

  private Edition() {}

  /** Returns the configuration with the defaults of the edition that it selects, if any. */
  public static Config resolved(Config config) {
    return resolved(config, TABLES);
  }

  static Config resolved(Config config, List<Table> tables) {
    // An edition is compared as it was written, because 2027.10 and 2027.1 are the same number.
    String edition = config.hasPath(KEY) ? UnitFormat.text(config.getValue(KEY)) : "";
    Config result = config;
    for (Map.Entry<String, String> row : defaults(edition, tables).entrySet()) {
      if (hasDefault(config, row.getKey())) {
        result =
            result.withValue(
                row.getKey(), ConfigValueFactory.fromAnyRef(row.getValue(), ASSIGNMENT + edition));
      }
    }
    return result;
  }

  /**
   * Returns a default that is not in a {@code reference.conf}, but that an edition can replace. The
   * test kit's settings need it, because they must be absent from other nodes in the same JVM.
   */
  public static Config replaceableDefault(String key, String value) {
    return ConfigValueFactory.fromAnyRef(value, REPLACEABLE).atPath(key);
  }

  /** Returns whether the value with the given origin comes from an edition. */
  public static boolean provided(String origin) {
    return origin.startsWith(ASSIGNMENT);
  }

  /** Validates the setting, and returns whether it selects an edition. */
  static boolean read(StrictConfig root) {
    List<String> editions = TABLES.stream().map(Table::edition).toList();
    String expected = "an edition of this release: " + String.join(" or ", editions);
    return root.optionalString("edition", new TextRule(expected, editions::contains)).isPresent();
  }

  /** Describes each default of a resolved configuration that the latest edition would change. */
  static List<String> changes(Config resolved, List<Table> tables) {
    List<String> changes = new ArrayList<>();
    defaults(tables.get(tables.size() - 1).edition(), tables)
        .forEach(
            (key, latest) -> {
              if (hasDefault(resolved, key)) {
                String current = UnitFormat.text(resolved.getValue(key));
                if (!current.equals(latest)) {
                  changes.add(key + " from " + current + " to " + latest);
                }
              }
            });
    return List.copyOf(changes);
  }

  /** Merges the tables up to the given edition. The result is empty if the edition is unknown. */
  private static Map<String, String> defaults(String edition, List<Table> tables) {
    Map<String, String> merged = new TreeMap<>();
    for (Table table : tables) {
      merged.putAll(table.defaults());
      if (table.edition().equals(edition)) {
        return merged;
      }
    }
    return Map.of();
  }

  private static boolean hasDefault(Config config, String key) {
    if (!config.hasPath(key)) {
      return false;
    }
    ConfigValue value = config.getValue(key);
    String origin = value.origin().description();
    return ValueOrigin.isReference(value) || REPLACEABLE.equals(origin) || provided(origin);
  }
}
