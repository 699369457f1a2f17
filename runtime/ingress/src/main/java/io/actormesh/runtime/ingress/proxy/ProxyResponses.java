package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.external.http.UpstreamResponse;
import io.actormesh.runtime.ingress.http.PublishedBody;
import io.actormesh.runtime.ingress.http.ResponseTrailers;
import io.actormesh.runtime.ingress.http.Tunnel;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.stream.BufferedPublisher;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.util.ByteString;
import org.reactivestreams.Publisher;

/** Converts the responses of an external service to the ingress's model. Immutable. */
final class ProxyResponses {

  private final boolean ingressHandlesCors;

  ProxyResponses(boolean ingressHandlesCors) {
    this.ingressHandlesCors = ingressHandlesCors;
  }

  /** Converts a response whose body is complete. */
  HttpResponse complete(UpstreamResponse response, AttachedRequest request) {
    HttpResponse head = head(response);
    ByteString body = response.body();
    if (request.http().method().value().equals("HEAD")) {
      return head.addAttribute(
          PublishedBody.KEY, new PublishedBody(single(body), length(response)));
    }
    if (!head.status().allowsEntity()) {
      return head;
    }
    if (response.trailers().isEmpty()) {
      return head.withEntity(ContentTypes.NO_CONTENT_TYPE, body);
    }
    List<HttpHeader> trailers = trailers(response.trailers());
    // HTTP/1.1 can send trailers only after a chunked body.
    HttpResponse withBody =
        request.exchange.head.http2()
            ? head.withEntity(ContentTypes.NO_CONTENT_TYPE, body)
            : head.addAttribute(
                PublishedBody.KEY, new PublishedBody(single(body), OptionalLong.empty()));
    return withBody.addAttribute(ResponseTrailers.KEY, () -> trailers);
  }

  /** Converts a response whose body is still arriving. */
  HttpResponse streamed(UpstreamResponse response, ResponseRelay body) {
    return head(response)
        .addAttribute(PublishedBody.KEY, new PublishedBody(body, length(response)))
        .addAttribute(ResponseTrailers.KEY, body::trailers);
  }

  /** Converts the response that accepts a WebSocket handshake. */
  HttpResponse upgraded(
      UpstreamResponse response, ResponseRelay outgoing, ProxyRequestBody incoming) {
    return head(response)
        .addHeader(RawHeader.create("Upgrade", "websocket"))
        .addAttribute(PublishedBody.KEY, new PublishedBody(outgoing, OptionalLong.empty()))
        .addAttribute(Tunnel.KEY, new Tunnel(incoming));
  }

  static boolean isUpgrade(UpstreamResponse response) {
    return response.status() == 101;
  }

  /** Returns whether the response starts a WebSocket or a stream of server-sent events. */
  static boolean isEndless(UpstreamResponse response) {
    return isUpgrade(response)
        || response.headers().get(HttpHeaderNames.CONTENT_TYPE, "").startsWith("text/event-stream");
  }

  /** Returns the trailers to forward. Netty refuses to write a trailer named {@code Trailer}. */
  List<HttpHeader> trailers(HttpHeaders received) {
    List<HttpHeader> trailers = fields(received);
    trailers.removeIf(field -> field.is("trailer"));
    return trailers;
  }

  private List<HttpHeader> fields(HttpHeaders received) {
    List<HttpHeader> fields = new ArrayList<>(received.size());
    Set<String> listed = Set.of();
    for (var all = received.iteratorCharSequence(); all.hasNext(); ) {
      Map.Entry<CharSequence, CharSequence> field = all.next();
      CharSequence name = field.getKey();
      // The ingress sets these headers itself. Most responses have them, so they are not converted.
      if (HttpHeaderNames.CONTENT_LENGTH.contentEqualsIgnoreCase(name)
          || HttpHeaderNames.DATE.contentEqualsIgnoreCase(name)) {
        continue;
      }
      RawHeader header = RawHeader.create(name.toString(), field.getValue().toString());
      if (header.is("connection")) {
        listed = HopByHop.addListed(listed, header.value());
      } else if (isForwarded(header.lowercaseName())) {
        fields.add(header);
      }
    }
    for (String name : listed) {
      fields.removeIf(header -> header.is(name));
    }
    return fields;
  }

  private boolean isForwarded(String name) {
    return switch (name) {
      // The ingress sets these headers itself.
      case "x-request-id", "traceparent", "tracestate" -> false;
      default ->
          !HopByHop.contains(name) && !(ingressHandlesCors && name.startsWith("access-control-"));
    };
  }

  private HttpResponse head(UpstreamResponse response) {
    return HttpResponse.create()
        .withStatus(status(response.status()))
        .withHeaders(fields(response.headers()));
  }

  static StatusCode status(int code) {
    return code == 200
        ? StatusCodes.OK
        : StatusCodes.lookup(code).orElseGet(() -> StatusCodes.custom(code, "Status " + code, ""));
  }

  /** Returns the number of body bytes that a response must have, or -1 if it is unspecified. */
  static long expectedBytes(UpstreamResponse response, AttachedRequest request) {
    boolean bodiless =
        isUpgrade(response)
            || response.status() == 204
            || response.status() == 304
            || request.http().method().value().equals("HEAD");
    return bodiless ? -1 : length(response).orElse(-1);
  }

  private static OptionalLong length(UpstreamResponse response) {
    String declared = response.headers().get(HttpHeaderNames.CONTENT_LENGTH);
    try {
      long length = declared == null ? -1 : Long.parseLong(declared);
      return length < 0 ? OptionalLong.empty() : OptionalLong.of(length);
    } catch (NumberFormatException invalid) {
      return OptionalLong.empty();
    }
  }

  private static Publisher<ByteString> single(ByteString body) {
    BufferedPublisher<ByteString> chunk =
        new BufferedPublisher<>() {
          private boolean taken;

          @Override
          protected void onLoop(Runnable task) {
            task.run();
          }

          @Override
          protected boolean isEmpty() {
            return taken;
          }

          @Override
          protected ByteString take() {
            taken = true;
            return body;
          }

          @Override
          protected void onCancel() {
            taken = true;
          }
        };
    chunk.end(null);
    return chunk;
  }
}
