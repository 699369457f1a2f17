package io.actormesh.runtime.link;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The receiving end of the windows of ordered messages. It passes a message on only after the
 * previous one has reached its actor, so an instance sees one message of a sender at a time. If a
 * message is not delivered, all that follow it return to the sender. The link's credits bound the
 * held messages. This class is thread-safe.
 */
public final class OrderGate {
  public static final Refusal OUT_OF_ORDER =
      Refusal.of(
          RefusalReason.RECALLED,
          "the previous message of the sender has not been delivered here; the call did not run");

  /** The time after which a held message returns to its sender, where its timeout can restart. */
  private static final long MAX_HOLD_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long SWEEP_INTERVAL_NANOS = MAX_HOLD_NANOS / 10;

  /** A message, with the actions that pass it on and that return it. Exactly one of them runs. */
  private record Held(long number, long sinceNanos, Runnable admit, Runnable refuse) {}

  private static final class Sequence {
    final Queue<Held> held = new ArrayDeque<>(2);

    /** The number of the message that has arrived last. */
    long last;

    /** The number of the message that is on its way to the actor, or 0. */
    long admitted;

    long activeNanos;
  }

  private final Map<Long, Sequence> sequences = new HashMap<>();
  private long sweptNanos;

  /** Runs one of the two actions, now or when the outcome of the previous message is known. */
  public void offer(MessageOrder order, long nowNanos, Runnable admit, Runnable refuse) {
    Sequence replaced = null;
    Runnable action = admit;
    synchronized (this) {
      if (order.previous() == 0) {
        replaced =
            order.number() == 0
                ? sequences.remove(order.sequence())
                : sequences.put(order.sequence(), new Sequence());
      }
      Sequence sequence = sequences.get(order.sequence());
      if (sequence != null && sequence.last == order.previous()) {
        sequence.last = order.number();
        sequence.activeNanos = nowNanos;
        if (sequence.admitted != 0) {
          sequence.held.add(new Held(order.number(), nowNanos, admit, refuse));
          return;
        }
        sequence.admitted = order.number();
      } else if (order.previous() != 0) {
        action = refuse;
      }
    }
    refuseAll(replaced);
    action.run();
  }

  /** Records that the actor has received a message, and passes the next one on. */
  public void onDelivered(MessageOrder order, long nowNanos) {
    Held next;
    synchronized (this) {
      Sequence sequence = awaiting(order);
      if (sequence == null) {
        return;
      }
      next = sequence.held.poll();
      sequence.admitted = next == null ? 0 : next.number();
      sequence.activeNanos = nowNanos;
    }
    if (next != null) {
      next.admit().run();
    }
  }

  /** Records that a call has ended. Unless it was delivered, its followers are refused. */
  public void onEnded(@Nullable MessageOrder order) {
    if (order != null) {
      refuseAll(removeIfAwaiting(order));
    }
  }

  private synchronized @Nullable Sequence removeIfAwaiting(MessageOrder order) {
    return awaiting(order) == null ? null : sequences.remove(order.sequence());
  }

  private @Nullable Sequence awaiting(MessageOrder order) {
    Sequence sequence = order.number() == 0 ? null : sequences.get(order.sequence());
    return sequence != null && sequence.admitted == order.number() ? sequence : null;
  }

  /** Ends the sequences that are slow or idle, and returns whether to sweep again. */
  public boolean sweep(long nowNanos) {
    List<Sequence> expired = new ArrayList<>();
    synchronized (this) {
      if (sequences.isEmpty() || Math.abs(nowNanos - sweptNanos) < SWEEP_INTERVAL_NANOS) {
        return !sequences.isEmpty();
      }
      sweptNanos = nowNanos;
      sequences
          .values()
          .removeIf(sequence -> isExpired(sequence, nowNanos) && expired.add(sequence));
    }
    expired.forEach(OrderGate::refuseAll);
    return true;
  }

  private static boolean isExpired(Sequence sequence, long nowNanos) {
    Held oldest = sequence.held.peek();
    // The sender continues a sequence after a delivery, however long that has taken.
    return oldest == null
        ? sequence.admitted == 0 && nowNanos - sequence.activeNanos > MAX_HOLD_NANOS
        : nowNanos - oldest.sinceNanos() > MAX_HOLD_NANOS;
  }

  private static void refuseAll(@Nullable Sequence removed) {
    if (removed != null) {
      removed.held.forEach(message -> message.refuse().run());
    }
  }
}
