package io.actormesh.runtime.node.plan;

import io.actormesh.membership.cluster.ClusterTls;
import io.actormesh.membership.database.DatabaseUse;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.StateStore;
import io.actormesh.runtime.tls.Credentials;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The state that a planned node holds, and the use that it makes of its database. */
public final class PlannedStorage {

  private PlannedStorage() {}

  /** Returns whether the node hosts a singleton or keyed service. */
  public static boolean isStateful(NodePlan plan) {
    return plan.hostings().stream().anyMatch(hosting -> !hosting.isStateless());
  }

  /**
   * Returns the services whose database the node verifies: those that it stores, and the sources of
   * its views. An embedded database is never shared, which the keyed services check themselves.
   */
  public static List<String> verifiedServices(NodePlan plan) {
    return plan.settings().state().embedded() ? List.of() : storedServices(plan);
  }

  public static List<String> storedServices(NodePlan plan) {
    if (plan.state().store().isEmpty()) {
      return List.of();
    }
    return Stream.concat(
            plan.hostings().stream()
                .filter(hosting -> !hosting.stored().isEmpty())
                .map(hosting -> hosting.contract().name()),
            plan.views().stream().map(view -> view.table().service()))
        .distinct()
        .toList();
  }

  /** Returns the store that provides the arbiter, also for a node without persistent entities. */
  public static Optional<StateStore> arbiter(NodePlan plan) {
    return plan.settings().cluster().hasArbiter()
        ? plan.state().store().or(() -> ServiceLoader.load(StateStore.class).findFirst())
        : Optional.empty();
  }

  /**
   * Returns the node's use of its database, unless no other process can reach that database.
   *
   * @param arbiter the store that provides the arbiter, if the node has one
   */
  public static Optional<DatabaseUse> databaseUse(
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
                    Set.copyOf(verifiedServices(plan)),
                    plan.hostings().stream()
                        .filter(hosting -> !hosting.isStateless())
                        .map(PlannedStorage::announcedName)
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
}
