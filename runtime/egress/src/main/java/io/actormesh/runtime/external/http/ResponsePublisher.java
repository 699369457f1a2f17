package io.actormesh.runtime.external.http;

import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * Publishes a response body from the exchange's buffer. Its state is confined to the event loop.
 */
final class ResponsePublisher implements ResponseStream, Subscription {

  private final ClientExchange exchange;
  private final ResponseBuffer buffer;
  private final ResponseWindow window;
  private final List<Consumer<@Nullable UpstreamFailure>> listeners = new ArrayList<>(2);
  private volatile HttpHeaders trailers = EmptyHttpHeaders.INSTANCE;
  private @Nullable Subscriber<? super ByteString> subscriber;
  private @Nullable UpstreamFailure failure;
  private long demand;
  private boolean subscribed;
  private boolean ended;
  private boolean delivering;

  ResponsePublisher(ClientExchange exchange, ResponseBuffer buffer, ResponseWindow window) {
    this.window = window;
    this.exchange = exchange;
    this.buffer = buffer;
  }

  @Override
  public HttpHeaders trailers() {
    return trailers;
  }

  @Override
  public void subscribe(Subscriber<? super ByteString> newSubscriber) {
    exchange.onLoop(
        () -> {
          if (subscribed) {
            newSubscriber.onSubscribe(NoSubscription.INSTANCE);
            newSubscriber.onError(new IllegalStateException("The body already has a subscriber"));
            return;
          }
          subscribed = true;
          newSubscriber.onSubscribe(this);
          subscriber = newSubscriber;
          deliver();
        });
  }

  @Override
  public void request(long count) {
    exchange.onLoop(
        () -> {
          demand = demand + count < 0 ? Long.MAX_VALUE : demand + count;
          deliver();
        });
  }

  @Override
  public void cancel() {
    exchange.onLoop(
        () -> {
          subscriber = null;
          exchange.cancel();
          window.release();
        });
  }

  @Override
  public void whenEnded(Consumer<@Nullable UpstreamFailure> listener) {
    exchange.onLoop(
        () -> {
          if (ended) {
            listener.accept(failure);
          } else {
            listeners.add(listener);
          }
        });
  }

  /** Ends the stream after the buffered bytes, with the trailers or with a failure. */
  void end(HttpHeaders receivedTrailers, @Nullable UpstreamFailure cause) {
    trailers = receivedTrailers;
    failure = cause;
    ended = true;
    listeners.forEach(listener -> listener.accept(cause));
    listeners.clear();
    deliver();
  }

  void deliver() {
    Subscriber<? super ByteString> reader = subscriber;
    if (reader == null || delivering) {
      return;
    }
    if (demand > 0 && buffer.size() > 0) {
      demand--;
      ByteString chunk = buffer.take();
      exchange.onConsumed(chunk.size());
      delivering = true;
      try {
        reader.onNext(chunk);
      } finally {
        delivering = false;
      }
    }
    if (ended && buffer.size() == 0 && subscriber != null) {
      subscriber = null;
      window.release();
      if (failure == null) {
        reader.onComplete();
      } else {
        reader.onError(failure);
      }
    }
  }

  private enum NoSubscription implements Subscription {
    INSTANCE;

    @Override
    public void request(long count) {}

    @Override
    public void cancel() {}
  }
}
