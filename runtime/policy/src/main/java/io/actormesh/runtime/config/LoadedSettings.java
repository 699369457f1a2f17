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

  /** Reads the settings. The result must not be used if an error was added to the findings. */
  public static LoadedSettings load(
      Config config, Map<String, String> environment, Findings findings) {
    return NodeSettingsReader.read(config, environment, findings);
  }
}
