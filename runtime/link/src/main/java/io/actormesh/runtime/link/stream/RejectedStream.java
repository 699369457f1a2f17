package io.actormesh.runtime.link.stream;

import io.netty.buffer.ByteBuf;
import java.util.concurrent.Flow;

/** Rejects streams that have no reader or cannot be decoded. */
public final class RejectedStream {

  private RejectedStream() {}

  /**
   * Subscribes to the publisher and cancels immediately, so that the producer can release its
   * resources.
   */
  public static void cancel(Flow.Publisher<ByteBuf> publisher) {
    publisher.subscribe(new CancelingSubscriber());
  }

  /** Returns a publisher that fails every subscriber with the given failure. */
  public static Flow.Publisher<ByteBuf> failed(Throwable failure) {
    return subscriber -> fail(subscriber, failure);
  }

  /** Signals {@code onSubscribe} to the subscriber, followed immediately by {@code onError}. */
  public static void fail(Flow.Subscriber<? super ByteBuf> subscriber, Throwable failure) {
    subscriber.onSubscribe(new EmptySubscription());
    subscriber.onError(failure);
  }

  private static final class CancelingSubscriber implements Flow.Subscriber<ByteBuf> {
    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscription.cancel();
    }

    @Override
    public void onNext(ByteBuf element) {
      element.release();
    }

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onComplete() {}
  }

  private static final class EmptySubscription implements Flow.Subscription {
    @Override
    public void request(long elements) {}

    @Override
    public void cancel() {}
  }
}
