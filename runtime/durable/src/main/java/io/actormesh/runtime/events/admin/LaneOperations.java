package io.actormesh.runtime.events.admin;

import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.Consumers;
import io.actormesh.runtime.events.LaneSettings;
import io.actormesh.runtime.events.admin.LaneRequest.Action;
import io.actormesh.runtime.events.admin.LaneRequest.Owner;
import io.actormesh.runtime.events.admin.LaneRequest.Reply;
import io.actormesh.runtime.lane.FailedInstance;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The operations on the lanes of a consumer that runs on this node. Its methods block. */
record LaneOperations(ConsumerStore store, RegisteredConsumer consumer, LaneSettings settings) {

  /** The default limits of the lanes that remain after a release has removed their declaration. */
  private static final LaneLimits UNDECLARED =
      LaneLimits.concurrency(ConsumerSettings.defaultConcurrency());

  /** Serves a valid request without blocking. */
  static CompletionStage<Reply> serve(Consumers consumers, String consumer, LaneRequest request) {
    if (request.action() == Action.OVERRUNS) {
      Map<String, Integer> overruns = new HashMap<>(consumers.overruns(consumer));
      overruns.keySet().retainAll(Set.copyOf(request.names()));
      Owner unread = new Owner(false, false, List.of());
      return CompletableFuture.completedStage(
          new Reply(unread, List.of(), List.of(), "", 0, 0, false, overruns));
    }
    return consumers
        .query(
            consumer,
            (store, it) -> new LaneOperations(store, it, consumers.lanes(consumer)).serve(request))
        .thenApply(
            reply -> {
              if (request.action() == Action.LIMIT || request.action() == Action.RESUME) {
                consumers.wakeLane(consumer, request.lane());
              }
              return reply.plus(consumers.overruns(consumer));
            });
  }

  private Reply serve(LaneRequest request) {
    String lane = request.lane();
    // Jobs stay in their lanes if a release removes the declaration, so they can still be released.
    if (settings.limits().isEmpty()
        && (request.action() == Action.PAUSE || request.limits() != null)) {
      throw new IllegalArgumentException(
          workflow()
              .map(name -> "The workflow '" + name + "' has no lanes. Declare them with lanes(...)")
              .orElse(
                  "The consumer '"
                      + consumer.name()
                      + "' has no lanes. Declare them with withLanes(...)"));
    }
    if (request.action() == Action.LIST) {
      return list(request.cursor(), request.limit());
    }
    Optional<String> problem = settings.selector().problem(lane);
    // A release with another separator can have left jobs or a pause in such a lane.
    if (problem.isPresent() && isUnused(store.lanes().snapshot(consumer, lane))) {
      throw new IllegalArgumentException(problem.get());
    }
    boolean conflict = request.action() == Action.LIMIT && !setLimits(request);
    if (request.action() == Action.PAUSE || request.action() == Action.RESUME) {
      store.lanes().setPaused(consumer, lane, request.action() == Action.PAUSE);
    }
    long failed =
        workflow().map(name -> failed().extent(name, lane, Long.MAX_VALUE).count()).orElse(0L);
    LaneStatus status = status(store.lanes().snapshot(consumer, lane), failed);
    return new Reply(owner(), List.of(status), List.of(), "", 0, 0, conflict, Map.of());
  }

  private static boolean isUnused(Snapshot lane) {
    return lane.waiting() + lane.running() == 0 && !lane.paused() && lane.limits().isEmpty();
  }

  private boolean setLimits(LaneRequest request) {
    Optional<LaneLimits> limits = Optional.ofNullable(request.limits());
    return store
        .lanes()
        .setLimits(
            consumer,
            request.lane(),
            limits,
            own ->
                request.revision().isEmpty()
                    || request
                        .revision()
                        .equals(LaneRequest.revisionOf(effective(own), own.isPresent()))
                    // A request whose response was lost must be safe to repeat.
                    || own.equals(limits));
  }

  private LaneLimits effective(Optional<LaneLimits> own) {
    return own.or(settings::limits).orElse(UNDECLARED);
  }

  private Owner owner() {
    return owner(List.of());
  }

  Owner owner(List<FailedInstance> listed) {
    return new Owner(
        settings.limits().isPresent(),
        store.paused().contains(consumer.id()),
        listed.stream()
            .map(FailedInstance::lane)
            .distinct()
            .filter(lane -> store.lanes().isPaused(consumer, lane))
            .toList());
  }

  /** Merges the lanes of the store with those that have only failed or retrying instances. */
  private Reply list(String after, int limit) {
    // The additional lane reveals whether there is a next page.
    Map<String, Long> failed =
        workflow().map(name -> failed().countsByLane(name, after, limit + 1)).orElse(Map.of());
    // PostgreSQL orders the names by their code points.
    SortedMap<String, Snapshot> lanes =
        new TreeMap<>((a, b) -> Arrays.compare(a.codePoints().toArray(), b.codePoints().toArray()));
    List<String> indexed = new ArrayList<>(failed.keySet());
    workflow().ifPresent(name -> indexed.addAll(failed().retryingLanes(name, after, limit + 1)));
    for (String lane : indexed) {
      lanes.put(
          lane, new Snapshot(lane, Optional.empty(), false, 0, 0, Optional.empty(), Instant.EPOCH));
    }
    store.lanes().list(consumer, after, limit + 1).forEach(it -> lanes.put(it.lane(), it));
    List<LaneStatus> page = new ArrayList<>();
    int chars = 0;
    for (Snapshot lane : lanes.values()) {
      if (page.size() == limit || chars > ConsumerServer.MAX_PAGE_CHARS) {
        return new Reply(
            owner(), page, List.of(), page.get(page.size() - 1).name(), 0, 0, false, Map.of());
      }
      // The fields without text take about 225 bytes, and a character up to 3.
      chars += 75 + lane.lane().length();
      page.add(status(lane, failed.getOrDefault(lane.lane(), 0L)));
    }
    return new Reply(owner(), page, List.of(), "", 0, 0, false, Map.of());
  }

  private LaneStatus status(Snapshot lane, long failed) {
    return new LaneStatus(
        lane.lane(),
        effective(lane.limits()),
        lane.limits().isPresent(),
        lane.paused(),
        lane.waiting(),
        lane.running(),
        workflow().map(name -> failed().retrying(name, lane.lane())).orElse(0L),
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
