package io.actormesh.throttle.stream;

import static java.util.Objects.requireNonNull;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.BoundedSourceQueue;
import org.apache.pekko.stream.BufferOverflowException;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Sends the same elements to any number of streams, each of which has a bounded buffer.
 * Thread-safe.
 *
 * <p>Unlike with Pekko's {@code BroadcastHub}, the cost of a delivery does not depend on the number
 * of streams, and a slow stream fails instead of delaying the others.
 *
 * @param <T> the type of the elements
 */
public final class Broadcaster<T> {

  private final Set<BoundedSourceQueue<T>> queues = ConcurrentHashMap.newKeySet();
  private final int bufferSize;
  private volatile boolean completed;

  /**
   * Creates a broadcast without streams.
   *
   * @param bufferSize the number of elements by which a stream can always fall behind
   * @throws IllegalArgumentException if the size is not positive
   */
  public Broadcaster(int bufferSize) {
    if (bufferSize <= 0) {
      throw new IllegalArgumentException("bufferSize: " + bufferSize + " (expected: > 0)");
    }
    this.bufferSize = bufferSize;
  }

  /**
   * Returns a source of the elements that are published after it has been materialized. It fails
   * with a {@link BufferOverflowException} if its buffer overflows.
   */
  public Source<T, NotUsed> source() {
    return Source.<T>queue(bufferSize)
        .watchTermination(
            (queue, end) -> {
              queues.add(queue);
              var unused = end.whenComplete((done, failure) -> queues.remove(queue));
              if (completed) {
                end(queue, BoundedSourceQueue::complete);
              }
              return NotUsed.getInstance();
            });
  }

  /** Passes an element to all streams without blocking. It is dropped if there are none. */
  public void publish(T element) {
    requireNonNull(element, "element");
    for (BoundedSourceQueue<T> queue : queues) {
      if (!queue.offer(element).isEnqueued()) {
        end(queue, slow -> slow.fail(overflow()));
      }
    }
  }

  /** Completes all streams after their buffered elements, and later streams immediately. */
  public void complete() {
    completed = true;
    queues.forEach(queue -> end(queue, BoundedSourceQueue::complete));
  }

  private BufferOverflowException overflow() {
    return new BufferOverflowException(
        "The stream has fallen more than "
            + bufferSize
            + " elements behind its broadcast. Read faster, or raise the broadcast's bufferSize");
  }

  private void end(BoundedSourceQueue<T> queue, Consumer<BoundedSourceQueue<T>> action) {
    try {
      if (queues.remove(queue)) {
        action.accept(queue);
      }
    } catch (IllegalStateException canceled) {
      // The queue's reader has ended the stream concurrently.
    }
  }
}
