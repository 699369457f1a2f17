package io.actormesh.runtime.tap;

import org.apache.pekko.stream.BoundedSourceQueue;

/** A local subscriber to live calls. Accessed only by the {@link TapCoordinator} actor. */
final class TapSubscription {

  private final TapFilter filter;
  private final String node;
  private final BoundedSourceQueue<TapBatch> queue;

  /** The number of calls dropped because the queue was full. It is reported with the next batch. */
  private long dropped;

  TapSubscription(TapFilter filter, String node, BoundedSourceQueue<TapBatch> queue) {
    this.filter = filter;
    this.node = node;
    this.queue = queue;
  }

  TapFilter filter() {
    return filter;
  }

  /** Returns whether the subscription includes the calls of the named node. */
  boolean includesNode(String name) {
    return node.isEmpty() || node.equals(name);
  }

  /** Returns whether the subscriber has canceled its stream. */
  boolean isCanceled() {
    return queue.isCompleted();
  }

  /** Offers a batch to the subscriber, or counts its calls as dropped if the queue is full. */
  void offer(TapBatch batch) {
    TapBatch merged = new TapBatch(batch.node(), batch.calls(), batch.dropped() + dropped);
    if (queue.offer(merged).isEnqueued()) {
      dropped = 0;
    } else {
      dropped += batch.calls().size() + batch.dropped();
    }
  }
}
