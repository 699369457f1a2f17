package io.actormesh.runtime.node.feature;

import io.actormesh.membership.cluster.Membership;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.node.parts.FeatureHooks;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.plan.PlannedStorage;

/** The database as the mesh's arbiter. */
record ArbiterFeature(Membership membership) implements Feature {

  private static final String KEY = "actormesh.cluster.arbiter";

  static void validate(NodePlan plan, Findings findings) {
    if (!plan.settings().cluster().hasArbiter() || plan.state().store().isPresent()) {
      return;
    }
    PlannedStorage.arbiter(plan)
        .ifPresentOrElse(
            store -> findings.addAll(store.validate(plan.settings().state())),
            () ->
                findings.add(
                    Finding.error(
                        KEY,
                        "",
                        "the actormesh-state module is not on the classpath",
                        "Add the dependencies io.actormesh:actormesh-state and org.postgresql:postgresql")));
  }

  @Override
  public void install(FeatureHooks hooks) {
    membership
        .arbiter()
        .ifPresent(
            arbiter -> {
              hooks.warnings("arbiter", arbiter::warnings);
              hooks.metrics(
                  out ->
                      out.gauge(
                          "mesh_cluster_arbiter_up",
                          "Whether the arbiter would let this node continue the mesh alone. Absent without an arbiter.",
                          arbiter.isEffective()));
            });
  }
}
