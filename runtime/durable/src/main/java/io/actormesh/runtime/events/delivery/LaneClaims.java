package io.actormesh.runtime.events.delivery;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.delivery.LaneTurns.Turn;
import io.actormesh.runtime.state.LaneStore.Claim;
import io.actormesh.runtime.state.LaneStore.Grant;
import io.actormesh.runtime.state.LaneStore.Handled;
import io.actormesh.runtime.state.LaneStore.LanePage;
import io.actormesh.runtime.state.LaneStore.Outcome;
import io.actormesh.runtime.state.LaneStore.Request;
import io.actormesh.runtime.state.StoredEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Selects the statements with which this node claims events in lanes and stores their outcomes.
 * Only one of them runs at a time, and none waits for a tick. Times are in milliseconds. Not
 * thread-safe.
 *
 * <p>A <em>review</em> is an attempt without a turn, on the key's node, for an event that a later
 * one may have superseded. It fails as soon as the processor tries to start the work.
 */
final class LaneClaims {
  private static final int KINDS = 3;

  final LaneTurns turns;
  final LaneAttempts attempts;
  final LaneSweep sweep = new LaneSweep();

  private final ConsumerSettings settings;
  private final DeliveryLimits limits;
  private final KeyTable table;
  private final Predicate<String> serves;
  private final LongSupplier millis;
  private final RetryBackoff backoff;
  private final Consumer<Task> outbox;
  private final Set<String> unreviewed = new LinkedHashSet<>();
  private final Set<String> held = new LinkedHashSet<>();
  private int reviews;
  private int kind;
  private boolean busy;
  private long requestedAt;
  private long pausedUntil = Long.MIN_VALUE;

  /**
   * Creates an instance without lanes.
   *
   * @param serves returns whether this node holds the partition of a lane or a key
   * @param outbox receives the nudges to send
   */
  LaneClaims(
      ConsumerSettings settings,
      DeliveryLimits limits,
      KeyTable keys,
      Predicate<String> serves,
      LongSupplier millis,
      RetryBackoff backoff,
      Consumer<Task> outbox) {
    this.settings = settings;
    this.limits = limits;
    this.table = keys;
    this.serves = serves;
    this.millis = millis;
    this.backoff = backoff;
    this.outbox = outbox;
    LaneSlots slots = new LaneSlots(settings);
    this.turns = new LaneTurns(slots, limits.lanes(), serves);
    this.attempts = new LaneAttempts(settings, limits, turns, slots, backoff, serves);
  }

  /** Requests a review of a key. If too many keys wait for one, a later scan requests it again. */
  void review(String key) {
    if (unreviewed.size() < limits.keys()) {
      unreviewed.add(key);
    }
  }

  /**
   * Lets a key wait in memory until the outcome of its attempt on this node is stored. An earlier
   * lookup would find the key in its lane, and discard the events that have been committed since.
   *
   * @return false if the key has no such attempt
   */
  boolean hold(KeyState state) {
    ClaimedAttempt attempt = attempts.find(state.key);
    if (attempt == null || attempt.seat == null) {
      return false;
    }
    state.busy = true;
    held.add(state.key);
    return true;
  }

  /** Ends the holds for attempts that are still running, so that slow lanes occupy no memory. */
  void onTick() {
    for (String key : List.copyOf(held)) {
      ClaimedAttempt attempt = attempts.find(key);
      if (attempt == null || attempt.outcome == null) {
        var unusedServed = resume(key);
      }
    }
  }

  /** Ends a {@link #hold}, and returns whether this node continues the key without a nudge. */
  private boolean resume(String key) {
    if (!held.remove(key)) {
      return false;
    }
    KeyState state = table.get(key);
    var unusedValid = state.endTask();
    table.advance(state);
    return serves.test(key);
  }

  /** Starts the attempts and the next statement. */
  void poll(long now, Consumer<Task> tasks) {
    if (turns.size() == 0 && unreviewed.isEmpty() && attempts.isEmpty()) {
      return;
    }
    turns.advance(now);
    attempts.poll(now, tasks);
    for (int i = 0; i < KINDS && !busy && now >= pausedUntil; i++) {
      kind = (kind + 1) % KINDS;
      Task task = kind == 0 ? nextFinish() : kind == 1 ? nextClaim(now) : nextReview();
      if (task != null) {
        busy = true;
        requestedAt = now;
        tasks.accept(task);
      }
    }
  }

  /** Starts the next step of the sweep, if there is room for its lanes. */
  void pollSweep(boolean nothingPending, long now, Consumer<Task> tasks) {
    Task step = turns.isFull() || now < pausedUntil ? null : sweep.next(nothingPending, now);
    if (step != null) {
      tasks.accept(step);
    }
  }

  void onFound(LanePage page) {
    long now = millis.getAsLong();
    sweep.onFound(page, now);
    page.lanes().forEach(lane -> turns.wake(lane, false, now));
  }

