package io.actormesh.runtime.external.http;

import io.actormesh.runtime.stream.BufferedPublisher;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Publishes a response body from the exchange's buffer. Its state is confined to the event loop.
 */
final class ResponsePublisher extends BufferedPublisher<ByteString> implements ResponseStream {

  private final ClientExchange exchange;
  private final ResponseBuffer buffer;
  private final ResponseWindow window;
  private final List<Consumer<@Nullable UpstreamFailure>> listeners = new ArrayList<>(2);
  private volatile HttpHeaders trailers = EmptyHttpHeaders.INSTANCE;
  private @Nullable UpstreamFailure failure;
  private boolean finished;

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
  public void whenEnded(Consumer<@Nullable UpstreamFailure> listener) {
    exchange.onLoop(
        () -> {
          if (finished) {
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
    finished = true;
    listeners.forEach(listener -> listener.accept(cause));
    listeners.clear();
    end(cause);
  }

  @Override
  protected void onLoop(Runnable task) {
    exchange.onLoop(task);
  }

  @Override
  protected boolean isEmpty() {
    return buffer.size() == 0;
  }

  @Override
  protected ByteString take() {
    ByteString chunk = buffer.take();
    exchange.onConsumed(chunk.size());
    return chunk;
  }

  @Override
  protected void onCancel() {
    exchange.cancel();
    window.release();
  }

  @Override
  protected void onDrained() {
    window.release();
  }
}
