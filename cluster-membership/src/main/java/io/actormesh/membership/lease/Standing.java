package io.actormesh.membership.lease;

/** The stage that a member has reached in its {@link Probation}. */
public enum Standing {
  /** The member has never been ready, so the others do not need it for a majority. */
  STARTING,
  /** The member has been ready, but some other member may not know that yet. */
  READY,
  /** All members know that the member has been ready. Every majority includes such a member. */
  ESTABLISHED
}
