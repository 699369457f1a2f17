package io.actormesh.runtime.keyed;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import org.apache.pekko.Done;

/**
 * Buffers calls for partitions that are moving to this node. The calls can then run as soon as the
 * partition arrives, without waiting for their callers to learn its new location. This class is not
 * thread-safe.
 */
final class EarlyCalls<T> {

  private static final CompletableFuture<Done> COMPLETED =
      CompletableFuture.completedFuture(Done.getInstance());

  private final PartitionOwnership ownership;
  private final IntConsumer onWaitEnded;
  private final Map<Integer, List<T>> byPartition = new HashMap<>();

  /**
   * Creates an empty buffer.
   *
   * @param onWaitEnded invoked on an arbitrary thread when the buffered calls of a partition should
   *     be removed and processed
   */
  EarlyCalls(PartitionOwnership ownership, IntConsumer onWaitEnded) {
    this.ownership = ownership;
    this.onWaitEnded = onWaitEnded;
  }

  /**
   * Returns whether a call must be buffered, because its partition is moving to this node or
   * earlier calls for the partition are still buffered. At most {@code keyed.calls-per-key} calls
   * are buffered per partition, which leaves capacity for the calls of other partitions.
   */
  boolean shouldBuffer(int partition) {
    List<T> waiting = byPartition.isEmpty() ? null : byPartition.get(partition);
    return waiting == null
        ? ownership.expected(partition) != null
        : waiting.size() < ownership.settings().maxCalls(false);
  }

  void add(int partition, T call) {
    List<T> waiting = byPartition.computeIfAbsent(partition, key -> new ArrayList<>());
    waiting.add(call);
    if (waiting.size() == 1) {
      // The partition may have arrived since the check in shouldBuffer().
      CompletableFuture<Done> expected = ownership.expected(partition);
      var unused =
          (expected == null ? COMPLETED : expected).thenRun(() -> onWaitEnded.accept(partition));
    }
  }

  /** Removes and returns the buffered calls of a partition, oldest first. */
  List<T> remove(int partition) {
    List<T> buffered = byPartition.remove(partition);
    return buffered == null ? List.of() : buffered;
  }
}
