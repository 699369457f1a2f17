package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.state.ConsumerStore.Acknowledgement;
import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.EventPosition;
import io.actormesh.runtime.state.LaneStore;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.StoredEvent;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Work that the {@link DeliveryScheduler} requests. Each task's outcome is reported back to it. */
sealed interface Task {

  /**
   * A call of the processor.
   *
   * @param id a number that distinguishes this attempt from all others
   * @param attempt the number of the attempt for the first event, starting at 1
   * @param previous the failure of the previous attempt, or null
   * @param tenure the tenure in which the attempt starts; see {@link Tenures}
   * @param inLane the claim of the attempt, or null if it has none
   */
  record Deliver(
      long id,
      String key,
      List<StoredEvent> events,
      int attempt,
      @Nullable DeliveryFailure previous,
      long tenure,
      @Nullable InLane inLane)
      implements Task {

    boolean isReview() {
      return inLane != null && inLane.review();
    }

    /** Returns the name under which a group's threads and memory are limited. */
    String share(String group) {
      return inLane == null ? group : inLane.lane() + "\0" + group;
    }

    /** Returns the group of the previous failure, or an empty string. */
    String previousGroup() {
      return previous == null ? "" : previous.retry().group();
    }
  }

  /**
   * The part of an attempt that has a claim in a lane.
   *
   * @param review whether the attempt has no turn; see {@link LaneClaims}
   * @param startAt the time before which the lane's rate forbids the attempt
   * @param next the key's next event, if it is known
   */
  record InLane(String lane, boolean review, Instant startAt, @Nullable StoredEvent next) {}

  /** A {@link Nudge} for the nodes of some lanes and keys, which may include this node. */
  record Send(List<String> lanes, List<String> keys) implements Task {}

  /** A read of a claimed event that was too large to arrive with its claim. */
  record ReadClaimed(ClaimedAttempt attempt, String key, boolean retry) implements Task {}

  /** A statement of {@link LaneClaims}. */
  sealed interface ForLanes extends Task {}

  /** A request for claims, with one request for each turn. */
  record ClaimTurns(List<LaneTurns.Turn> turns, List<LaneStore.Request> requests)
      implements ForLanes {}

  /** A request for the claims of reviews. */
  record ClaimReviews(List<String> keys) implements ForLanes {}

  /** A write of outcomes, with one outcome for each attempt. */
  record Finish(List<ClaimedAttempt> attempts, List<LaneStore.Outcome> outcomes)
      implements ForLanes {}

  /** A step of the {@link LaneSweep}. */
  record FindLanes(Map<Integer, String> after) implements ForLanes {}

  /**
   * A read of the pending events of a key.
   *
   * @param retry whether it reads only the lowest pending event, whose delivery has failed
   */
  record Read(String key, EventPosition after, int limit, boolean retry) implements Task {}

  /**
   * A task of which only one runs at a time. A result therefore never predates an acknowledgement
   * or failure that the scheduler knows to be stored.
   */
  sealed interface Serial extends Task {}

  /** A write of acknowledgements. */
  record Acknowledge(List<Acknowledgement> acknowledgements) implements Serial {}

  /** A query for the lowest pending event of each key. */
  record LookUp(List<String> keys) implements Serial {}

  /** A write of the failures of keys. */
  record Park(Map<String, DeliveryFailure> failures) implements Serial {}

  /** A write that adds events to their lanes. */
  record Assign(List<LaneStore.Assignment> assignments) implements Serial {}

  /** A query for the partitions that have pending events. */
  record Probe(BitSet partitions) implements Serial {}

  /** A query for one page of the pending keys of a partition. */
  record Scan(int partition, String afterKey, int limit) implements Serial {
    /** Returns the result of a query that has passed over no key. */
    LaneStore.KeyPage pageOf(List<PendingKey> keys) {
      Optional<String> next =
          keys.size() < limit ? Optional.empty() : Optional.of(keys.get(limit - 1).key());
      return new LaneStore.KeyPage(keys, next, keys.size());
    }
  }
}
