package io.actormesh.membership.registry;

import io.actormesh.runtime.time.ExponentialBackoff;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;

/**
 * The flow control for sending this node's entry to one peer. A slow peer gets fewer messages and
 * later resends. Otherwise, the work that it has to catch up on would grow with its delay.
 */
final class Delivery {

  /** The sentinel base revision for sending the full entry instead of a delta. */
  static final long FULL_ENTRY = 0;

  /** The number of revisions that are sent before the peer must acknowledge the latest one. */
  private static final int WINDOW = 3;

  private static final int MAX_BACKOFF_FACTOR = 16;
  private static final int ROUND_TRIPS_BEFORE_RESEND = 2;

  /** The limit on a measurement, which may include an outage or a step of the clock. */
  private static final Duration MAX_ROUND_TRIP = Duration.ofSeconds(10);

  private final ExponentialBackoff resendDelays;
  private Duration roundTrip;
  private long sentRevision = FULL_ENTRY;
  private Instant sentAt = Instant.EPOCH;

  /** The first send since the peer last acknowledged everything. Its round trip is measured. */
  private long firstRevision;

  private Instant firstSentAt = Instant.EPOCH;
  private int unacknowledgedSends;
  private int resends;

  /**
   * Creates a delivery to a peer that has been sent nothing.
   *
   * @param roundTrip the estimate that applies until the peer's first acknowledgment
   */
  Delivery(Duration resendInterval, Duration roundTrip) {
    this.resendDelays =
        new ExponentialBackoff(resendInterval, resendInterval.multipliedBy(MAX_BACKOFF_FACTOR));
    this.roundTrip = roundTrip;
  }

  /**
   * Records a send if one is due, and returns the revision that its delta may be based on. That is
   * the previously sent one, because messages arrive in order. A resend contains the full entry.
   */
  OptionalLong sendIfDue(long revision, Instant now) {
    boolean isNew = revision > sentRevision && unacknowledgedSends < WINDOW;
    if (!isNew && now.isBefore(sentAt.plus(resendDelay()))) {
      return OptionalLong.empty();
    }
    long base = isNew ? sentRevision : FULL_ENTRY;
    if (unacknowledgedSends++ == 0) {
      firstRevision = revision;
      firstSentAt = now;
    }
    resends += isNew ? 0 : 1;
    sentRevision = revision;
    sentAt = now;
    return OptionalLong.of(base);
  }

  private Duration resendDelay() {
    Duration backoff = resendDelays.after(resends);
    Duration measured = roundTrip.multipliedBy(ROUND_TRIPS_BEFORE_RESEND);
    return backoff.compareTo(measured) > 0 ? backoff : measured;
  }

  void onAck(long revision, Instant now) {
    if (firstRevision > 0 && revision >= firstRevision) {
      firstRevision = 0;
      Duration elapsed = Duration.between(firstSentAt, now);
      roundTrip = elapsed.compareTo(MAX_ROUND_TRIP) < 0 ? elapsed : MAX_ROUND_TRIP;
    }
    if (revision >= sentRevision) {
      unacknowledgedSends = 0;
      resends = 0;
    }
    if (revision > sentRevision) {
      // The peer has its revision from Distributed Data, and would drop a delta with an older base.
      sentRevision = FULL_ENTRY;
    }
  }

  long sentRevision() {
    return sentRevision;
  }

  Duration roundTrip() {
    return roundTrip;
  }
}
