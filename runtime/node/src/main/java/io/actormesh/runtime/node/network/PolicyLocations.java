package io.actormesh.runtime.node.network;

import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.config.NodeSettings.PolicyStorage;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.controller.PolicyArchive;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.state.StateStore;
import java.nio.file.Path;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Supplier;

/** Selects the places in which a node stores the runtime policies. */
public final class PolicyLocations {

  private PolicyLocations() {}

  /**
   * Returns the directory of the policy files. In the {@code dev} profile, they are next to the
   * embedded database. Tests choose the port 0, so such a node saves them only if it saves entities
   * there too.
   */
  static Optional<Path> directory(NodePlan plan) {
    NodeSettings settings = plan.settings();
    boolean outlivesProcess =
        settings.cluster().port() != 0
            || (settings.state().embedded() && plan.state().store().isPresent());
    return settings.policies().mode() == PolicyStorage.Mode.AUTO
            && settings.profile() != NodeSettings.Profile.PROD
            && outlivesProcess
        ? Optional.of(settings.state().directory().resolve("policies"))
        : settings.policies().directory();
  }

  /**
   * Returns a factory of the archive.
   *
   * @param arbiter whether the store provides the node's arbiter
   */
  static Supplier<PolicyArchive> archive(NodePlan plan, StateStore store, boolean arbiter) {
    NodeSettings settings = plan.settings();
    var owner = new PolicyArchive.Owner(settings.cluster().name(), arbiter, settings.secured());
    return () -> store.policies(settings.state(), owner);
  }

  /** Returns the store that holds the policies of a node without an arbiter. */
  public static Optional<StateStore> storeWithoutArbiter(NodePlan plan) {
    StateSettings database = plan.settings().state();
    if (database.embedded() || plan.settings().policies().mode() == PolicyStorage.Mode.NONE) {
      return Optional.empty();
    }
    // A node with its own journal ignores the URL, and a database in memory ends with the JVM.
    if (plan.state().store().isPresent()
        || !plan.state().types().isEmpty()
        || database.url().startsWith("jdbc:h2:mem:")) {
      return plan.state().store();
    }
    // A stateless node can share its settings with the others without having their JDBC driver.
    return ServiceLoader.load(StateStore.class)
        .findFirst()
        .filter(
            store ->
                store.validate(database).stream()
                    .noneMatch(finding -> finding.severity() == Finding.Severity.ERROR));
  }
}
