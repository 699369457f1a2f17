package io.actormesh.membership.lease;

import static io.actormesh.membership.lease.LeaseClock.NEVER;

import java.util.Arrays;
import java.util.function.ToLongFunction;

/** The deadlines that follow from all confirmations that one member has given this node. */
final class Confirmation {

  /** A deadline of a lease, in the order in which they pass. */
  enum Deadline {
    /** The time after which no call may start. */
    LAST_CALL,
    /** The time at which all actors must be stopped. */
    STOP,
    /** The time at which the process halts if an actor is still running. */
    HALT,
    /** The time from which the member may suspect this node. */
    CONTACT
  }

  private final long[] deadlines = {NEVER, NEVER, NEVER, NEVER};
  private final long[] excusedUntil = {NEVER, NEVER, NEVER, NEVER};
  private boolean received;

  /**
   * Records a confirmation, which ends the excuse of a new member.
   *
   * @param requestedAt the time at which the request was sent. The member counts from its arrival,
   *     so this node's deadlines pass first
   */
  void add(long requestedAt, long hold, long untilLastCall) {
    received = true;
    Arrays.fill(excusedUntil, NEVER);
    extend(deadlines, requestedAt, hold, untilLastCall);
  }

  /** Lets this node ignore a new member for a hold time, so that it has the time to respond. */
  void excuse(long now, long hold, long untilLastCall) {
    extend(excusedUntil, now, hold, untilLastCall);
  }

  /** Records that the member will not suspect this node before the given time. */
  void extendContact(long until) {
    raise(deadlines, Deadline.CONTACT, until);
  }

  /** Moves each deadline forward to the given time, if that is earlier. */
  void limit(ToLongFunction<Deadline> latest) {
    for (Deadline deadline : Deadline.values()) {
      lower(deadlines, deadline, latest.applyAsLong(deadline));
      lower(excusedUntil, deadline, latest.applyAsLong(deadline));
    }
  }

  boolean wasReceived() {
    return received;
  }

  long at(Deadline deadline) {
    return deadlines[deadline.ordinal()];
  }

  long excusedUntil(Deadline deadline) {
    return excusedUntil[deadline.ordinal()];
  }

  private static void extend(long[] times, long from, long hold, long untilLastCall) {
    raise(times, Deadline.LAST_CALL, from + untilLastCall);
    raise(times, Deadline.STOP, from + LeaseTerms.untilStop(hold));
    raise(times, Deadline.HALT, from + LeaseTerms.untilHalt(hold));
    raise(times, Deadline.CONTACT, from + untilLastCall);
  }

  private static void raise(long[] times, Deadline deadline, long time) {
    times[deadline.ordinal()] = Math.max(times[deadline.ordinal()], time);
  }

  private static void lower(long[] times, Deadline deadline, long time) {
    times[deadline.ordinal()] = Math.min(times[deadline.ordinal()], time);
  }
}
