package io.actormesh.spring.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import io.actormesh.runtime.config.ConfigEncoding;
import io.actormesh.runtime.config.SpringFiles;
import io.actormesh.runtime.contract.ServiceContract;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Converts Spring's environment to the configuration of a node. */
public final class SpringSettings {

  /** The origin of the values that the starter sets unless the application does. */
  public static final String DEFAULTS_ORIGIN = "Spring Boot starter";

  private static final Logger LOG = LoggerFactory.getLogger(SpringSettings.class);

  /** Spring's web server uses 8080, which is also the default of the ingress. */
  private static final String INGRESS_PORT = "8081";

  private final ConfigurableEnvironment environment;
  private final Config libraries = ConfigFactory.defaultReferenceUnresolved();
  private final Config reference = withoutSystemProperties(libraries);
  private final RelaxedNames names;

  /** Creates a converter that knows the names of the given services and their operations. */
  public SpringSettings(ConfigurableEnvironment environment, List<ServiceContract<?>> contracts) {
    this.environment = environment;
    this.names =
        new RelaxedNames(
            reference,
            sources().flatMap(source -> Stream.of(source.getPropertyNames())),
            contracts);
  }

  /** Returns the complete configuration, in which Spring's properties override the HOCON files. */
  public Config load(boolean hasRoutes) {
    Config application =
        sources()
            .map(this::convert)
            .reduce(overrides(), Config::withFallback)
            .withFallback(ConfigEncoding.parse(SpringSettings::files));
    boolean needsIngress =
        hasRoutes
            || !application
                .withFallback(libraries)
                .resolve()
                .getValue("actormesh.ingress")
                .equals(reference.getValue("actormesh.ingress"));
    Map<String, Object> defaults =
        Map.of(
            "actormesh.ingress.port",
            needsIngress ? INGRESS_PORT : "",
            "pekko.coordinated-shutdown.run-by-jvm-shutdown-hook",
            false,
            SpringFiles.STARTER_KEY,
            true);
    return application
        .withFallback(ConfigFactory.parseMap(defaults, DEFAULTS_ORIGIN))
        .withFallback(libraries)
        .resolve();
  }

  /**
   * Resolves the defaults, which may refer to system properties, without adding these properties.
   */
  private Config withoutSystemProperties(Config defaults) {
    ConfigObject resolved = defaults.withFallback(overrides()).resolve().root();
    for (String key : resolved.keySet()) {
      resolved = defaults.root().containsKey(key) ? resolved : resolved.withoutKey(key);
    }
    return resolved.toConfig();
  }

  private Stream<EnumerablePropertySource<?>> sources() {
    return environment.getPropertySources().stream()
        .filter(EnumerablePropertySource.class::isInstance)
        .map(source -> (EnumerablePropertySource<?>) source);
  }

  /**
   * Returns HOCON's overrides without the system properties to which Spring's precedence applies.
   */
  private Config overrides() {
    Config overrides = ConfigFactory.defaultOverrides();
    for (String section : libraries.root().keySet()) {
      overrides = overrides.root().withoutKey(section).toConfig();
    }
    return Boolean.getBoolean("config.override_with_env_vars")
        ? ConfigFactory.systemEnvironmentOverrides().withFallback(overrides)
        : overrides;
  }

  /** Omits {@code application.properties}, whose lists and placeholders only Spring understands. */
  private static Config files() {
    return Stream.of("config.file", "config.resource", "config.url")
            .anyMatch(System.getProperties()::containsKey)
        ? ConfigFactory.defaultApplication()
        : ConfigFactory.parseResources("application.conf")
            .withFallback(ConfigFactory.parseResources("application.json"));
  }

  private Config convert(EnumerablePropertySource<?> source) {
    PropertyTree tree = new PropertyTree();
    for (String property : source.getPropertyNames()) {
      boolean variable =
          source instanceof SystemEnvironmentPropertySource && !property.contains(".");
      (variable ? ofVariable(property) : names.ofProperty(property))
          .ifPresent(
              setting ->
                  tree.put(
                      setting.path(),
                      setting.convert(
                          property, environment.getProperty(property, Object.class, "")),
                      property));
    }
    return tree.toConfig(source.getName());
  }

  private Optional<Setting> ofVariable(String variable) {
    if (!variable.startsWith("ACTORMESH_") && !variable.startsWith("PEKKO_")) {
      return Optional.empty();
    }
    Optional<Setting> setting = names.ofVariable(variable);
    if (setting.isEmpty()) {
      ProtectiveVariables.rejectIfMisspelled(variable);
      LOG.warn(
          "The environment variable {} matches no setting, and is ignored (expected: a key of"
              + " docs/reference/configuration.md, as in ACTORMESH_SERVICES_CART_DEADLINE)",
          variable);
    }
    // The source that declares a list element applies the variables of its fields.
    return setting.filter(each -> !names.isDeclaredField(each));
  }
}
