package io.actormesh.it.workloads;

/**
 * A broken guarantee.
 *
 * @param place the journal, the view or the name of a destination
 * @param write the ID of the affected write
 */
record Violation(Kind kind, String place, String write) {

  enum Kind {
    /** An acknowledged write is not in the journal, or an event did not reach a destination. */
    MISSED,
    /** An event first arrived after a later event of the same account. */
    OUT_OF_ORDER,
    /** The journal or an exactly-once destination contains a write more than once. */
    APPLIED_TWICE,
    /**
     * An event has no acknowledged write, or a destination received an event that is not stored.
     */
    UNEXPECTED,
    /** A reply does not contain the sequence number of the write's event. */
    WRONG_REPLY,
    /** A client waited for the view to apply its write, but the row did not contain it. */
    STALE_READ,
    /** No write was acknowledged, so the history proves nothing. */
    EMPTY
  }
}
