package io.actormesh.runtime.state;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigResolveOptions;
import io.actormesh.runtime.config.Edition;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether an impure function of an entity fails its command. Some of these functions are
 * harmless, such as a decision that fills a cache, so only an edition rejects them. Thread-safe.
 */
public final class PurityCheck {
  private static final Logger LOG = LoggerFactory.getLogger(PurityCheck.class);

  private static final String SETTING = "actormesh.state.purity-check";

  private final Supplier<Config> config;
  private final Set<String> toleratedServices = ConcurrentHashMap.newKeySet();

  private PurityCheck(Supplier<Config> config) {
    this.config = config;
  }

  /** Returns the check of an actor system with the given configuration. */
  public static PurityCheck of(Config config) {
    return new PurityCheck(() -> config);
  }

  /** Returns the check of a unit test, which reads the class path and has no secrets to resolve. */
  public static PurityCheck ofClassPath() {
    return new PurityCheck(
        () ->
            ConfigFactory.load(
                ConfigParseOptions.defaults(),
                ConfigResolveOptions.defaults().setAllowUnresolved(true)));
  }

  /** Returns whether the command must fail. Otherwise, it logs the first problem of a service. */
  public boolean rejects(String service, String problem) {
    if (toleratedServices.contains(service)) {
      return false;
    }
    Config resolved = Edition.resolved(config.get());
    if (resolved.hasPath(SETTING) && resolved.getString(SETTING).equalsIgnoreCase("strict")) {
      return true;
    }
    if (toleratedServices.add(service)) {
      LOG.warn(
          "{}. With edition 2027.1, such a command fails. Further occurrences are not logged.",
          problem);
    }
    return false;
  }
}
