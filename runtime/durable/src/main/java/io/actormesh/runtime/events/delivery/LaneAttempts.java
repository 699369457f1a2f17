package io.actormesh.runtime.events.delivery;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.LaneStore.Claim;
import io.actormesh.runtime.state.LaneStore.Failed;
import io.actormesh.runtime.state.LaneStore.Handled;
import io.actormesh.runtime.state.LaneStore.Outcome;
import io.actormesh.runtime.state.LaneStore.Released;
import io.actormesh.runtime.state.StoredEvent;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The attempts that this node has claimed, from the read of their events to their outcomes. Times
 * are in milliseconds. Not thread-safe.
 */
final class LaneAttempts {
  /** The time by which a claim exceeds the timeout of its attempt. */
  static final Duration CLAIM_MARGIN = Duration.ofSeconds(5);

  /** The age at which a claim is released instead, because it could expire during its attempt. */
  private static final long MAX_CLAIM_AGE = CLAIM_MARGIN.toMillis() - 1000;

  /** The duration from which an attempt makes its lane slow. */
  private static final long SLOW_AFTER = 2000;

  private final ConsumerSettings settings;
  private final long maxBytes;
  private final LaneTurns turns;
  private final LaneSlots slots;
  private final RetryBackoff backoff;
  private final Predicate<String> serves;
  private final Map<String, ClaimedAttempt> byKey = new HashMap<>();
  private final Queue<ClaimedAttempt> unread = new ArrayDeque<>();
  private final Queue<Task> starting = new ArrayDeque<>();

  /** The attempts in flight by ID, in the order of their timeouts. */
  private final Map<Long, ClaimedAttempt> inFlight = new LinkedHashMap<>();

  private final Map<Long, ClaimedAttempt> blocked = new HashMap<>();

  /** The attempts whose outcomes must be stored. */
  final Queue<ClaimedAttempt> ended = new ArrayDeque<>();

  /** The last ID. These IDs are negative, so that they differ from those of {@link Deliveries}. */
  private long lastId;

  private boolean reading;
  private long bytes;
  long delivered;
  long failures;

  LaneAttempts(
      ConsumerSettings settings,
      DeliveryLimits limits,
      LaneTurns turns,
      LaneSlots slots,
      RetryBackoff backoff,
      Predicate<String> serves) {
    this.settings = settings;
    this.maxBytes = limits.bytes();
    this.turns = turns;
    this.slots = slots;
    this.backoff = backoff;
    this.serves = serves;
  }

  /**
   * Adds a claim.
   *
   * @param turn the turn of the claim, or null for a review
   * @param events the claimed event and its successor, or null if they must be read separately
   */
  void add(
      Claim claim,
      LaneTurns.@Nullable Turn turn,
      @Nullable List<StoredEvent> events,
      long requestedAt,
      long now) {
    ClaimedAttempt earlier = byKey.get(claim.pending().key());
    if (earlier != null && earlier.hasEventOf(claim)) {
      earlier.claim = claim;
      return;
    }
    ClaimedAttempt.Seat seat = null;
    if (turn != null) {
      turn.lane().running++;
      seat = new ClaimedAttempt.Seat(turn.lane(), slots.acquire(turn, now));
    }
    ClaimedAttempt attempt = new ClaimedAttempt(claim, seat, requestedAt);
    byKey.put(attempt.key(), attempt);
    if (events == null) {
      unread.add(attempt);
    } else {
      start(attempt, events, now);
    }
  }

  /** Starts the attempts that have their events, and reads one large event at a time. */
  void poll(long now, Consumer<Task> tasks) {
    while (!starting.isEmpty()) {
      tasks.accept(starting.remove());
    }
    while (!reading && !unread.isEmpty()) {
      ClaimedAttempt attempt = unread.remove();
      LaneState lane = attempt.seat == null ? null : attempt.seat.lane();
      // Lanes that hang cannot take the memory for the first large event of another lane.
      if (lane != null && bytes >= (lane.bytes == 0 ? 2 * maxBytes : maxBytes)) {
        lane.maxClaims = 0;
        end(attempt, Released::new);
      } else if (mayStart(attempt, now)) {
        reading = true;
        tasks.accept(new Task.ReadClaimed(attempt, attempt.key(), nextAttempt(attempt) > 1));
      } else {
        end(attempt, Released::new);
      }
    }
  }

  private boolean mayStart(ClaimedAttempt attempt, long now) {
    return now - attempt.requestedAt < MAX_CLAIM_AGE
        && serves.test(attempt.seat == null ? attempt.key() : attempt.claim.lane());
  }

  void onRead(ClaimedAttempt attempt, List<StoredEvent> events, long now) {
    reading = false;
    attempt.bytes = events.stream().mapToLong(EventBudget::sizeOf).sum();
    addBytes(attempt, attempt.bytes);
    start(attempt, events, now);
  }

  /**
   * Handles a failed read.
   *
   * @param error the failure of this key, or null if the database is unavailable
   */
  void onReadFailed(ClaimedAttempt attempt, @Nullable String error) {
    reading = false;
    if (error == null || attempt.seat == null) {
      end(attempt, Released::new);
    } else {
      RetryState retry =
          earlierFailure(attempt).map(DeliveryFailure::retry).orElse(RetryState.INITIAL);
      fail(attempt, new AttemptFailure(error, retry.afterUnknownFailure(), Duration.ZERO));
    }
  }

