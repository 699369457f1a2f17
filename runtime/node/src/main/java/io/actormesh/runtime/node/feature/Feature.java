package io.actormesh.runtime.node.feature;

import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.node.parts.FeatureHooks;
import io.actormesh.runtime.node.parts.NodeParts;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.port.IngressStart;
import java.util.List;

/**
 * A capability that takes part in the validation, startup, reporting and shutdown of a node. Each
 * feature is a record of the components that it uses.
 */
public interface Feature {

  /**
   * Adds a finding for each invalid declaration or setting. Runs before the components exist, so it
   * calls a static method of each feature that has checks.
   */
  static void validateAll(NodePlan plan, Findings findings) {
    MeshFeature.validate(plan, findings);
    ArbiterFeature.validate(plan, findings);
    CallFeature.validate(plan, findings);
    KeyedFeature.validate(plan, findings);
    ConsumerFeature.validate(plan, findings);
    ViewFeature.validate(plan, findings);
    HostingFeature.validate(plan, findings);
    IngressFeature.validate(plan, findings);
  }

  /** Returns all features. Within a phase, they start and drain in this order. */
  static List<Feature> all(NodeParts node) {
    return List.of(
        new MeshFeature(
            node.settings(),
            node.membership(),
            node.endpoints(),
            node.links(),
            node.authorization(),
            node.controller(),
            node.formerPolicies(),
            node.vitals(),
            node.deploymentWarnings(),
            node.tls(),
            node.transport()),
        new ArbiterFeature(node.membership()),
        new AdmissionFeature(node.plan(), node.membership()),
        new CallFeature(
            node.plan(),
            node.system(),
            node.timers(),
            node.membership(),
            node.endpoints(),
            node.outliers(),
            node.evidence(),
            node.quotas(),
            node.clients(),
            node.externals(),
            node.remoteClusters(),
            node.metrics().limitHolders()),
        new StreamQuotaFeature(node.membership(), node.quotas(), node.nodeClients().throttles()),
        new StoreFeature(
            node.plan(),
            node.durable().node,
            node.durable().verifier,
            node.durable().history,
            node.registry()::snapshot),
        new KeyedFeature(node.durable().persistence, node.durable().keyed),
        new ConsumerFeature(
            node.plan(),
            node.durable().node,
            node.durable().consumers,
            node.nodeClients(),
            node.system(),
            node.registry()),
        new ViewFeature(node.plan(), node.durable().views, node.durable().persistence),
        new TopicFeature(
            node.plan(),
            node.durable(),
            node.clients(),
            node.registry(),
            node.timers(),
            node.state()),
        new HostingFeature(
            node.plan(),
            node.id(),
            node.system(),
            node.host(),
            node.hosting(),
            node.health(),
            node.singletons(),
            node.directory()),
        new IngressFeature(node.settings().ingress(), node.ports(), () -> IngressStart.open(node)));
  }

  /** Registers the feature's startup steps, reports and stop actions, before the node joins. */
  void install(FeatureHooks hooks);
}
