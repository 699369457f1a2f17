package io.actormesh.runtime.link;

import static java.util.Objects.requireNonNull;

import io.actormesh.throttle.share.SharedLimit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The calls of a lane that exceed their share of the connection's credits. They wait without
 * delaying other calls, except those that must start after them. Confined to the event loop.
 */
final class HeldCalls {
  /** The number of sequences without progress after which a pass ends, which bounds its cost. */
  private static final int MAX_MISSES = 8;

  /**
   * A sequence of calls that must start in order. They have the same service, and the same key or
   * caller.
   *
   * @param chunkedOperation the operation of chunked calls, which others may overtake, or null
   */
  private record Sequence(String service, Object keyOrCaller, @Nullable String chunkedOperation) {}

  private final Map<Sequence, ArrayDeque<OutboundCall>> sequences = new LinkedHashMap<>();
  private final LinkLimits limits;
  private final BiConsumer<OutboundCall, SharedLimit> reject;
  private int size;

  HeldCalls(LinkLimits limits, BiConsumer<OutboundCall, SharedLimit> reject) {
    this.limits = limits;
    this.reject = reject;
  }

  boolean isEmpty() {
    return size == 0;
  }

  /** Returns true if a call has acquired its share. Otherwise the call is held or rejected. */
  boolean admit(OutboundCall call, ConnectionShares shares, long nowNanos) {
    ArrayDeque<OutboundCall> earlier = isEmpty() ? null : sequences.get(sequenceOf(call));
    // A call may follow rejected calls, but must not overtake waiting ones. They are therefore
    // rejected when the same caller calls another operation. With a configured window, all calls
    // wait.
    boolean mayGoFirst =
        earlier == null
            || (shares.lastExceeded().isDefault() && !earlier.getFirst().key().equals(call.key()));
    if (mayGoFirst && shares.tryAcquire(call, nowNanos)) {
      if (earlier != null) {
        sequences.remove(sequenceOf(call));
        size -= earlier.size();
        earlier.forEach(each -> reject.accept(each, shares.lastExceeded()));
      }
      return true;
    }
    if (size >= limits.waitingCalls()) {
      reject.accept(call, shares.lastExceeded());
    } else {
      sequences.computeIfAbsent(sequenceOf(call), any -> new ArrayDeque<>()).add(call);
      size++;
    }
    return false;
  }

  /** Returns a held call that has now acquired its share, or null. The sequences take turns. */
  @Nullable OutboundCall poll(ConnectionShares shares, long nowNanos) {
    for (int misses = 0; misses < Math.min(MAX_MISSES, sequences.size()); ) {
      Sequence sequence = sequences.keySet().iterator().next();
      ArrayDeque<OutboundCall> calls = requireNonNull(sequences.remove(sequence));
      OutboundCall first = calls.getFirst();
      boolean ready = !first.completed && shares.tryAcquire(first, nowNanos);
      if (ready || first.completed) {
        calls.removeFirst();
        size--;
      } else {
        misses++;
      }
      if (!calls.isEmpty()) {
        sequences.put(sequence, calls);
      }
      if (ready) {
        return first;
      }
    }
    return null;
  }

  /** Moves all calls to the front of a queue, in their order. */
  void returnTo(Deque<OutboundCall> target) {
    sequences
        .values()
        .forEach(calls -> calls.descendingIterator().forEachRemaining(target::addFirst));
    sequences.clear();
    size = 0;
  }

  private Sequence sequenceOf(OutboundCall call) {
    boolean chunked = call.payloadBytes > limits.chunkBytes();
    return new Sequence(
        call.key().service(), call.keyOrCaller(), chunked ? call.key().operation() : null);
  }
}
