package io.actormesh.runtime.node.feature;

import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.runtime.durable.DurableNode;
import io.actormesh.runtime.durable.store.EmbeddedStoreCheck;
import io.actormesh.runtime.durable.store.HistoryChanges;
import io.actormesh.runtime.durable.store.StoreVerifier;
import io.actormesh.runtime.node.parts.FeatureHooks;
import io.actormesh.runtime.node.parts.FeatureHooks.Phase;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.plan.PlannedStorage;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The verification that the node has the same database as the other hosts of its services. */
record StoreFeature(
    NodePlan plan,
    DurableNode node,
    Optional<StoreVerifier> verifier,
    Optional<HistoryChanges> history,
    Supplier<RegistrySnapshot> registry)
    implements Feature {

  private void checkDirectory() {
    RegistrySnapshot snapshot = registry.get();
    EmbeddedDatabaseCheck.run(
        plan.settings().state().directory(),
        snapshot.entries().values().stream()
            .filter(entry -> !entry.id().equals(snapshot.self()))
            .map(entry -> entry.node().name())
            .toList());
  }

  @Override
  public void install(FeatureHooks hooks) {
    List<String> stored = PlannedStorage.storedServices(plan);
    if (verifier.isEmpty() && !stored.isEmpty()) {
      hooks.onStart(
          Phase.JOINED,
          "verify the state database",
          () ->
              EmbeddedStoreCheck.run(node, stored)
                  .thenRunAsync(this::checkDirectory, node.blocking()));
    }
    verifier.ifPresent(
        store -> {
          hooks.started.add("database verification", store, StoreVerifier::close);
          hooks.warnings("store", () -> store.warning().stream().toList());
          hooks.onStart(
              Phase.JOINED,
              "verify the state database",
              () -> {
                history.ifPresent(HistoryChanges::onJoined);
                return store.start();
              });
        });
    history
        .map(HistoryChanges::report)
        .ifPresent(
            report -> {
              hooks.warnings("store", report::warnings);
              hooks.metrics(report::writeMetrics);
            });
  }
}
