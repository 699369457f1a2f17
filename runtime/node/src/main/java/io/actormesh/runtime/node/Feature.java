package io.actormesh.runtime.node;

import io.actormesh.runtime.config.Findings;
import java.util.List;

/** A capability that takes part in the validation, startup, reporting and shutdown of a node. */
interface Feature {

  /** Returns all features. Within a phase, they start and drain in this order. */
  static List<Feature> all() {
    return List.of(
        new MeshFeature(),
        new CallFeature(),
        new KeyedFeature(),
        new ConsumerFeature(),
        new ViewFeature(),
        new TopicFeature(),
        new HostingFeature(),
        new IngressFeature());
  }

  /** Adds a finding for each invalid declaration or setting. Runs before anything has started. */
  default void validate(NodePlan plan, Findings findings) {}

  /** Registers the feature's startup steps, reports and stop actions, before the node joins. */
  void install(NodeParts node, FeatureHooks hooks);
}
