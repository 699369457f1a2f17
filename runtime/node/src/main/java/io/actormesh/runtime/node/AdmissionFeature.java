package io.actormesh.runtime.node;

import io.actormesh.membership.cluster.ClusterTls;
import io.actormesh.membership.cluster.Membership;
import io.actormesh.membership.database.DatabaseUse;
import io.actormesh.membership.formation.LinkPortCheck.Fault;
import io.actormesh.membership.tls.Credentials;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.StateStore;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Collectors;

/** The checks that this process belongs to its mesh, and can do its share of the work. */
record AdmissionFeature(NodePlan plan, Membership membership) implements Feature {

  /** Returns whether the node hosts a singleton or keyed service. */
  static boolean isStateful(NodePlan plan) {
    return plan.hostings().stream().anyMatch(hosting -> !hosting.isStateless());
  }

  /**
   * Returns the node's use of its database, unless no other process can reach that database.
   *
   * @param arbiter the store that provides the arbiter, if the node has one
   */
  static Optional<DatabaseUse> databaseUse(
      NodePlan plan, Optional<StateStore> arbiter, Optional<ClusterTls> tls) {
    StateSettings database = plan.settings().state();
    if (database.embedded() || StateSettings.isInProcess(database.url())) {
      return Optional.empty();
    }
    return arbiter
        .or(() -> plan.state().store())
        .or(() -> storeOfUnusedUrl(plan))
        .map(
            store ->
                new DatabaseUse(
                    store.announcements(database),
                    database.toString(),
                    plan.settings().cluster().name(),
                    arbiter.isPresent(),
                    Set.copyOf(StoreFeature.verifiedServices(plan)),
                    plan.hostings().stream()
                        .filter(hosting -> !hosting.isStateless())
                        .map(AdmissionFeature::announcedName)
                        .collect(Collectors.toSet()),
                    plan.settings().secured(),
                    tls.map(each -> each.credentials().derived(Credentials::authorityIds))
                        .orElse(Set::of)));
  }

  /**
   * Returns a store for singletons, which another mesh may be running with this URL as its arbiter.
   */
  private static Optional<StateStore> storeOfUnusedUrl(NodePlan plan) {
    return isStateful(plan) && plan.state().types().isEmpty()
        ? ServiceLoader.load(StateStore.class).findFirst()
        : Optional.empty();
  }

  /**
   * Adds the protocol to the name of a service without rows, which another application may reuse.
   */
  private static String announcedName(Hosting<?> hosting) {
    String name = hosting.contract().name();
    return hosting.stored().isEmpty()
        ? name + " (" + hosting.contract().protocol().getName() + ")"
        : name;
  }

  @Override
  public void install(FeatureHooks hooks) {
    hooks.readiness("cluster", membership.admission()::describeObstacle);
    hooks.warnings("store", membership.admission()::warnings);
    if (isStateful(plan)) {
      hooks.readiness("arbiter", membership::exclusion);
      hooks.readiness(
          "link", () -> membership.linkPortFault().filter(Fault::oneSided).map(Fault::message));
      hooks.warnings(
          "link", () -> membership.linkPortFault().map(Fault::message).stream().toList());
    }
  }
}
