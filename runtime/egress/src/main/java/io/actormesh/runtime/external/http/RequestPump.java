package io.actormesh.runtime.external.http;

import io.actormesh.runtime.external.http.UpstreamFailure.Kind;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * Writes a streamed request body. It requests the next chunk only after the previous one has been
 * written to the socket, so at most one chunk is buffered.
 */
final class RequestPump implements Subscriber<ByteString> {

  private final ClientExchange exchange;
  private final StreamedBody body;
  private final Wire wire;
  private final long declaredLength;

  /** The number of signals that are queued on the event loop. Later ones must not overtake them. */
  private final AtomicInteger queued = new AtomicInteger();

  private @Nullable Subscription subscription;
  private long length;
  private boolean stopped;

  /**
   * Creates a subscriber.
   *
   * @param declaredLength the value of {@code Content-Length}, or -1
   */
  RequestPump(ClientExchange exchange, StreamedBody body, Wire wire, long declaredLength) {
    this.exchange = exchange;
    this.body = body;
    this.wire = wire;
    this.declaredLength = declaredLength;
  }

  /** Cancels the subscription. Must be called on the event loop. */
  void stop() {
    if (!stopped) {
      stopped = true;
      if (subscription != null) {
        subscription.cancel();
      }
    }
  }

  @Override
  public void onSubscribe(Subscription newSubscription) {
    signal(
        () -> {
          subscription = newSubscription;
          if (stopped) {
            newSubscription.cancel();
          } else {
            newSubscription.request(1);
          }
        });
  }

  @Override
  public void onNext(ByteString chunk) {
    signal(() -> write(chunk));
  }

  @Override
  public void onError(Throwable cause) {
    signal(() -> fail("the request body failed: " + cause, cause));
  }

  @Override
  public void onComplete() {
    signal(this::finish);
  }

  private void write(ByteString chunk) {
    length += chunk.size();
    if (declaredLength >= 0 && length > declaredLength) {
      fail("the request body exceeds its Content-Length of " + declaredLength, null);
    } else if (!stopped) {
      // A failed write is not reported here: the server may have sent an early response.
      wire.writeChunk(chunk)
          .addListener(
              written -> {
                if (written.isSuccess() && !stopped && subscription != null) {
                  subscription.request(1);
                }
              });
    }
  }

  private void finish() {
    HttpHeaders trailers = body.trailers();
    String problem =
        length < declaredLength
            ? "the request body is shorter than its Content-Length of " + declaredLength
            : RequestHeads.problem(trailers);
    if (problem != null) {
      fail(problem, null);
    } else if (!stopped) {
      stopped = true;
      wire.finishRequest(trailers);
    }
  }

  private void fail(String problem, @Nullable Throwable cause) {
    if (!stopped) {
      exchange.abort(Kind.REQUEST_BODY, problem, cause);
    }
  }

  private void signal(Runnable action) {
    if (exchange.inLoop() && queued.get() == 0) {
      action.run();
      return;
    }
    queued.incrementAndGet();
    exchange.enqueue(
        () -> {
          queued.decrementAndGet();
          action.run();
        });
  }
}
