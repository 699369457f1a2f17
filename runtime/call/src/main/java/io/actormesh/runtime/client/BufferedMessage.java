package io.actormesh.runtime.client;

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

  /** The turn of a message, which holds back the later messages until it ends. */
  interface Turn {

    /**
     * Ends the turn. Further invocations have no effect.
     *
     * @param delivered whether the target has received the message, which renews the deadlines of
     *     the waiting messages
     */
    void end(boolean delivered);

    /**
     * Sends the message again after a backoff. Returns false if the turn has ended, the deadline
     * would pass first or the buffer is closed.
     */
    boolean retry();
  }

  /** Returns the target, which gains its key when the node discovers the service's placement. */
  Target target();

  /** Returns the maximum number of concurrent turns at the target, including this message's. */
  int window();

  /** Returns the deadline that applies if the timeout starts at the given time. */
  long deadlineNanos(long startNanos);

  /** Sends the message. The implementation must eventually end or retry the turn. */
  void send(Turn turn, long nowNanos, long deadlineNanos);

  /** Fails a message that has not been delivered and will not be sent again. */
  void drop(Drop reason, long nowNanos);
}
