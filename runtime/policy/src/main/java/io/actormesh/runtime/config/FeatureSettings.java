package io.actormesh.runtime.config;

import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * The sections that configure the keyed services, the external services and the remote clusters.
 *
 * @hidden
 */
@ApiStatus.Internal
public record FeatureSettings(
    KeyedSettings keyed, ExternalServices external, List<RemoteClusterSettings> remoteClusters) {

  static FeatureSettings read(StrictConfig root) {
    var unused = HandlerLimits.read(root);
    ExternalServices external = ExternalServices.read(root.section("external"));
    return new FeatureSettings(
        KeyedSettings.read(root.section("keyed")),
        external,
        RemoteClusterReader.read(root.section("remote-clusters")));
  }
}