  private @Nullable Task nextClaim(long now) {
    List<Turn> next = turns.next(now);
    List<Request> requests = new ArrayList<>(next.size());
    for (Turn turn : next) {
      requests.add(
          new Request(turn.lane().name, turn.limit(), turn.retryLimit(), turn.lane().running));
    }
    return next.isEmpty() ? null : new Task.ClaimTurns(next, requests);
  }

  void onGranted(Task.ClaimTurns task, List<Grant> grants, Map<String, List<StoredEvent>> events) {
    busy = false;
    long now = millis.getAsLong();
    for (int i = 0; i < grants.size(); i++) {
      Grant grant = grants.get(i);
      Turn turn = task.turns().get(i);
      for (Claim claim : grant.claims()) {
        attempts.add(claim, turn, events.get(claim.pending().key()), requestedAt, now);
      }
      if (grant.full()) {
        turns.onFull(turn.lane(), now);
      }
      turns.endTurn(
          turn.lane(), timeOf(grant.nextReady(), now), timeOf(grant.nextRetry(), now), now);
    }
  }

  /** Converts a time to the monotonic clock. It rounds up, so that no claim comes too early. */
  private long timeOf(Optional<Instant> time, long now) {
    return time.map(at -> now + backoff.millisUntil(at.plusNanos(999_999))).orElse(LaneTurns.NEVER);
  }

  private @Nullable Task nextReview() {
    List<String> keys = new ArrayList<>();
    int room = Math.min(DeliveryLimits.MAX_PAGE, settings.concurrency() - reviews);
    for (Iterator<String> all = unreviewed.iterator(); all.hasNext() && keys.size() < room; ) {
      String key = all.next();
      ClaimedAttempt running = attempts.find(key);
      // A review in flight may have missed the later event. Any other attempt ends with a nudge.
      if (running == null || running.seat != null) {
        all.remove();
        if (running == null && serves.test(key)) {
          keys.add(key);
        }
      }
    }
    return keys.isEmpty() ? null : new Task.ClaimReviews(keys);
  }

  void onReviewsClaimed(List<Claim> claims, Map<String, List<StoredEvent>> events) {
    busy = false;
    reviews += claims.size();
    for (Claim claim : claims) {
      attempts.add(claim, null, events.get(claim.pending().key()), requestedAt, millis.getAsLong());
    }
  }

  private @Nullable Task nextFinish() {
    List<ClaimedAttempt> page = new ArrayList<>();
    Set<String> keys = new HashSet<>();
    while (page.size() < DeliveryLimits.MAX_PAGE
        && !attempts.ended.isEmpty()
        && keys.add(attempts.ended.element().key())) {
      page.add(attempts.ended.remove());
    }
    return page.isEmpty()
        ? null
        : new Task.Finish(
            page,
            page.stream().map(each -> requireNonNull(each.outcome).apply(each.claim)).toList());
  }

  /**
   * Handles stored outcomes.
   *
   * @param continuing the keys with further events that have no lane
   */
  void onFinished(Task.Finish task, Set<String> continuing) {
    busy = false;
    Set<String> lanes = new LinkedHashSet<>();
    List<String> keys = new ArrayList<>();
    for (int i = 0; i < task.outcomes().size(); i++) {
      ClaimedAttempt attempt = task.attempts().get(i);
      Outcome outcome = task.outcomes().get(i);
      attempts.onStored(attempt, outcome, millis.getAsLong());
      boolean review = attempt.seat == null;
      reviews -= review ? 1 : 0;
      if (review || !serves.test(outcome.claim().lane())) {
        lanes.add(outcome.claim().lane());
      }
      // A nudge after a failed review would cause the next one.
      boolean mayContinue = outcome instanceof Handled || (settings.supersedable() && !review);
      if (!resume(attempt.key()) && mayContinue && continuing.contains(attempt.key())) {
        keys.add(attempt.key());
      }
    }
    if (!lanes.isEmpty() || !keys.isEmpty()) {
      outbox.accept(new Task.Send(List.copyOf(lanes), keys));
    }
  }

  /** Handles a failure of the database. The work is repeated after a pause. */
  void onFailed(Task.ForLanes task) {
    long now = millis.getAsLong();
    pausedUntil = now + SerialTasks.FAILURE_PAUSE;
    if (task instanceof Task.FindLanes find) {
      sweep.onFound(new LanePage(List.of(), find.after(), 0), now);
      return;
    }
    busy = false;
    if (task instanceof Task.ClaimTurns claim) {
      claim.turns().forEach(turn -> turns.endTurn(turn.lane(), now, LaneTurns.NEVER, now));
    } else if (task instanceof Task.ClaimReviews claim) {
      unreviewed.addAll(claim.keys());
    } else if (task instanceof Task.Finish finish) {
      attempts.ended.addAll(finish.attempts());
    }
  }

  /** Returns whether this node holds no claim and owes no review. */
  boolean isIdle() {
    return !busy && unreviewed.isEmpty() && attempts.isEmpty();
  }
}
