package io.actormesh.runtime.external;

import io.actormesh.runtime.external.call.ExternalRequest;
import io.actormesh.runtime.external.http.UpstreamRequest;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import org.apache.pekko.util.ByteString;

/** Converts the request that an application builds with the JDK's API for the node's transport. */
final class JdkRequests {

  private final URI uri;
  private final UnaryOperator<HttpRequest.Builder> customize;
  private final long maxReply;
  private final Executor executor;
  private final boolean repeatable;

  /**
   * Creates a converter.
   *
   * @param executor the executor that reads the body, because a body publisher may block
   * @param repeatable whether the transport may send an idempotent request again
   */
  JdkRequests(
      String path,
      UnaryOperator<HttpRequest.Builder> customize,
      long maxReply,
      Executor executor,
      boolean repeatable) {
    this.repeatable = repeatable;
    // The builder requires a host. Only the path and the query of this URI are used.
    this.uri = URI.create(URI.create("http://localhost" + path).toASCIIString());
    this.customize = customize;
    this.maxReply = maxReply;
    this.executor = executor;
  }

  ExternalRequest create() {
    HttpRequest first = build();
    return new ExternalRequest(
        first.method(),
        convert(first),
        false,
        false,
        () -> convert(build()),
        first.timeout().orElse(null));
  }

  private HttpRequest build() {
    return customize.apply(HttpRequest.newBuilder()).uri(uri).build();
  }

  private UpstreamRequest convert(HttpRequest request) {
    HttpHeaders headers = new DefaultHttpHeaders();
    request.headers().map().forEach(headers::add);
    if (!headers.contains("user-agent")) {
      headers.set("user-agent", "actormesh");
    }
    HttpRequest.BodyPublisher body =
        request.bodyPublisher().filter(each -> each.contentLength() != 0).orElse(null);
    if (body != null && body.contentLength() > 0) {
      headers.set("content-length", body.contentLength());
    }
    return new UpstreamRequest(
        request.method(),
        uri.getRawQuery() == null ? uri.getRawPath() : uri.getRawPath() + '?' + uri.getRawQuery(),
        headers,
        ByteString.emptyByteString(),
        body == null ? null : new JdkBody(body, executor),
        repeatable && UpstreamRequest.isIdempotent(request.method()),
        maxReply);
  }
}
