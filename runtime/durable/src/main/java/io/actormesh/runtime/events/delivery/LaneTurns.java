package io.actormesh.runtime.events.delivery;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.events.delivery.LaneState.Pace;
import io.actormesh.runtime.state.LaneStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The order in which this node's lanes claim their events. A lane waits in the ring of its {@link
 * Pace}, and the rings take turns. New lanes are served from both ends of their ring, so that a
 * quiet lane does not wait for a backlog of lanes. Times are in milliseconds. Not thread-safe.
 */
final class LaneTurns {
  static final long NEVER = Long.MAX_VALUE;

  /** The number of failures after which the outage backoff applies to a lane's later retries. */
  private static final int FAILING = 8;

  /** The time for which a new lane may use the whole reserve. */
  private static final long FRESH_FOR = 500;

  /** The minimum interval between the turns of a full lane, which notice a raised limit. */
  private static final long FULL_FOR = 50;

  /** The maximum number of regular turns in one transaction. */
  private static final int MAX_TURNS = 64;

  /** The sequence of the rings. The first turn goes to the newest lane. */
  private static final List<Pace> ROTATION = List.of(Pace.NEW, Pace.QUICK, Pace.NEW, Pace.SLOW);

  /**
   * A lane's permission to claim events.
   *
   * @param retryLimit the maximum number of retries other than first and requested ones
   */
  record Turn(LaneState lane, int limit, int retryLimit, boolean quick, boolean inReserve) {}

  private final LaneSlots slots;
  private final int capacity;
  private final Predicate<String> serves;
  private final OutageBackoff outage = new OutageBackoff();
  private final Map<String, LaneState> lanes = new HashMap<>();
  private final Map<Pace, NavigableSet<LaneState>> rings = new EnumMap<>(Pace.class);
  private final NavigableSet<LaneState> sleeping =
      new TreeSet<>(
          Comparator.<LaneState>comparingLong(lane -> lane.time).thenComparing(lane -> lane.name));

  /** The failing lanes with a retry that is due. */
  private final Set<LaneState> failing = new LinkedHashSet<>();

  private long lastPosition;
  private int rotation;

  /**
   * Creates an instance without lanes.
   *
   * @param capacity the number of lanes above which further ones wait in the database
   * @param serves returns whether this node may claim the events of a lane
   */
  LaneTurns(LaneSlots slots, int capacity, Predicate<String> serves) {
    this.capacity = capacity;
    this.slots = slots;
    this.serves = serves;
    for (Pace pace : Pace.values()) {
      rings.put(pace, new TreeSet<>(Comparator.comparingLong(lane -> lane.position)));
    }
  }

  /**
   * Gives a lane a turn, because it may have new events or new limits.
   *
   * @param fresh whether an event has just become ready. Otherwise the lane is part of a backlog
   */
  void wake(String name, boolean fresh, long now) {
    if (!serves.test(name) || (lanes.size() >= 2 * capacity && !lanes.containsKey(name))) {
      return;
    }
    LaneState lane = lanes.computeIfAbsent(name, LaneState::new);
    lane.maxClaims = Math.max(1, lane.maxClaims);
    if (fresh && lane.running == 0 && lane.pace != Pace.SLOW) {
      dequeue(lane);
      lane.pace = Pace.NEW;
    }
    enqueue(lane, fresh && lane.pace == Pace.NEW, now);
  }

  /** Adds a lane to its ring, unless it is already waiting for its turn. Fresh lanes sort last. */
  private void enqueue(LaneState lane, boolean fresh, long now) {
    lane.woken = lane.claiming;
    if (!lane.claiming && lane.position == 0 && lane.maxClaims > 0) {
      sleeping.remove(lane);
      lane.position = ++lastPosition + (fresh ? 0 : Long.MIN_VALUE);
      lane.time = fresh ? now + FRESH_FOR : now;
      ring(lane.pace).add(lane);
    }
  }

  /** Adds the lanes that are due to their rings. */
  void advance(long now) {
    while (nextWake() <= now) {
      LaneState lane = requireNonNull(sleeping.pollFirst());
      wake(lane.name, lane.failures > 0 && lane.failures < FAILING, now);
      removeIfIdle(lane);
    }
    while (!failing.isEmpty() && outage.allowsRetry(now)) {
      LaneState lane = failing.iterator().next();
      failing.remove(lane);
      outage.onRetry(false, now);
      lane.probes = true;
      enqueue(lane, false, now);
    }
  }

  /** Returns the next turns. Each must be followed by {@link #endTurn}. */
  List<Turn> next(long now) {
    List<Turn> turns = new ArrayList<>();
    int room = slots.room(now);
    int roomUnlessQuick = slots.roomUnlessQuick();
    int waiting = ring(Pace.NEW).size() + ring(Pace.QUICK).size() + ring(Pace.SLOW).size();
    int share = Math.max(1, room / Math.max(1, waiting));
    for (int skipped = 0; room > 0 && turns.size() < MAX_TURNS && skipped < ROTATION.size(); ) {
      rotation = (rotation + 1) % ROTATION.size();
      Pace pace = ROTATION.get(rotation);
      int limit = Math.min(share, pace == Pace.QUICK ? room : Math.min(room, roomUnlessQuick));
      if (limit <= 0 || ring(pace).isEmpty()) {
        skipped++;
        continue;
      }
      skipped = 0;
      int taken =
          take(rotation == 0 ? ring(pace).last() : ring(pace).first(), limit, false, now, turns);
      room -= taken;
      roomUnlessQuick -= pace == Pace.QUICK ? 0 : taken;
    }
    for (int taken = 0; !ring(Pace.NEW).isEmpty(); ) {
      LaneState newest = ring(Pace.NEW).last();
      if (taken >= slots.roomInReserve(now < newest.time, now)) {
        break;
      }
      taken += take(newest, 1, true, now, turns);
    }
    return turns;
  }

