package io.actormesh.runtime.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A publisher whose elements and termination are controlled by the test. Each element consists of
 * its sequence number and padding of varying size. Excess demand is recorded as a violation.
 */
final class ScriptedProducer implements Flow.Publisher<ByteBuf>, Flow.Subscription {

  private static final int[] PADDING = {0, 1, 100, 0, 40_000, 7};

  private final LongSupplier maxDemand;
  private final Queue<ByteBuf> sent = new ConcurrentLinkedQueue<>();
  private final List<String> violations = new CopyOnWriteArrayList<>();
  private Flow.@Nullable Subscriber<? super ByteBuf> reader;
  private int available;
  private int emitted;
  private long demand;
  private boolean closing;
  private boolean failing;
  private boolean emitting;
  private boolean terminated;

  /** Creates a producer. {@code maxDemand} supplies the current limit on the cumulative demand. */
  ScriptedProducer(LongSupplier maxDemand) {
    this.maxDemand = maxDemand;
  }

  /** Makes additional elements available for emission. */
  synchronized void offer(int elements) {
    if (!closing) {
      available += elements;
      drain();
    }
  }

  /** Completes or fails the stream after all available elements have been emitted. */
  synchronized void finish(boolean fails) {
    if (!closing) {
      closing = true;
      failing = fails;
      drain();
    }
  }

  synchronized int available() {
    return available;
  }

  synchronized String expectedOutcome() {
    return failing ? "FAILED" : "complete";
  }

  /**
   * Returns whether the producer has terminated, has been canceled or has never had a subscriber.
   */
  synchronized boolean isInactive() {
    return terminated || reader == null;
  }

  List<String> violations() {
    return violations;
  }

  boolean allElementsReleased() {
    return sent.stream().allMatch(element -> element.refCnt() == 0);
  }

  @Override
  public void subscribe(Flow.Subscriber<? super ByteBuf> subscriber) {
    synchronized (this) {
      if (reader != null) {
        violations.add("subscribed twice");
      }
      reader = subscriber;
    }
    subscriber.onSubscribe(this);
  }

  @Override
  public synchronized void request(long elements) {
    demand += elements;
    long limit = maxDemand.getAsLong();
    if (demand > limit) {
      violations.add("total demand of " + demand + " exceeds the limit of " + limit);
    }
    drain();
  }

  @Override
  public synchronized void cancel() {
    terminated = true;
  }

  private void drain() {
    Flow.Subscriber<? super ByteBuf> downstream = reader;
    if (emitting || downstream == null) {
      return;
    }
    emitting = true;
    while (!terminated && emitted < available && emitted < demand) {
      downstream.onNext(element(emitted++));
    }
    if (!terminated && closing && emitted == available) {
      terminated = true;
      if (failing) {
        downstream.onError(new IllegalStateException("producer failure"));
      } else {
        downstream.onComplete();
      }
    }
    emitting = false;
  }

  private ByteBuf element(int number) {
    int padding = PADDING[number % PADDING.length];
    ByteBuf element = PooledByteBufAllocator.DEFAULT.buffer(4 + padding);
    element.writeInt(number).writeZero(padding);
    sent.add(element);
    return element;
  }
}
