package io.actormesh.runtime.state;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The unfinished instances of workflows. Each has a pending event of the workflow's consumer, or
 * the reminder of a wait or a delay. All methods block, are thread-safe, and throw {@link
 * StoreUnavailableException} if the database fails.
 */
public interface WorkflowIndex {

  /** The time after which an instance whose step keeps failing is stuck. */
  Duration STUCK_AFTER = Duration.ofMinutes(1);

  /**
   * The numbers of a workflow's running instances, of the retrying and the stuck ones among them,
   * and of its failed ones.
   */
  record Counts(long running, long retrying, long stuck, long failed) {
    public static final Counts NONE = new Counts(0, 0, 0, 0);
  }

  /**
   * The progress of an instance.
   *
   * @param failure the last failure of the current step
   * @param stuck whether the step is missing, or is failing after {@link #STUCK_AFTER}
   * @param due the end of the current wait or delay
   */
  record Progress(Optional<DeliveryFailure> failure, boolean stuck, Optional<Instant> due) {}

  /** Counts the instances. */
  Counted<Counts> count(RegisteredConsumer consumer, Instant deadline);

  /**
   * Returns the number of instances that had a wait or a delay up to 10 seconds ago, or empty if it
   * is unknown or instances have failed. Does not block.
   */
  Optional<Long> recentlyWaiting(RegisteredConsumer consumer);

  /**
   * Returns the IDs of unfinished instances in ascending order, regardless of the database's
   * locale.
   *
   * @param after the last ID of the previous page, or an empty string for the first page
   */
  List<String> ids(RegisteredConsumer consumer, boolean onlyStuck, String after, int limit);

  /** Returns the progress of an instance, which is empty if the instance has finished. */
  Progress progress(RegisteredConsumer consumer, String id);

  /** Returns the index of the failed instances, which the other methods do not count as running. */
  FailedIndex failed();
}