  private void start(ClaimedAttempt attempt, List<StoredEvent> events, long now) {
    Claim claim = attempt.claim;
    // The event may have been skipped or erased since its claim.
    if (events.isEmpty()
        || events.get(0).sequenceNumber() != claim.pending().first()
        || !mayStart(attempt, now)) {
      end(attempt, Released::new);
      return;
    }
    boolean review = attempt.seat == null;
    StoredEvent next = review || events.size() == 1 ? null : events.get(1);
    attempt.task =
        new Task.Deliver(
            --lastId,
            attempt.key(),
            List.of(events.get(0)),
            nextAttempt(attempt),
            earlierFailure(attempt).orElse(null),
            claim.hiddenAttempt() ? RetryState.NO_TENURE : RetryState.LANE_TENURE,
            new Task.InLane(claim.lane(), review, claim.startAt(), next));
    attempt.startedAt = now + backoff.millisUntil(claim.startAt());
    inFlight.put(lastId, attempt);
    starting.add(attempt.task);
  }

  private static Optional<DeliveryFailure> earlierFailure(ClaimedAttempt attempt) {
    long first = attempt.claim.pending().first();
    return attempt.claim.pending().failure().filter(failure -> failure.sequenceNumber() == first);
  }

  private static int nextAttempt(ClaimedAttempt attempt) {
    return earlierFailure(attempt).map(DeliveryFailure::attempts).orElse(0) + 1;
  }

  /** Adds the attempts that have timed out to a list. */
  void addExpired(long now, List<Task.Deliver> expired) {
    for (ClaimedAttempt each : inFlight.values()) {
      if (now - each.startedAt < settings.timeout().toMillis()) {
        return;
      }
      expired.add(requireNonNull(each.task));
    }
  }

  /**
   * Handles the outcome of an attempt.
   *
   * @param keepsLane whether the key's next event is known to need the same lane
   */
  void onDelivered(
      Task.Deliver task, @Nullable AttemptFailure failure, boolean keepsLane, long now) {
    ClaimedAttempt attempt = inFlight.remove(task.id());
    if (attempt == null) {
      return;
    }
    if (attempt.seat != null) {
      long limit = Math.min(SLOW_AFTER, settings.timeout().toMillis());
      turns.onAttempt(
          attempt.seat.lane(), task, failure != null, now - attempt.startedAt < limit, now);
    }
    if (failure == null) {
      delivered++;
      end(attempt, claim -> new Handled(claim, task.events().get(0).position(), keepsLane));
    } else if (attempt.seat == null) {
      // A review cannot start the work, so its failure is not one of the event's attempts.
      end(attempt, Released::new);
    } else {
      fail(attempt, failure);
    }
  }

  private void fail(ClaimedAttempt attempt, AttemptFailure failure) {
    failures++;
    DeliveryFailure stored =
        backoff.after(attempt.claim.pending().first(), nextAttempt(attempt), failure);
    end(attempt, claim -> new Failed(claim, stored));
  }

  private void end(ClaimedAttempt attempt, Function<Claim, Outcome> outcome) {
    attempt.outcome = outcome;
    ended.add(attempt);
  }

  /** Records that an attempt in flight has timed out and is still running, or that it has ended. */
  void setBlocked(long id, boolean value, long now) {
    ClaimedAttempt attempt = value ? inFlight.get(id) : blocked.remove(id);
    if (attempt == null) {
      return;
    }
    attempt.blocked = value;
    if (value) {
      blocked.put(id, attempt);
    } else if (attempt.outcome == null && !inFlight.containsKey(id)) {
      vacate(attempt, true, now);
    }
  }

  /** Counts the blocked attempts of each lane whose claims have ended. */
  Map<String, Integer> overruns() {
    Map<String, Integer> counts = new HashMap<>();
    blocked.forEach(
        (id, attempt) -> {
          if (attempt.seat != null && attempt.outcome == null && !inFlight.containsKey(id)) {
            counts.merge(attempt.claim.lane(), 1, Integer::sum);
          }
        });
    return counts;
  }

  void onStored(ClaimedAttempt attempt, Outcome outcome, long now) {
    byKey.remove(attempt.key(), attempt);
    attempt.outcome = null;
    // An attempt that outlasts its timeout keeps a slot of its lane only, and none of the node.
    addBytes(attempt, -attempt.bytes);
    if (attempt.seat != null) {
      slots.release(attempt.seat.slot());
    }
    if (!attempt.blocked) {
      vacate(attempt, !(outcome instanceof Handled handled) || handled.keepLane(), now);
    }
  }

  private void vacate(ClaimedAttempt attempt, boolean waits, long now) {
    if (attempt.seat != null) {
      turns.onSlotFreed(attempt.seat.lane(), waits, now);
    }
  }

  private void addBytes(ClaimedAttempt attempt, long count) {
    bytes += count;
    if (attempt.seat != null) {
      attempt.seat.lane().bytes += count;
    }
  }

  /** Returns the attempt of a key whose outcome is not stored yet, or null. */
  @Nullable ClaimedAttempt find(String key) {
    return byKey.get(key);
  }

  boolean isEmpty() {
    return byKey.isEmpty();
  }

  int inFlight() {
    return inFlight.size();
  }

  long bytes() {
    return bytes;
  }
}
