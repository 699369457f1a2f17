package io.actormesh.runtime.external.call;

import io.actormesh.runtime.external.http.StreamedBody;
import io.actormesh.runtime.external.http.UpstreamResponse;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Collection;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;

/**
 * The message of a call to an external service: the request, and the state that its attempts share.
 */
public final class ExternalExchange {

  private final ExternalRequest request;
  private final boolean mirrored;
  private volatile boolean bodyConsumed;
  private volatile boolean overloaded;

  /**
   * The error response of the latest attempt. It is held while the call path decides whether to
   * retry, and is delivered to the caller otherwise.
   */
  private final AtomicReference<@Nullable UpstreamResponse> errorResponse = new AtomicReference<>();

  ExternalExchange(ExternalRequest request, boolean mirrored) {
    this.request = request;
    this.mirrored = mirrored;
  }

  public ExternalRequest request() {
    return request;
  }

  boolean isMirrored() {
    return mirrored;
  }

  /** Returns whether a body that cannot be replayed has been read. */
  boolean isBodyConsumed() {
    StreamedBody body = request.http().stream();
    return bodyConsumed && !(body != null && body.isReplayable());
  }

  /** Returns whether the request can be sent again and the response is complete. */
  public boolean canMirror(Object reply) {
    return (request.http().stream() == null || request.recreate() != null)
        && ((UpstreamResponse) reply).stream() == null;
  }

  /** Returns the message of a mirrored call. */
  public ExternalExchange mirroredCopy() {
    return new ExternalExchange(request, true);
  }

  /** Returns the request's own header for traffic rules, which never see the mesh's headers. */
  @Nullable String header(String name) {
    return name.startsWith("mesh-") ? null : request.http().headers().get(name);
  }

  void addHeaderNames(Collection<String> names) {
    request.http().headers().forEach(header -> names.add(header.getKey().toLowerCase(Locale.ROOT)));
  }

  /** Returns the streamed body, wrapped so that this exchange notices its subscription. */
  StreamedBody track(StreamedBody body) {
    return new StreamedBody() {
      @Override
      public void subscribe(Subscriber<? super ByteString> subscriber) {
        bodyConsumed = request.recreate() == null;
        body.subscribe(subscriber);
      }

      @Override
      public boolean isReplayable() {
        return body.isReplayable();
      }

      @Override
      public HttpHeaders trailers() {
        return body.trailers();
      }
    };
  }

  void holdErrorResponse(UpstreamResponse response) {
    errorResponse.set(response);
  }

  void recordResponse(UpstreamResponse response) {
    overloaded = ExternalFailures.isOverloaded(response);
  }

  /** Returns whether the latest response showed that the service is overloaded. */
  public boolean wasOverloaded() {
    return overloaded;
  }

  @Nullable UpstreamResponse takeErrorResponse() {
    return errorResponse.get() == null ? null : errorResponse.getAndSet(null);
  }

  /** Aborts the body of a response that nobody will read. */
  static void discard(@Nullable UpstreamResponse response) {
    if (response != null && response.stream() != null) {
      response.stream().cancel();
    }
  }

  /** Aborts the body of the held error response, if there is one. */
  public void discardErrorResponse() {
    discard(takeErrorResponse());
  }
}
