package io.actormesh.membership.lease;

import static io.actormesh.membership.lease.LeaseClock.NEVER;

import java.util.function.LongBinaryOperator;

/** The deadlines that follow from all confirmations that one member has given this node. */
final class Confirmation {

  /** A deadline of a lease. */
  enum Deadline {
    /** The time after which no call may start. */
    LAST_CALL,
    /** The time at which all actors must be stopped. */
    STOP,
    /** The time at which the process halts if an actor is still running. */
    HALT,
    /** The time from which the member may suspect this node. */
    CONTACT,
    /** The send time of the latest acknowledged heartbeat. */
    ANSWERED
  }

  private record Deadlines(long lastCall, long stop, long halt, long contact, long answered) {

    static final Deadlines NONE = new Deadlines(NEVER, NEVER, NEVER, NEVER, NEVER);

    static Deadlines of(long from, long hold, long untilLastCall) {
      return new Deadlines(
          from + untilLastCall,
          from + LeaseTerms.untilStop(hold),
          from + LeaseTerms.untilHalt(hold),
          from + untilLastCall,
          from);
    }

    Deadlines combine(Deadlines other, LongBinaryOperator choice) {
      return new Deadlines(
          choice.applyAsLong(lastCall, other.lastCall),
          choice.applyAsLong(stop, other.stop),
          choice.applyAsLong(halt, other.halt),
          choice.applyAsLong(contact, other.contact),
          choice.applyAsLong(answered, other.answered));
    }

    long get(Deadline deadline) {
      return switch (deadline) {
        case LAST_CALL -> lastCall;
        case STOP -> stop;
        case HALT -> halt;
        case CONTACT -> contact;
        case ANSWERED -> answered;
      };
    }
  }

  private Deadlines confirmed = Deadlines.NONE;
  private Deadlines excused = Deadlines.NONE;
  private boolean received;

  /**
   * Records a confirmation, which ends the excuse of a new member.
   *
   * @param requestedAt the time at which the request was sent. The member counts from its arrival,
   *     so this node's deadlines pass first
   */
  void add(long requestedAt, long hold, long untilLastCall) {
    received = true;
    excused = Deadlines.NONE;
    confirmed = confirmed.combine(Deadlines.of(requestedAt, hold, untilLastCall), Math::max);
  }

  /** Lets this node ignore a new member for a hold time, so that it has the time to respond. */
  void excuse(long now, long hold, long untilLastCall) {
    excused = Deadlines.of(now, hold, untilLastCall);
  }

  /** Records an acknowledged heartbeat, and extends the failure detection deadline. */
  void extendContact(long requestedAt, long until) {
    confirmed =
        confirmed.combine(new Deadlines(NEVER, NEVER, NEVER, until, requestedAt), Math::max);
  }

  /** Shortens all deadlines to at most those of a confirmation with the given values. */
  void limit(long from, long hold, long untilLastCall) {
    Deadlines latest = Deadlines.of(from, hold, untilLastCall);
    confirmed = confirmed.combine(latest, Math::min);
    excused = excused.combine(latest, Math::min);
  }

  boolean wasReceived() {
    return received;
  }

  long at(Deadline deadline) {
    return confirmed.get(deadline);
  }

  long excusedUntil(Deadline deadline) {
    return excused.get(deadline);
  }
}
