package io.actormesh.runtime.keyed;

import io.actormesh.runtime.host.dispatch.KeyExecutor;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Collects messages for several actors and sends them together. Sending each message as soon as it
 * is decoded would wake a pool thread, which would go idle again before the next message is ready.
 * Such a wake-up costs more than the call itself. This class is not thread-safe.
 */
final class DeliveryBatch<M> {

  /**
   * The maximum batch size, which equals the number of messages that an actor handles before it
   * yields its thread.
   */
  private static final int MAX_SIZE = 64;

  /**
   * The maximum time that the first message waits for the rest of its batch. Large messages can
   * take a long time to decode.
   */
  private static final long MAX_AGE_NANOS = 200_000;

  private final List<ActorRef<M>> actors = new ArrayList<>();
  private final List<M> messages = new ArrayList<>();

  /** Returns whether another call may be added to a batch with the given size and age. */
  static boolean hasCapacity(int size, long ageNanos) {
    return size < MAX_SIZE && ageNanos < MAX_AGE_NANOS;
  }

  void add(ActorRef<M> actor, M message) {
    actors.add(actor);
    messages.add(message);
  }

  /** Sends the collected messages in the order in which they were added. */
  void send() {
    int last = messages.size() - 1;
    for (int i = 0; i < last; i++) {
      actors.get(i).tell(messages.get(i));
    }
    if (last >= 0) {
      KeyExecutor.sendWithoutWaking(() -> actors.get(last).tell(messages.get(last)));
    }
    actors.clear();
    messages.clear();
  }
}
