package io.actormesh.runtime.config;

import static io.actormesh.runtime.config.PekkoValues.isSet;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import io.actormesh.runtime.config.PekkoRule.Treatment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * The result of merging the mesh's Pekko settings with the application's configuration, according
 * to {@link PekkoRules}. Every value of the application either takes effect or has a warning.
 *
 * @param config the configuration of the actor system
 * @param warnings the application's settings that are ignored or can harm the mesh
 * @hidden
 */
@ApiStatus.Internal
public record PekkoOverrides(Config config, List<Finding> warnings) {

  private static final String TRANSPORT = "pekko.remote.artery.transport";
  private static final String ARTERY_ENABLED = "pekko.remote.artery.enabled";
  private static final String CLASSIC_TRANSPORTS = "pekko.remote.classic.enabled-transports";

  private static final String ENABLE_TLS =
      "Set MESH_SECRET, or actormesh.cluster.tls.enabled = on with key-file, certificate-file and authority-file,"
          + " which protects both cluster traffic and calls. See docs/how-to/secure-the-mesh.md";

  /** Merges the settings that the mesh needs into the application's configuration. */
  public static PekkoOverrides of(Config mesh, Config application) {
    Map<String, ConfigValue> set = new TreeMap<>();
    application.withoutPath("actormesh").entrySet().stream()
        .filter(entry -> !ValueOrigin.isReference(entry.getValue()))
        .forEach(entry -> set.put(entry.getKey(), entry.getValue()));
    Config enforced = mesh;
    for (String key : set.keySet()) {
      if (PekkoRules.find(key).filter(PekkoOverrides::applicationWins).isPresent()) {
        enforced = enforced.withoutPath(key);
      }
    }
    Config system = enforced.withFallback(application);
    List<Finding> warnings = new ArrayList<>();
    set.forEach((key, value) -> check(key, value, mesh, system).ifPresent(warnings::add));
    return new PekkoOverrides(system, List.copyOf(warnings));
  }

  private static boolean applicationWins(PekkoRule rule) {
    return rule.treatment() == Treatment.DEFAULT || rule.treatment() == Treatment.RISKY;
  }

  /** Returns the warning for a setting. It omits the value, which may be a password. */
  private static Optional<Finding> check(
      String key, ConfigValue value, Config mesh, Config system) {
    PekkoRule rule =
        PekkoRules.find(key)
            .orElseGet(() -> new PekkoRule(key, Treatment.FIXED, "", "Remove it", any -> true));
    boolean overridden = mesh.hasPath(key) && !isEqual(key, value, mesh.getValue(key));
    boolean reported =
        switch (rule.treatment()) {
          case ALIAS, DEFAULT, MERGED -> false;
          case FIXED -> overridden;
          case UNUSED -> overridden || !mesh.hasPath(key);
          case RISKY -> true;
        };
    if (!reported || !rule.applies().test(system)) {
      return Optional.empty();
    }
    String problem =
        rule.treatment() == Treatment.RISKY
            ? "this setting also affects the mesh"
            : "this setting is ignored";
    return Optional.of(
        Finding.warning(key, ValueOrigin.describe(value.origin(), key), problem, rule.advice()));
  }

  private static boolean isEqual(String key, ConfigValue application, ConfigValue mesh) {
    return PekkoValues.equal(application, mesh)
        || (key.equals("pekko.actor.provider")
            && application.unwrapped().equals("org.apache.pekko.cluster.ClusterActorRefProvider"));
  }

  /**
   * Returns an error if the application's settings require TLS between nodes, but cluster traffic
   * or calls would be sent in cleartext.
   */
  public static List<Finding> checkTls(NodeSettings settings, Config application) {
    boolean meshTls = settings.tls().enabled();
    if (!application.getBoolean(ARTERY_ENABLED)) {
      boolean classicTls = application.getStringList(CLASSIC_TRANSPORTS).toString().contains("ssl");
      if (meshTls || classicTls) {
        return List.of(
            Finding.error(
                ARTERY_ENABLED,
                PekkoValues.origin(application, ARTERY_ENABLED),
                "TLS between nodes requires Artery, but Artery is disabled",
                "Remove this setting. " + ENABLE_TLS));
      }
    }
    if (!meshTls
        && isSet(application, TRANSPORT)
        && application.getString(TRANSPORT).equalsIgnoreCase("tls-tcp")) {
      return List.of(
          Finding.error(
              TRANSPORT,
              PekkoValues.origin(application, TRANSPORT),
              "the transport is tls-tcp, but the mesh's TLS is disabled, so calls between nodes"
                  + " would be sent in cleartext",
              ENABLE_TLS));
    }
    return List.of();
  }

  /** Returns the keys of the given settings that have no rule. Tests require an empty result. */
  public static List<String> keysWithoutRule(Config mesh) {
    return mesh.withoutPath("actormesh").entrySet().stream()
        .map(Map.Entry::getKey)
        .filter(key -> PekkoRules.find(key).isEmpty())
        .sorted()
        .toList();
  }
}
