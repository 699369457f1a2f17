package io.actormesh.runtime.node.plan;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import io.actormesh.runtime.config.ConfigEncoding;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.LoadedSettings;
import io.actormesh.runtime.config.MissingReferenceConf;
import io.actormesh.runtime.config.SecretValues;
import io.actormesh.runtime.config.StraySettings;
import io.actormesh.runtime.contract.TypeConversion;
import io.actormesh.runtime.node.NodeContainer;
import io.actormesh.runtime.node.StartException;
import io.actormesh.runtime.view.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a node, merged from the application's configuration files and the {@link
 * Config} objects that are passed to the builder. Not thread-safe.
 *
 * <p>A {@code Config} is <em>complete</em> if it includes the {@code reference.conf} defaults, like
 * the result of {@code ConfigFactory.load()}. A complete {@code Config} is used instead of the
 * application's files. Any other {@code Config} overrides individual settings.
 */
public final class ApplicationConfig {

  /**
   * A key whose presence shows that a configuration includes the {@code reference.conf} defaults.
   * It is a reliable marker because users are not allowed to set it.
   */
  private static final String MARKER_KEY = "actormesh.cluster.protocol-version";

  private final TopicDeclarations topics = new TopicDeclarations();
  private final List<View<?>> views = new ArrayList<>();
  private final Map<String, List<TypeConversion>> readConversions = new HashMap<>();
  private Config settings = ConfigFactory.empty();
  private @Nullable Config complete;
  private ApplicationSystem system = ApplicationSystem.DEFAULT;
  private @Nullable NodeContainer container;
  public HttpHooks http = HttpHooks.NONE;

  /** Returns the application's system name, guardian and setups. */
  public ApplicationSystem system() {
    return system;
  }

  /** Returns the application's topics and subscriptions, which contribute default policies. */
  public TopicDeclarations topics() {
    return topics;
  }

  /** Returns the conversions of the services whose events the node only reads. */
  public Map<String, List<TypeConversion>> readConversions() {
    return readConversions;
  }

  public void addView(View<?> view) {
    views.add(view);
  }

  List<View<?>> views() {
    return List.copyOf(views);
  }

  public void setSystem(ApplicationSystem system) {
    this.system = system;
  }

  Optional<NodeContainer> container() {
    return Optional.ofNullable(container);
  }

  public void setContainer(NodeContainer container) {
    this.container = container;
  }

  public void add(Config config) {
    if (isComplete(config)) {
      complete = config;
    } else {
      settings = config.withFallback(settings);
    }
  }

  /**
   * Loads the configuration files and merges them with the programmatic settings.
   *
   * @throws ConfigurationException if a file cannot be parsed or a substitution cannot be resolved
   * @throws StartException if the libraries' {@code reference.conf} defaults are missing
   */
  public Config load() {
    try {
      if (complete == null) {
        var unused = ConfigEncoding.parse(ConfigFactory::defaultApplication);
      }
      Config loaded = merged();
      ConfigEncoding.checkSources(loaded);
      requireDefaults(loaded);
      return http.mark(UnsetCredentials.mark(loaded, unresolved()));
    } catch (ConfigException e) {

      // Substitutions fail to resolve if a library's reference.conf is missing. Check for that case
      // first, so that the root cause is reported.
      requireDefaults(ConfigFactory.defaultReferenceUnresolved());
      throw new ConfigurationException(List.of(toFinding(e)));
    }
  }

  /**
   * Returns whether a training run is requested. Unlike {@link #load}, this method tolerates
   * unresolved substitutions, because a build lacks the secrets of production.
   */
  public boolean requestsTraining(Config overrides, Map<String, String> environment) {
    try {
      Config base = complete;
      Config own =
          overrides.withFallback(
              base == null
                  ? ConfigFactory.defaultOverrides()
                      .withFallback(settings)
                      .withFallback(ConfigFactory.defaultApplication())
                  : settings.withFallback(base));
      Config visible =
          own.isResolved()
              ? own
              : own.withFallback(ConfigFactory.defaultReferenceUnresolved())
                  .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true));
      return LoadedSettings.requestsTraining(visible, environment);
    } catch (ConfigException reportedByLoad) {
      return LoadedSettings.requestsTraining(ConfigFactory.empty(), environment);
    }
  }

  private Config unresolved() {
    Config base = complete;
    // Nearly always, a resolved complete configuration is the result of ConfigFactory.load().
    return settings.withFallback(
        base == null || base.isResolved() ? ConfigFactory.defaultApplication() : base);
  }

  private Config merged() {
    Config base = complete;
    if (settings.isEmpty()) {
      return base == null ? ConfigFactory.load() : base.resolve();
    }
    // The programmatic settings behave as if they were appended to application.conf: system
    // properties override them, and substitutions resolve across both sources.
    return base == null
        ? ConfigFactory.load(settings.withFallback(ConfigFactory.defaultApplication()))
        : settings.withFallback(base).resolve();
  }

  private static void requireDefaults(Config loaded) {
    MissingReferenceConf.detect(loaded, ApplicationConfig.class.getClassLoader())
        .ifPresent(
            problem -> {
              throw new StartException(problem, List.of(), null);
            });
  }

  /**
   * Returns findings for programmatic settings that have no effect because their keys are outside
   * the {@code actormesh} section. Values are not validated here.
   */
  List<Finding> checkStraySettings(Config loaded) {
    return StraySettings.check(settings, loaded);
  }

  private static boolean isComplete(Config config) {
    try {
      return config
          .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true))
          .hasPathOrNull(MARKER_KEY);
    } catch (ConfigException.NotResolved unresolved) {
      return false;
    }
  }

  private static Finding toFinding(ConfigException e) {
    String message = SecretValues.messageOf(e);
    if (e.origin() == null) {
      return Finding.error("configuration", "", message, "");
    }
    String origin = e.origin().description();
    String problem =
        message.startsWith(origin + ": ") ? message.substring(origin.length() + 2) : message;
    return Finding.error("configuration", origin, problem, "");
  }
}
