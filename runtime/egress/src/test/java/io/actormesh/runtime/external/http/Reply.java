package io.actormesh.runtime.external.http;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.external.http.UpstreamFailure.Kind;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** The result of a request, which reads a streamed body only on demand. */
final class Reply implements ResponseHandler, Subscriber<ByteString> {

  private final CompletableFuture<Object> head = new CompletableFuture<>();
  private final CompletableFuture<Object> end = new CompletableFuture<>();
  final AtomicLong bytesRead = new AtomicLong();
  Exchange exchange = () -> {};

  static Reply send(Upstream upstream, UpstreamRequest request) {
    Reply reply = new Reply();
    reply.exchange = upstream.send(request, reply);
    return reply;
  }

  static UpstreamRequest request(String method, String target, String body) {
    return new UpstreamRequest(
        method,
        target,
        new DefaultHttpHeaders(),
        ByteString.fromString(body),
        null,
        UpstreamRequest.isIdempotent(method),
        1 << 20);
  }

  static UpstreamRequest streaming(String target, @Nullable StreamedBody body) {
    return new UpstreamRequest(
        body == null ? "GET" : "POST",
        target,
        new DefaultHttpHeaders(),
        ByteString.emptyByteString(),
        body,
        false,
        UpstreamRequest.STREAM_RESPONSE);
  }

  UpstreamResponse response() throws Exception {
    Object result = head.get(20, SECONDS);
    assertThat(result).isInstanceOf(UpstreamResponse.class);
    return (UpstreamResponse) result;
  }

  String text() throws Exception {
    return response().body().utf8String();
  }

  UpstreamFailure fails(Kind kind, boolean mayHaveStarted) throws Exception {
    Object result = head.get(20, SECONDS);
    assertThat(result).isInstanceOf(UpstreamFailure.class);
    UpstreamFailure failure = (UpstreamFailure) result;
    assertThat(failure.kind()).as(failure.getMessage()).isEqualTo(kind);
    assertThat(failure.mayHaveStarted()).as("may have started").isEqualTo(mayHaveStarted);
    return failure;
  }

  /** Reads the streamed body to its end, and returns the trailers or the failure. */
  Object drain() throws Exception {
    ResponseStream stream = Objects.requireNonNull(response().stream());
    stream.subscribe(this);
    return end.get(20, SECONDS) instanceof Throwable failure ? failure : stream.trailers();
  }

  @Override
  public void onResponse(UpstreamResponse response) {
    head.complete(response);
  }

  @Override
  public void onFailure(UpstreamFailure failure) {
    head.complete(failure);
  }

  @Override
  public void onSubscribe(Subscription subscription) {
    subscription.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(ByteString chunk) {
    bytesRead.addAndGet(chunk.size());
  }

  @Override
  public void onError(Throwable failure) {
    end.complete(failure);
  }

  @Override
  public void onComplete() {
    end.complete("complete");
  }
}
