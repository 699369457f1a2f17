package io.actormesh.runtime.host.actor;

import java.util.ArrayDeque;
import java.util.Queue;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * The messages for open calls that arrived while a persistent behavior was recovering or writing.
 * In Pekko's stash, an exception could not be attributed to one of them, and would discard the
 * others. Used only on the actor's thread.
 */
final class HeldResults {
  /** The default capacity of Pekko's stash, which receives any further messages. */
  private static final int CAPACITY = 4096;

  private final Queue<Object> messages = new ArrayDeque<>();

  /** The message that the behavior is handling, or null. */
  private @Nullable Object current;

  /** Returns whether a message belongs to a call, so that it must be held. */
  static boolean isResult(Object message) {
    return message instanceof PipedResult
        || (isFromApplication(message) && !ReplyRefs.in(message).isEmpty());
  }

  static boolean isFromApplication(Object message) {
    return !message.getClass().getName().startsWith("org.apache.pekko.");
  }

  /** Holds any message of the application, so that it cannot overtake an earlier result. */
  boolean offer(Object message) {
    return isFromApplication(message) && messages.size() < CAPACITY && messages.add(message);
  }

  /** Removes the oldest message and makes it the current one. Returns null if there is none. */
  @Nullable Object next() {
    current = messages.poll();
    return current;
  }

  @Nullable Object current() {
    return current;
  }

  /** Ends the handling of the current message, and returns whether more messages are held. */
  boolean finishCurrent() {
    current = null;
    return !messages.isEmpty();
  }

  /**
   * Sends the messages to a stopping actor, from which they reach its successor as dead letters.
   */
  void returnTo(ActorRef<Object> self) {
    messages.forEach(self::tell);
    messages.clear();
  }
}
