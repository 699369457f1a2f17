package io.actormesh.runtime.node;

import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.durable.NodeDeduplication;
import io.actormesh.runtime.durable.NodePersistence;
import io.actormesh.runtime.durable.NodeReminders;
import io.actormesh.runtime.durable.partition.KeyedServices;
import io.actormesh.runtime.node.StartedParts.StopPhase;

/** The keyed services and their database. */
record KeyedFeature(NodePersistence persistence, KeyedServices keyed) implements Feature {

  static void validate(NodePlan plan, Findings findings) {
    plan.state().checkRoundTrips(findings);
    for (Hosting<?> hosting : plan.declared()) {
      KeyFindings.checkKeyed(hosting, findings);
      NodeDeduplication.check(
          hosting.contract(), !hosting.stored().isEmpty(), plan.state(), findings);
    }
  }

  @Override
  public void install(FeatureHooks hooks) {
    hooks.started.add(
        "reminder store", StopPhase.DEFAULT, persistence.reminders(), NodeReminders::whenClosed);
    hooks.readiness("state", persistence.health()::notReadyReason);
    hooks.warnings("state", persistence.health()::warnings);
    hooks.databaseProblem = persistence.health()::outage;
    hooks.warnings("handoff", keyed::warnings);
    hooks.metrics(persistence.health()::writeMetrics);
    hooks.onLeave(keyed::handOff, keyed::stopImmediately);
  }
}
