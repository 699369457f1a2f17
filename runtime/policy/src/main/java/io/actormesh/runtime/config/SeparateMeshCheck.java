package io.actormesh.runtime.config;

import com.typesafe.config.Config;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The check that a node does not form its own mesh over a shared journal because the application's
 * Pekko settings for cluster formation are not used. Each entity would otherwise run on every node.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class SeparateMeshCheck {

  private static final String METHOD = "actormesh.discovery.method";

  private SeparateMeshCheck() {}

  /** Returns an error unless the node has a way to find its peers, or was told that it has none. */
  public static Optional<Finding> check(NodeSettings settings, Config application) {
    if (PekkoValues.isSet(application, METHOD)
        || !settings.cluster().seeds().isEmpty()
        || settings.cluster().hasArbiter()
        || !sharesJournal(settings, application)) {
      return Optional.empty();
    }
    return unusedFormationKey(settings, application)
        .map(
            key ->
                Finding.error(
                    METHOD,
                    "",
                    "is not set, and the mesh does not use "
                        + key
                        + ". Each node would form its own mesh and run the same entities over one"
                        + " journal",
                    "Set it to kubernetes, dns or the name of your Pekko discovery method, or set"
                        + " actormesh.discovery.seeds. For a single node, set it to self"));
  }

  private static boolean sharesJournal(NodeSettings settings, Config application) {
    return !settings.state().embedded()
        || Stream.of("pekko.persistence.journal.plugin", "pekko.persistence.state.plugin")
            .filter(application::hasPath)
            .map(application::getString)
            .anyMatch(plugin -> !plugin.matches("|.*(inmem|leveldb|testkit).*"));
  }

  private static Optional<String> unusedFormationKey(NodeSettings settings, Config application) {
    String self =
        ".*@(localhost|"
            + Pattern.quote(settings.node().host())
            + "):"
            + settings.cluster().port()
            + "/?";
    if (application.getAnyRef(PekkoAlias.SEED_NODES) instanceof List<?> seeds
        && !seeds.stream().allMatch(seed -> String.valueOf(seed).matches(self))) {
      return Optional.of(PekkoAlias.SEED_NODES);
    }
    // Cluster Bootstrap also works with only the default discovery method.
    String lookup = "pekko.discovery.method";
    String section = "pekko.management.cluster.bootstrap.";
    return application.entrySet().stream()
        .map(Map.Entry::getKey)
        .filter(
            key ->
                (key.equals(lookup) || key.startsWith(section))
                    && PekkoValues.isSet(application, key))
        .sorted()
        .findFirst();
  }
}
