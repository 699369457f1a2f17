package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.state.LaneStore;
import io.actormesh.runtime.state.LaneStore.Claim;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoreUnavailableException;
import io.actormesh.runtime.state.StoredEvent;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The mapping of the tasks of {@link LaneClaims} to the methods of a {@link LaneStore}. */
record LaneQueries(
    LaneStore store, RegisteredConsumer consumer, ConsumerSettings settings, InstantSource clock) {

  /** Runs a task, which blocks, and returns an action that reports its result to a receiver. */
  Consumer<LaneClaims> run(Task.ForLanes task) {
    Duration duration = settings.timeout().plus(LaneAttempts.CLAIM_MARGIN);
    if (task instanceof Task.ClaimTurns turns) {
      LaneLimits defaults =
          settings.lanes().limits().orElseGet(() -> LaneLimits.concurrency(settings.concurrency()));
      var grants = store.claim(consumer, turns.requests(), defaults, duration);
      var events = eventsOf(grants.stream().flatMap(grant -> grant.claims().stream()).toList());
      return receiver -> receiver.onGranted(turns, grants, events);
    }
    if (task instanceof Task.ClaimReviews reviews) {
      var claims = store.claimKeys(consumer, reviews.keys(), duration);
      var events = eventsOf(claims);
      return receiver -> receiver.onReviewsClaimed(claims, events);
    }
    if (task instanceof Task.Finish finish) {
      var continuing = store.finish(consumer, finish.outcomes());
      return receiver -> receiver.onFinished(finish, continuing);
    }
    var page =
        store.readyLanes(
            consumer,
            ((Task.FindLanes) task).after(),
            clock.instant().plusMillis(PartitionScans.SWEEP_INTERVAL));
    return receiver -> receiver.onFound(page);
  }

  private Map<String, List<StoredEvent>> eventsOf(List<Claim> claims) {
    try {
      return claims.isEmpty() ? Map.of() : store.events(consumer, claims);
    } catch (StoreUnavailableException e) {
      // The claims are committed, so they must reach the scheduler, which reads each event again.
      return Map.of();
    }
  }
}
