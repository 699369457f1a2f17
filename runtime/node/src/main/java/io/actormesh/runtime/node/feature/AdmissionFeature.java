package io.actormesh.runtime.node.feature;

import io.actormesh.membership.cluster.Membership;
import io.actormesh.membership.formation.LinkPortCheck.Fault;
import io.actormesh.runtime.node.parts.FeatureHooks;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.plan.PlannedStorage;

/** The checks that this process belongs to its mesh, and can do its share of the work. */
record AdmissionFeature(NodePlan plan, Membership membership) implements Feature {

  @Override
  public void install(FeatureHooks hooks) {
    hooks.readiness("cluster", membership.admission()::describeObstacle);
    hooks.warnings("store", membership.admission()::warnings);
    if (PlannedStorage.isStateful(plan)) {
      hooks.readiness("arbiter", membership::exclusion);
      hooks.readiness(
          "link", () -> membership.linkPortFault().filter(Fault::oneSided).map(Fault::message));
      hooks.warnings(
          "link", () -> membership.linkPortFault().map(Fault::message).stream().toList());
    }
  }
}
