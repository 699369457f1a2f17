package io.actormesh.runtime.config;

import com.typesafe.config.Config;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * The sections that configure the keyed services, the external services, the remote clusters and
 * the request context.
 *
 * @param exemptStoredData whether entity management and views are exempt from access.default
 * @param retryUnauthenticatedSteps whether 401 and 407 are failures of a step instead of rejections
 * @param hasEdition whether the node selects an edition, which need not be the latest
 * @param editionChanges the defaults that the latest edition would replace on this node
 * @hidden
 */
@ApiStatus.Internal
public record FeatureSettings(
    KeyedSettings keyed,
    ExternalServices external,
    List<RemoteClusterSettings> remoteClusters,
    ContextModes contexts,
    boolean exemptStoredData,
    boolean retryUnauthenticatedSteps,
    boolean hasEdition,
    List<String> editionChanges) {

  static FeatureSettings read(StrictConfig root, Config config) {
    var unused = HandlerLimits.read(root);
    ExternalServices external = ExternalServices.read(root.section("external"));
    return new FeatureSettings(
        KeyedSettings.read(root.section("keyed")),
        external,
        RemoteClusterReader.read(root.section("remote-clusters")),
        ContextModes.read(root),
        root.section("node").flag("exempt-stored-data"),
        root.section("node").flag("retry-unauthenticated-steps"),
        Edition.read(root),
        Edition.changes(config, Edition.TABLES));
  }
}
