package io.actormesh.runtime.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A publisher that creates elements on demand, on the requesting thread. It records the number of
 * emitted elements and whether it was canceled.
 */
final class TestProducer implements Flow.Publisher<ByteBuf>, Flow.Subscription {

  private final IntFunction<byte[]> element;
  private final int count;
  private final @Nullable Throwable failure;
  private final AtomicInteger subscriptions = new AtomicInteger();
  private final AtomicInteger emitted = new AtomicInteger();
  private final AtomicLong demand = new AtomicLong();
  private volatile Flow.@Nullable Subscriber<? super ByteBuf> reader;
  private volatile boolean terminated;
  private volatile boolean cancelled;

  private TestProducer(IntFunction<byte[]> element, int count, @Nullable Throwable failure) {
    this.element = element;
    this.count = count;
    this.failure = failure;
  }

  /**
   * Creates a producer of {@code count} elements, which contain the strings "0", "1", and so on.
   */
  static TestProducer of(int count) {
    return new TestProducer(TestProducer::text, count, null);
  }

  static TestProducer endless() {
    return of(Integer.MAX_VALUE);
  }

  /** Creates a producer of fixed-size elements. Each element is filled with its sequence number. */
  static TestProducer sized(int count, int bytes) {
    return new TestProducer(number -> filled(number, bytes), count, null);
  }

  /** Creates a producer whose element sizes are a function of the sequence number. */
  static TestProducer of(int count, java.util.function.IntUnaryOperator size) {
    return new TestProducer(number -> filled(number, size.applyAsInt(number)), count, null);
  }

  static TestProducer failing(int count, Throwable failure) {
    return new TestProducer(TestProducer::text, count, failure);
  }

  private static byte[] text(int number) {
    return Integer.toString(number).getBytes(StandardCharsets.UTF_8);
  }

  static byte[] filled(int number, int bytes) {
    byte[] filled = new byte[bytes];
    java.util.Arrays.fill(filled, (byte) number);
    return filled;
  }

  int subscriptions() {
    return subscriptions.get();
  }

  int emitted() {
    return emitted.get();
  }

  boolean cancelled() {
    return cancelled;
  }

  /** Returns whether the producer has completed, failed or been canceled. */
  boolean terminated() {
    return terminated;
  }

  @Override
  public void subscribe(Flow.Subscriber<? super ByteBuf> subscriber) {
    if (subscriptions.incrementAndGet() > 1) {
      throw new IllegalStateException("subscribed twice");
    }
    reader = subscriber;
    subscriber.onSubscribe(this);
  }

  @Override
  public void request(long elements) {
    if (demand.getAndAdd(elements) > 0) {
      return;
    }
    long remaining = elements;
    while (remaining > 0) {
      for (long i = 0; i < remaining; i++) {
        emit();
      }
      remaining = demand.addAndGet(-remaining);
    }
  }

  private void emit() {
    Flow.Subscriber<? super ByteBuf> downstream = reader;
    if (terminated || downstream == null) {
      return;
    }
    int number = emitted.get();
    if (number < count) {
      emitted.incrementAndGet();
      byte[] bytes = element.apply(number);
      downstream.onNext(PooledByteBufAllocator.DEFAULT.buffer(bytes.length).writeBytes(bytes));
    }
    if (emitted.get() == count && !terminated) {
      terminate(downstream);
    }
  }

  private void terminate(Flow.Subscriber<? super ByteBuf> downstream) {
    terminated = true;
    if (failure == null) {
      downstream.onComplete();
    } else {
      downstream.onError(failure);
    }
  }

  @Override
  public void cancel() {
    cancelled = true;
    terminated = true;
  }
}
