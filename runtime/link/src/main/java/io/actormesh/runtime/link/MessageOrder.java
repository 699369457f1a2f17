package io.actormesh.runtime.link;

/**
 * The position of a message in the sequence from one sender to one entity or singleton. The host
 * acknowledges such a message when its actor receives it.
 *
 * @param sequence identifies the sender and the target. A collision only causes resends
 * @param number the unique number of the message, or 0 if no message will follow it in a window
 * @param previous the number of the message that the same instance must have delivered directly
 *     before, or 0 if the sender has no other message in flight
 */
public record MessageOrder(long sequence, long number, long previous) {
  /** The order of a message from a node that sends one message at a time. */
  public static final MessageOrder UNNUMBERED = new MessageOrder(0, 0, 0);
}
