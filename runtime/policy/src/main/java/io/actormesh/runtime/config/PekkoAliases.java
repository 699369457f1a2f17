package io.actormesh.runtime.config;

import static io.actormesh.runtime.config.PekkoValues.isSet;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * Copies the application's Pekko settings to the Actormesh keys that have the same meaning.
 *
 * <p>An application may have these settings for another purpose, and must still start and join its
 * mesh. A value that cannot be used safely therefore causes a warning, not an error.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class PekkoAliases {

  /**
   * The default name of the actor system. It is not derived from {@code cluster.name}, because
   * Pekko silently drops messages from a system with a different name, whereas a {@code
   * cluster.name} mismatch is reported on both nodes.
   */
  public static final String DEFAULT_SYSTEM_NAME = "actormesh";

  private static final Pattern SEED = Pattern.compile("[a-z.]+://([^@]+)@([^/]+)/?");

  /** The part of a frame that a registry entry cannot use. */
  private static final int FRAME_OVERHEAD = 4096;

  private static final String SEEDS = "actormesh.discovery.seeds";
  private static final String METHOD = "actormesh.discovery.method";

  private final Map<String, String> environment;
  private final String systemName;
  private final Findings findings;

  /** The configuration with the {@code MESH_*} variables, but without any alias, applied. */
  private final Config explicit;

  private Config result;

  private PekkoAliases(
      Config config, Map<String, String> environment, String systemName, Findings findings) {
    this.environment = environment;
    this.systemName = systemName;
    this.findings = findings;
    this.explicit = Environment.applyOverrides(config, environment, new Findings());
    this.result = config;
  }

  /** Returns the configuration with the aliases applied, and reports those that are ignored. */
  public static Config apply(
      Config config, Map<String, String> environment, String systemName, Findings findings) {
    PekkoAliases aliases = new PekkoAliases(config, environment, systemName, findings);
    PekkoAlias.ALL.stream()
        .filter(alias -> isSet(config, alias.pekkoKey()))
        .forEach(aliases::apply);
    return aliases.result;
  }

  private void apply(PekkoAlias alias) {
    ConfigValue value;
    try {
      value = convert(alias.pekkoKey());
    } catch (ConfigException | UnknownHostException e) {
      warn(alias, "its value is invalid (" + e.getMessage() + ")");
      return;
    }
    if (explicit.hasPath(alias.meshKey())
        && PekkoValues.equal(value, explicit.getValue(alias.meshKey()))) {
      return;
    }
    Config candidate = result.withValue(alias.meshKey(), value);
    Optional<String> obstacle = obstacle(alias).or(() -> newError(candidate));
    if (obstacle.isPresent()) {
      warn(alias, obstacle.get());
    } else if (!alias.pekkoKey().equals(PekkoAlias.SEED_NODES) || checkSeedSystemNames()) {
      result = candidate;
    }
  }

  private ConfigValue convert(String key) throws UnknownHostException {
    ConfigValue value = explicit.getValue(key);
    Object converted =
        switch (key) {
          case PekkoAlias.HOSTNAME, PekkoAlias.BIND_HOSTNAME -> host(explicit.getString(key));
          case PekkoAlias.SEED_NODES ->
              explicit.getStringList(key).stream()
                  .map(seed -> SEED.matcher(seed).replaceFirst("$2"))
                  .toList();
          case PekkoAlias.FRAME_SIZE -> explicit.getBytes(key) + " B";
          default -> value.unwrapped();
        };
    return ConfigValueFactory.fromAnyRef(converted, key);
  }

  private static String host(String name) throws UnknownHostException {
    return switch (name) {
      case "<getHostAddress>" -> InetAddress.getLocalHost().getHostAddress();
      case "<getHostName>" -> InetAddress.getLocalHost().getHostName();
      default -> name;
    };
  }

  /** Returns the reason why the alias must not be applied, if there is one. */
  private Optional<String> obstacle(PekkoAlias alias) {
    if (isSet(explicit, alias.meshKey())) {
      return Optional.of(describe(alias.meshKey()) + " takes precedence");
    }
    // Only an application that names its system has opted in to all of its Pekko settings.
    boolean hasDefaultName = systemName.equals(DEFAULT_SYSTEM_NAME);
    boolean seeds = alias.pekkoKey().equals(PekkoAlias.SEED_NODES);
    if (seeds || (hasDefaultName && alias.scope() == PekkoAlias.Scope.ADDRESS)) {
      return List.of(SEEDS, METHOD).stream()
          .filter(key -> isSet(explicit, key))
          .findFirst()
          .map(key -> "the cluster is formed with " + describe(key));
    }
    if (hasDefaultName && alias.scope() == PekkoAlias.Scope.CLUSTER_WIDE) {
      return Optional.of("all nodes must agree on it, and the actor system has the default name");
    }
    return alias.pekkoKey().equals(PekkoAlias.FRAME_SIZE) ? frameTooSmall() : Optional.empty();
  }

  private Optional<String> frameTooSmall() {
    String entry = "actormesh.cluster.registry.max-entry-size";
    Config loaded = LoadedSettings.load(result, environment, new Findings()).config();
    try {
      return explicit.getBytes(PekkoAlias.FRAME_SIZE) < loaded.getBytes(entry) + FRAME_OVERHEAD
          ? Optional.of("it is not at least 4 KiB larger than " + entry)
          : Optional.empty();
    } catch (ConfigException reportedLater) {
      return Optional.empty();
    }
  }

  /** Returns the first error that the candidate has and the current configuration does not have. */
  private Optional<String> newError(Config candidate) {
    List<Finding> before = errors(result);
    return errors(candidate).stream()
        .filter(error -> !before.contains(error))
        .findFirst()
        .map(error -> "it would make " + error.path() + " invalid: " + error.problem());
  }

  private List<Finding> errors(Config config) {
    Findings errors = new Findings();
    var unused = LoadedSettings.load(config, environment, errors);
    return errors.errors();
  }

  /** Returns whether all seed nodes have this node's system name, and reports it otherwise. */
  private boolean checkSeedSystemNames() {
    String key = PekkoAlias.SEED_NODES;
    for (String seed : explicit.getStringList(key)) {
      Matcher address = SEED.matcher(seed);
      if (address.matches() && !address.group(1).equals(systemName)) {
        String problem =
            String.format(
                Locale.ROOT,
                "the seed node %s cannot be used, because this node's actor system is named '%s'",
                seed,
                systemName);
        String fix =
            String.format(
                Locale.ROOT,
                "Call MeshNodeBuilder.systemName(\"%s\"), or correct the address",
                address.group(1));
        Finding.Severity severity =
            systemName.equals(DEFAULT_SYSTEM_NAME)
                ? Finding.Severity.WARNING
                : Finding.Severity.ERROR;
        findings.add(new Finding(severity, key, PekkoValues.origin(explicit, key), problem, fix));
        return false;
      }
    }
    return true;
  }

  private String describe(String meshKey) {
    return meshKey + " (" + PekkoValues.origin(explicit, meshKey) + ")";
  }

  private void warn(PekkoAlias alias, String reason) {
    findings.add(
        Finding.warning(
            alias.pekkoKey(),
            PekkoValues.origin(explicit, alias.pekkoKey()),
            "this setting is ignored, because " + reason,
            "Remove it, and use only " + alias.meshKey()));
  }
}
