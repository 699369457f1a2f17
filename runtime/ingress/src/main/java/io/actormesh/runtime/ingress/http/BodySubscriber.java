package io.actormesh.runtime.ingress.http;

import io.actormesh.runtime.memory.BufferAccount;
import io.netty.channel.ChannelFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * Writes a stream to a client with backpressure: further elements are requested only when earlier
 * elements have been written. Thread-safe.
 */
final class BodySubscriber<T> implements Subscriber<T> {

  /** The element size in bytes above which only one element is requested at a time. */
  private static final int SMALL_BYTES = 4096;

  /**
   * The number of times that an element is charged to the memory budget: once for itself, and once
   * for the next element, which the upstream stage may already hold.
   */
  private static final int COPIES = 2;

  private final int window;
  private final BufferAccount account;
  private final ToIntFunction<T> size;

  /** The number of elements that have been requested but not yet written. */
  private final AtomicInteger outstanding = new AtomicInteger(1);

  private final Function<T, ChannelFuture> output;
  private final Consumer<@Nullable Throwable> onEnd;
  private volatile @Nullable Subscription subscription;
  private volatile boolean cancelled;
  private final AtomicLong sentBytes = new AtomicLong();

  /**
   * Creates a subscriber.
   *
   * @param window the maximum number of elements in flight
   * @param account the account that elements are charged to until they are written
   * @param size returns the size of an element in bytes
   * @param output writes an element
   * @param onEnd called when the stream terminates, with the failure or with null on success
   */
  BodySubscriber(
      int window,
      BufferAccount account,
      ToIntFunction<T> size,
      Function<T, ChannelFuture> output,
      Consumer<@Nullable Throwable> onEnd) {
    this.window = window;
    this.account = account;
    this.size = size;
    this.output = output;
    this.onEnd = onEnd;
  }

  @Override
  public void onSubscribe(Subscription newSubscription) {
    subscription = newSubscription;
    if (cancelled) {
      newSubscription.cancel();
    } else {
      newSubscription.request(1);
    }
  }

  long sentBytes() {
    return sentBytes.get();
  }

  /** Cancels the stream because the client cannot receive any more elements. */
  void cancel() {
    cancelled = true;
    Subscription source = subscription;
    if (source != null) {
      source.cancel();
    }
  }

  @Override
  public void onNext(T element) {
    int bytes = size.applyAsInt(element);
    sentBytes.addAndGet(bytes);
    account.add((long) COPIES * bytes);
    if (account.isClosed()) {
      cancel();
      return;
    }
    output.apply(element).addListener(written -> onWritten(written.isSuccess(), bytes));
  }

  private void onWritten(boolean success, int bytes) {
    account.add((long) -COPIES * bytes);
    Subscription source = subscription;
    if (source == null || !success) {
      cancel();
      return;
    }
    int target = bytes > SMALL_BYTES ? 1 : window;
    int demand = target - outstanding.decrementAndGet();
    // Each request wakes the stream's actor, so one request renews more than half of the window.
    if (demand > target / 2) {
      outstanding.addAndGet(demand);
      source.request(demand);
    }
  }

  @Override
  public void onError(Throwable failure) {
    onEnd.accept(failure);
  }

  @Override
  public void onComplete() {
    onEnd.accept(null);
  }
}
