package io.actormesh.runtime.node;

import io.actormesh.membership.cluster.Membership;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.state.StateStore;
import java.util.Optional;
import java.util.ServiceLoader;

/** The database as the mesh's arbiter. */
record ArbiterFeature(Membership membership) implements Feature {

  private static final String KEY = "actormesh.cluster.arbiter";

  static void validate(NodePlan plan, Findings findings) {
    if (!plan.settings().cluster().hasArbiter() || plan.state().store().isPresent()) {
      return;
    }
    store(plan)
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

  /** Returns the store that provides the arbiter, also for a node without persistent entities. */
  static Optional<StateStore> store(NodePlan plan) {
    return plan.settings().cluster().hasArbiter()
        ? plan.state().store().or(() -> ServiceLoader.load(StateStore.class).findFirst())
        : Optional.empty();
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
                          "1 if the arbiter would let this node continue the mesh alone. Absent without an arbiter.",
                          arbiter.isEffective()));
            });
  }
}
