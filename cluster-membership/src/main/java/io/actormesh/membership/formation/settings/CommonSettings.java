package io.actormesh.membership.formation.settings;

import com.typesafe.config.Config;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The settings that must be equal on all nodes of a mesh. */
public final class CommonSettings {

  /** The Actormesh settings that must match. Pekko checks its own settings separately. */
  public static final List<String> ACTORMESH_KEYS =
      List.of("actormesh.cluster.name", "actormesh.cluster.protocol-version");

  private static final List<String> PEKKO_KEYS =
      List.of(
          "pekko.cluster.downing-provider-class",
          "pekko.cluster.split-brain-resolver.active-strategy",
          "pekko.remote.artery.transport");

  private CommonSettings() {}

  /** Returns the values of all settings that must match, by key. */
  public static Map<String, String> of(Config config) {
    return List.of(ACTORMESH_KEYS, PEKKO_KEYS).stream()
        .flatMap(List::stream)
        .filter(config::hasPath)
        .collect(Collectors.toMap(Function.identity(), config::getString));
  }

  /**
   * Returns a description of each setting whose values differ. A key that only one side reports is
   * not a mismatch, because a release that checks an additional key must be able to join the nodes
   * that it replaces.
   */
  public static List<String> mismatches(Map<String, String> remote, Map<String, String> local) {
    return local.keySet().stream()
        .filter(key -> remote.containsKey(key))
        .filter(key -> !Objects.equals(remote.get(key), local.get(key)))
        .sorted()
        .map(
            key ->
                key
                    + " is '"
                    + remote.get(key)
                    + "' on the remote node but '"
                    + local.get(key)
                    + "' on this node")
        .toList();
  }
}
