package io.actormesh.runtime.ingress.proxy;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.external.http.ResponseStream;
import io.actormesh.runtime.ingress.http.LoopTasks;
import io.actormesh.runtime.ingress.http.TruncatedResponseException;
import io.actormesh.runtime.ingress.request.ByteRange;
import io.actormesh.runtime.stream.BufferedPublisher;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.concurrent.EventExecutor;
import java.util.List;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * Passes a streamed response body from the service to the client, and can end it early. The state
 * is confined to the client's event loop.
 */
final class ResponseRelay implements Publisher<ByteString>, Subscriber<ByteString>, Subscription {

  /** The receiver of the body's events, on the client's event loop. */
  interface Listener {

    void onResponseChunk(ByteString chunk);

    void onResponseEnd(HttpHeaders trailers);

    void onResponseFailure(Throwable cause);

    /** Reports a body that is shorter or longer than its {@code Content-Length}. */
    void onLengthMismatch();

    void onClientGone();
  }

  private final EventExecutor loop;
  private final ResponseStream source;
  private final long expectedBytes;
  private final Listener listener;
  private final FirstMessage firstMessage = new FirstMessage();
  private @Nullable Subscriber<? super ByteString> client;
  private @Nullable Subscription subscription;
  private @Nullable List<HttpHeader> trailers;
  private @Nullable ByteRange range;
  private long receivedBytes;
  private long demand;
  private boolean ended;

  /**
   * Creates a relay.
   *
   * @param expectedBytes the declared length of the body, or -1. Forwarding a different number of
   *     bytes would desynchronize the client's HTTP/1.1 connection
   */
  ResponseRelay(EventExecutor loop, ResponseStream source, long expectedBytes, Listener listener) {
    this.expectedBytes = expectedBytes;
    this.loop = loop;
    this.source = source;
    this.listener = listener;
  }

  /** Restricts the body to a range. Must be called before the client subscribes. */
  void sendOnly(ByteRange selected) {
    range = selected;
  }

  FirstMessage firstMessage() {
    return firstMessage;
  }

  List<HttpHeader> trailers() {
    return trailers == null ? List.of() : trailers;
  }

  /** Returns whether the client has not accepted the previous chunk yet. */
  boolean isWaitingForClient() {
    return demand == 0;
  }

  /**
   * Ends the response, and cancels the rest of the service's body.
   *
   * @param fields the trailers, or null to abort the response, which the client sees as truncated
   */
  void end(@Nullable List<HttpHeader> fields) {
    ended = true;
    trailers = fields;
    source.cancel();
    signalEnd();
  }

  /** Ends the response with a last chunk, or aborts it if the client is not reading. */
  void endWith(ByteString last) {
    Subscriber<? super ByteString> receiver = demand > 0 ? client : null;
    if (receiver != null) {
      demand--;
      receiver.onNext(last);
    }
    end(receiver == null ? null : List.of());
  }

  private void signalEnd() {
    Subscriber<? super ByteString> receiver = client;
    client = null;
    if (receiver != null && trailers == null) {
      receiver.onError(new TruncatedResponseException());
    } else if (receiver != null) {
      receiver.onComplete();
    }
  }

  @Override
  public void subscribe(Subscriber<? super ByteString> subscriber) {
    client = subscriber;
    subscriber.onSubscribe(this);
    if (ended) {
      signalEnd();
    } else {
      source.subscribe(this);
    }
  }

  @Override
  public void request(long count) {
    demand = BufferedPublisher.addDemand(demand, count);
    if (subscription != null) {
      subscription.request(count);
    }
  }

  @Override
  public void cancel() {
    client = null;
    listener.onClientGone();
  }

  @Override
  public void onSubscribe(Subscription newSubscription) {
    LoopTasks.run(
        loop,
        () -> {
          subscription = newSubscription;
          if (demand > 0) {
            newSubscription.request(demand);
          }
        });
  }

  @Override
  public void onNext(ByteString chunk) {
    LoopTasks.run(
        loop,
        () -> {
          receivedBytes += chunk.size();
          firstMessage.add(chunk);
          if (expectedBytes >= 0 && receivedBytes > expectedBytes) {
            listener.onLengthMismatch();
          } else if (client != null) {
            forward(client, chunk);
          }
        });
  }

  private void forward(Subscriber<? super ByteString> receiver, ByteString chunk) {
    ByteString part = range == null ? chunk : range.slice(chunk, receivedBytes - chunk.size());
    if (range != null && part.isEmpty()) {
      // A skipped chunk still counts as progress for the stream's timeouts.
      listener.onResponseChunk(part);
      requireNonNull(subscription).request(1);
      return;
    }
    demand--;
    listener.onResponseChunk(part);
    receiver.onNext(part);
    if (range != null && receivedBytes >= range.end()) {
      listener.onResponseEnd(EmptyHttpHeaders.INSTANCE);
    }
  }

  @Override
  public void onComplete() {
    LoopTasks.run(
        loop,
        () -> {
          if (receivedBytes < expectedBytes) {
            listener.onLengthMismatch();
          } else {
            listener.onResponseEnd(source.trailers());
          }
        });
  }

  @Override
  public void onError(Throwable cause) {
    LoopTasks.run(loop, () -> listener.onResponseFailure(cause));
  }
}
