package io.actormesh.runtime.client;

import io.actormesh.runtime.link.MessageOrder;
import org.jspecify.annotations.Nullable;

/** A message in a {@link TellBuffer}. No method may block or throw. */
interface BufferedMessage {

  /**
   * The scope of the message order.
   *
   * @param owner the calling service, or null if the node itself is the caller
   * @param key the entity key, or null if the service is not known to be keyed
   */
  record Target(@Nullable String owner, String service, @Nullable String key) {

    Target withoutKey() {
      return new Target(owner, service, null);
    }
  }

  /** The reason for which a buffer drops a message. */
  enum Drop {
    TARGET_FULL,
    NODE_FULL,
    EXPIRED,
    STOPPED
  }

  /** The number of messages that may be in flight together with a message. */
  enum Mode {
    /** A fixed number, because a stateless service has no order. */
    UNORDERED,
    /** No other message. */
    ALONE,
    /** The size of the {@link TellWindow}. */
    WINDOWED
  }

  /** The outcome of a turn. A delivery renews the deadlines of the waiting messages. */
  enum Receipt {
    UNCONFIRMED,
    DELIVERED,
    /** Delivered by a host that accepts a window. */
    DELIVERED_IN_ORDER
  }

  /** The turn of a message, which holds back the later messages until it ends. */
  interface Turn {

    /** Returns the message's position in the sequence of messages to its target. */
    MessageOrder order();

    /** Ends the turn. Further invocations have no effect. */
    void end(Receipt receipt);

    /**
     * Sends the message again after a backoff. Returns false if the turn has ended, the deadline
     * would pass first or the buffer is closed.
     */
    boolean retry();

    /**
     * Returns a message of a window that has not started to its place among the waiting ones.
     * Returns false if the turn has ended or the buffer is closed.
     */
    boolean requeue();
  }

  /** Returns the target, which gains its key when the node discovers the service's placement. */
  Target target();

  Mode mode();

  /** Returns the deadline that applies if the timeout starts at the given time. */
  long deadlineNanos(long startNanos);

  /** Sends the message. The implementation must eventually end or retry the turn. */
  void send(Turn turn, long nowNanos, long deadlineNanos);

  /** Fails a message that has not been delivered and will not be sent again. */
  void drop(Drop reason, long nowNanos);
}
