package io.actormesh.runtime.events.admin;

import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.Consumers;
import io.actormesh.runtime.events.admin.LaneRequest.Action;
import io.actormesh.runtime.events.admin.LaneRequest.Reply;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.lane.LaneStatus;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.FailedIndex;
import io.actormesh.runtime.state.LaneStore.Snapshot;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.workflow.WorkflowProtocol;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** The operations on the lanes of a consumer that runs on this node. Its methods block. */
record LaneOperations(
    ConsumerStore store, RegisteredConsumer consumer, Optional<LaneLimits> declared) {

  /** The default limits of the lanes that remain after a release has removed their declaration. */
  private static final LaneLimits UNDECLARED =
      LaneLimits.concurrency(ConsumerSettings.DEFAULT_CONCURRENCY);

  /** Serves a valid request without blocking. */
  static CompletionStage<Reply> serve(Consumers consumers, String consumer, LaneRequest request) {
    return consumers
        .query(
            consumer,
            (store, it) ->
                new LaneOperations(store, it, consumers.laneDefaults(consumer)).serve(request))
        .thenApply(
            reply -> {
              if (request.action() == Action.LIMIT || request.action() == Action.RESUME) {
                consumers.wakeLane(consumer, request.lane());
              }
              return reply;
            });
  }

  private Reply serve(LaneRequest request) {
    String lane = request.lane();
    // Jobs stay in their lanes if a release removes the declaration, so they can still be released.
    if (declared.isEmpty() && (request.action() == Action.PAUSE || request.limits() != null)) {
      throw new IllegalArgumentException(
          workflow()
              .map(name -> "The workflow '" + name + "' has no lanes. Declare them with lanes(...)")
              .orElse(
                  "The consumer '"
                      + consumer.name()
                      + "' has no lanes. Declare them with withLanes(...)"));
    }
    switch (request.action()) {
      case LIST -> {
        return list(request.cursor(), request.limit());
      }
      case LIMIT -> store.lanes().setLimits(consumer, lane, Optional.ofNullable(request.limits()));
      case PAUSE, RESUME ->
          store.lanes().setPaused(consumer, lane, request.action() == Action.PAUSE);
      default -> {}
    }
    long failed =
        workflow().map(name -> failed().extent(name, lane, Long.MAX_VALUE).count()).orElse(0L);
    return new Reply(
        List.of(status(store.lanes().snapshot(consumer, lane), failed)), List.of(), "", 0);
  }

  /** Merges the lanes of the store with those that have only failed instances. */
  private Reply list(String after, int limit) {
    // The additional lane reveals whether there is a next page.
    Map<String, Long> failed =
        workflow().map(name -> failed().countsByLane(name, after, limit + 1)).orElse(Map.of());
    // PostgreSQL orders the names by their code points.
    SortedMap<String, Snapshot> lanes =
        new TreeMap<>((a, b) -> Arrays.compare(a.codePoints().toArray(), b.codePoints().toArray()));
    for (String lane : failed.keySet()) {
      lanes.put(
          lane, new Snapshot(lane, Optional.empty(), false, 0, 0, Optional.empty(), Instant.EPOCH));
    }
    store.lanes().list(consumer, after, limit + 1).forEach(it -> lanes.put(it.lane(), it));
    List<LaneStatus> page = new ArrayList<>();
    int chars = 0;
    for (Snapshot lane : lanes.values()) {
      if (page.size() == limit || chars > ConsumerServer.MAX_PAGE_CHARS) {
        return new Reply(page, List.of(), page.get(page.size() - 1).name(), 0);
      }
      // The fields without text take about 210 bytes, and a character up to 3.
      chars += 70 + lane.lane().length();
      page.add(status(lane, failed.getOrDefault(lane.lane(), 0L)));
    }
    return new Reply(page, List.of(), "", 0);
  }

  private LaneStatus status(Snapshot lane, long failed) {
    return new LaneStatus(
        lane.lane(),
        lane.limits().or(() -> declared).orElse(UNDECLARED),
        lane.limits().isPresent(),
        lane.paused(),
        lane.waiting(),
        lane.running(),
        failed,
        lane.oldest());
  }

  private Optional<String> workflow() {
    return WorkflowProtocol.workflowOf(consumer.name()).filter(consumer.source().service()::equals);
  }

  private FailedIndex failed() {
    return store.workflows().failed();
  }
}
