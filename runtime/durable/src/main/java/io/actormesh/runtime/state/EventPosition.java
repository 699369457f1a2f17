package io.actormesh.runtime.state;

/**
 * The identity of an event within its key. The sequence number alone is ambiguous, because it
 * restarts at 1 after the key is erased.
 *
 * @param writer the UUID of the actor incarnation that wrote the event
 */
public record EventPosition(long sequenceNumber, String writer) {

  /** The position before the first event. */
  public static final EventPosition START = new EventPosition(0, "");
}
