package io.actormesh.runtime.state;

import io.actormesh.runtime.lane.FailedInstance;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The failed and the retrying instances of workflows. The journal maintains the index in the
 * transactions of their events, so it never lags behind the status of an instance. An empty lane
 * selects all lanes. All methods block, are thread-safe, and throw {@link
 * StoreUnavailableException} if the database fails.
 */
public interface FailedIndex {
  /** The state of an entity that is in the index while it has a failure. It must be immutable. */
  interface Indexed {
    /** Returns the failure of the entity with the given key, if it has one. */
    Optional<Failure> indexedFailure(String key);

    /** Returns the lane of the entity from its first failed attempt until its schedule ends. */
    Optional<String> retryingIn();
  }

  /** A failed instance with the turn at which it has failed. */
  record Failure(FailedInstance instance, long turn) {}

  /** A row of the index. Each new failure has a higher ordinal than all earlier ones. */
  record Row(long ordinal, Failure failure) {}

  /** The number of some rows, and their highest ordinal, or 0 if there are none. */
  record Extent(long count, long last) {}

  /** Returns the first rows whose ordinals are above {@code after} and at most {@code upTo}. */
  List<Row> page(String workflow, String lane, long after, long upTo, int limit);

  /** Returns the highest ordinal without counting the rows, or 0 if there are none. */
  long lastOrdinal(String workflow, String lane);

  /** Counts the rows whose ordinals are at most {@code upTo}. */
  Extent extent(String workflow, String lane, long upTo);

  /** Counts the rows of the first lanes whose names follow {@code after}. */
  Map<String, Long> countsByLane(String workflow, String after, int limit);

  /** Counts the retrying instances of one lane, up to {@link LaneStore#MAX_COUNT}. */
  long retrying(String workflow, String lane);

  /** Returns the first lanes with retrying instances whose names follow {@code after}. */
  List<String> retryingLanes(String workflow, String after, int limit);

  /** Returns the names of the reminders of one of the workflow's keys. */
  List<String> reminders(String workflow, String key);
}
