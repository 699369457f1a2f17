package io.actormesh.runtime.config;

import com.typesafe.config.Config;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * The settings of a node, and the configuration that they were read from.
 *
 * @param config the configuration with each validated value normalized to standard HOCON syntax.
 *     Code that reads a key from it gets the validated value, regardless of how the user wrote it
 * @hidden
 */
@ApiStatus.Internal
public record LoadedSettings(NodeSettings settings, FeatureSettings features, Config config) {

  /** The key that replaces the start of a node with a training run. */
  public static final String TRAINING = "actormesh.training";

  /**
   * Returns whether {@link #TRAINING} is on, regardless of errors in other settings. Returns false
   * for an invalid value, which {@link #load} reports.
   */
  public static boolean requestsTraining(Config config, Map<String, String> environment) {
    Findings ignored = new Findings();
    Config merged = Environment.applyOverrides(config.withOnlyPath(TRAINING), environment, ignored);
    return merged.hasPath(TRAINING)
        && StrictConfig.of(merged, "actormesh", ignored).flag("training");
  }

  /** Reads the settings. The result must not be used if an error was added to the findings. */
  public static LoadedSettings load(
      Config config, Map<String, String> environment, Findings findings) {
    return NodeSettingsReader.read(config, environment, findings);
  }
}
