package io.actormesh.runtime.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A subscriber that records the signals that it receives. Demand is either automatic or controlled
 * by the test.
 */
final class TestReader implements Flow.Subscriber<ByteBuf> {

  private final List<byte[]> elements = new CopyOnWriteArrayList<>();
  private final List<String> outcomes = new CopyOnWriteArrayList<>();
  private final AtomicInteger count = new AtomicInteger();
  private final int batch;
  private volatile Flow.@Nullable Subscription subscription;
  private volatile @Nullable Throwable failure;

  private TestReader(int batch) {
    this.batch = batch;
  }

  /** Creates a reader that continuously requests elements in batches of the given size. */
  static TestReader eager(int batch) {
    return new TestReader(batch);
  }

  /** Creates a reader that requests elements only when {@link #request} is called. */
  static TestReader manual() {
    return new TestReader(0);
  }

  TestReader subscribeTo(Flow.Publisher<ByteBuf> stream) {
    stream.subscribe(this);
    return this;
  }

  void request(long more) {
    Objects.requireNonNull(subscription).request(more);
  }

  void cancel() {
    Objects.requireNonNull(subscription).cancel();
  }

  boolean subscribed() {
    return subscription != null;
  }

  int count() {
    return count.get();
  }

  List<byte[]> elements() {
    return elements;
  }

  List<String> texts() {
    return elements.stream().map(bytes -> new String(bytes, StandardCharsets.UTF_8)).toList();
  }

  /**
   * Returns the terminal signals received so far: "complete" or the name of the fault. More than
   * one entry indicates a bug.
   */
  List<String> outcomes() {
    return outcomes;
  }

  @Nullable Throwable failure() {
    return failure;
  }

  @Override
  public void onSubscribe(Flow.Subscription newSubscription) {
    subscription = newSubscription;
    if (batch > 0) {
      newSubscription.request(batch);
    }
  }

  @Override
  public void onNext(ByteBuf element) {
    elements.add(ByteBufUtil.getBytes(element));
    element.release();
    if (count.incrementAndGet() % Math.max(1, batch) == 0 && batch > 0) {
      request(batch);
    }
  }

  @Override
  public void onError(Throwable thrown) {
    failure = thrown;
    outcomes.add(
        thrown instanceof StreamFailure failed ? failed.fault().name() : thrown.toString());
  }

  @Override
  public void onComplete() {
    outcomes.add("complete");
  }
}
