package io.actormesh.runtime.node;

import io.actormesh.runtime.durable.store.StoreVerifier;
import io.actormesh.runtime.node.FeatureHooks.Phase;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The verification that the node has the same database as the other hosts of its services. */
record StoreFeature(Optional<StoreVerifier> verifier) implements Feature {

  /**
   * Returns the services whose database the node verifies: those that it stores, and the sources of
   * its views. An embedded database is never shared, which the keyed services check themselves.
   */
  static List<String> verifiedServices(NodePlan plan) {
    if (plan.state().store().isEmpty() || plan.settings().state().embedded()) {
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

  @Override
  public void install(FeatureHooks hooks) {
    verifier.ifPresent(
        store -> {
          hooks.started.add("database verification", store, StoreVerifier::close);
          hooks.warnings("store", () -> store.warning().stream().toList());
          hooks.onStart(Phase.JOINED, "verify the state database", store::start);
        });
  }
}