  /** Removes a lane from its ring, adds its turn, and returns the number of its claims. */
  private int take(LaneState lane, int share, boolean inReserve, long now, List<Turn> turns) {
    dequeue(lane);
    int limit = Math.min(share, lane.maxClaims);
    if (limit == 0 || !serves.test(lane.name)) {
      removeIfIdle(lane);
      return 0;
    }
    if (now < lane.fullUntil) {
      lane.time = lane.fullUntil;
      sleeping.add(lane);
      return 0;
    }
    int retryLimit = lane.failures < FAILING ? limit : lane.probes ? 1 : 0;
    turns.add(new Turn(lane, limit, retryLimit, lane.pace == Pace.QUICK, inReserve));
    lane.claiming = true;
    lane.probes = false;
    return limit;
  }

  /** Records that a turn has left a lane without a free slot, so that new events can wait. */
  void onFull(LaneState lane, long now) {
    if (lane.running > 0) {
      lane.fullUntil = now + FULL_FOR;
    }
  }

  /**
   * Schedules a lane's next turn.
   *
   * @param nextReady the time from which it can claim another event, or {@link #NEVER}
   * @param nextRetry the corresponding time for the retries that count against the retry limit
   */
  void endTurn(LaneState lane, long nextReady, long nextRetry, long now) {
    lane.claiming = false;
    if (lane.running > 0 && lane.pace == Pace.NEW) {
      lane.pace = Pace.SLOW;
    }
    long next = Math.min(nextReady, nextRetry);
    if (nextRetry > now || lane.failures < FAILING) {
      failing.remove(lane);
    } else if (!lane.probes) {
      failing.add(lane);
      next = nextReady;
    }
    if (lane.woken) {
      enqueue(lane, lane.pace == Pace.NEW, now);
    } else if (isFull()) {
      // This lane leaves memory, so that the sweep can add lanes that it has not reached yet.
      failing.remove(lane);
    } else if (next <= now) {
      enqueue(lane, false, now);
    } else if (next != NEVER) {
      lane.time = next;
      sleeping.add(lane);
    }
    removeIfIdle(lane);
  }

  /** Records the outcome of an attempt, and whether it has ended quickly. */
  void onAttempt(LaneState lane, Task.Deliver task, boolean failed, boolean quick, long now) {
    boolean wasFailing = lane.failures >= FAILING;
    if (failed) {
      lane.failures = Math.min(FAILING, lane.failures + 1);
      outage.onFailed(task.key(), task.attempt());
    } else if (task.attempt() == 1) {
      // The failing keys may have another target, so this success permits only one turn.
      lane.failures = Math.max(0, lane.failures - 1);
    } else {
      lane.failures = 0;
      if (wasFailing) {
        var unusedRecovery = outage.onRetrySucceeded(task.attempt(), now);
      }
    }
    boolean waits = lane.position != 0 || lane.maxClaims == 0 || (!failed && failing.remove(lane));
    Pace pace = quick ? Pace.QUICK : Pace.SLOW;
    if (lane.pace != pace) {
      dequeue(lane);
      lane.pace = pace;
    }
    if (waits) {
      lane.maxClaims = Math.max(1, lane.maxClaims);
      enqueue(lane, false, now);
    }
  }

  /**
   * Frees the slot of an attempt.
   *
   * @param waits whether the attempt has left an event in the lane
   */
  void onSlotFreed(LaneState lane, boolean waits, long now) {
    lane.running--;
    // A full lane sleeps until a claim expires. One that is due sooner only waits for its rate.
    boolean mayBeFull =
        sleeping.contains(lane)
            && (lane.time == lane.fullUntil || lane.time > now + LaneStore.RESERVATION.toMillis());
    lane.fullUntil = Long.MIN_VALUE;
    if (waits || mayBeFull || lane.claiming) {
      enqueue(lane, false, now);
    }
    removeIfIdle(lane);
  }

  /** Forgets a lane that waits for nothing. A sweep or a nudge brings it back. */
  private void removeIfIdle(LaneState lane) {
    if (lane.running == 0
        && lane.position == 0
        && !lane.claiming
        && !sleeping.contains(lane)
        && !failing.contains(lane)) {
      lanes.remove(lane.name);
    }
  }

  /** Forgets the lanes that this node no longer serves, unless they have attempts in flight. */
  void removeForeign() {
    for (LaneState lane : List.copyOf(lanes.values())) {
      if (!serves.test(lane.name)) {
        dequeue(lane);
        sleeping.remove(lane);
        failing.remove(lane);
        removeIfIdle(lane);
      }
    }
  }

  void resetOutage() {
    outage.reset();
  }

  /** Returns the time at which the next sleeping lane is due, or {@link #NEVER}. */
  long nextWake() {
    return sleeping.isEmpty() ? NEVER : sleeping.first().time;
  }

  boolean isFull() {
    return lanes.size() >= capacity;
  }

  int size() {
    return lanes.size();
  }

  private void dequeue(LaneState lane) {
    ring(lane.pace).remove(lane);
    lane.position = 0;
  }

  private NavigableSet<LaneState> ring(Pace pace) {
    return requireNonNull(rings.get(pace));
  }
}
