package io.actormesh.runtime.client;

import io.actormesh.runtime.link.MessageOrder;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The sending end of a window of ordered messages; see {@link io.actormesh.runtime.link.OrderGate}.
 * The window starts with one message, and grows with each prompt delivery. Any other outcome closes
 * it, so the next message leaves only after all earlier ones have an outcome. Not thread-safe.
 */
final class TellWindow {
  static final int MAX_SIZE = 256;

  /** The delivery time above which the window shrinks, so that few messages wait on the host. */
  private static final long PROMPT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** The growth after a very fast delivery, which opens the window in two round trips. */
  private static final int FAST_GROWTH = 15;

  private final long sequence;
  private final LongSupplier numbers;
  private int size = 1;

  /** The number of the last message, or 0 if no message may follow it. */
  private long last;

  TellWindow(long sequence, LongSupplier numbers) {
    this.sequence = sequence;
    this.numbers = numbers;
  }

  int size() {
    return size;
  }

  /**
   * Returns the position of the next message.
   *
   * @param shares whether the message may be in flight together with others
   * @param othersWait whether further messages wait. Otherwise the host needs no state for a window
   */
  MessageOrder next(boolean shares, boolean othersWait) {
    if (!shares || size == 1) {
      close();
    }
    long previous = last;
    last = previous != 0 || (shares && othersWait) ? numbers.getAsLong() : 0;
    return new MessageOrder(sequence, last, previous);
  }

  /** Records a delivery by a host that accepts a window. */
  void onDelivered(long elapsedNanos) {
    if (last != 0) {
      int growth = elapsedNanos < PROMPT_NANOS / 16 ? FAST_GROWTH : 1;
      size =
          elapsedNanos < PROMPT_NANOS ? Math.min(MAX_SIZE, size + growth) : Math.max(1, size - 1);
    }
  }

  void close() {
    size = 1;
    last = 0;
  }
}
