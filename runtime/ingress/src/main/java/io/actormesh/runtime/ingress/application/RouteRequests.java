package io.actormesh.runtime.ingress.application;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.HttpCaller;
import io.actormesh.runtime.ingress.connection.RequestClient;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.route.MediaTypeText;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.RequestEntity;
import org.jspecify.annotations.Nullable;

/**
 * Converts a request of the ingress to the form that Pekko's own server produces. The ingress
 * leaves headers unparsed and drops media type parameters, but directives need both.
 */
final class RouteRequests {

  private RouteRequests() {}

  /**
   * Returns the request for the routes.
   *
   * @param upload the streamed body, or null if the body is buffered
   * @throws InvalidRequestException if the {@code Content-Type} header is invalid
   */
  static HttpRequest convert(
      ApplicationExchange exchange, @Nullable Upload upload, RouteEnvironment environment) {
    int maxBody = environment.settings().requests().maxBody();
    HttpRequest raw = exchange.exchange.request;
    List<HttpHeader> headers = new ArrayList<>();
    raw.getHeaders()
        .forEach(header -> headers.add(HttpHeader.parse(header.name(), header.value())));
    HttpRequest request =
        raw.withHeaders(headers)
            .withEntity(
                (RequestEntity) entity(raw, upload, environment.plain()).withSizeLimit(maxBody));
    HttpCaller caller = exchange.caller().orElse(null);
    if (caller != null) {
      request = request.addAttribute(HttpCaller.KEY, caller);
    }
    InetAddress client = exchange.clientAddress().orElse(null);
    InetAddress peer =
        raw.getAttribute(AttributeKeys.remoteAddress)
            .flatMap(RemoteAddress::getAddress)
            .orElse(null);
    return client == null || client.equals(peer)
        ? request
        : request.addAttribute(AttributeKeys.remoteAddress, RemoteAddress.create(client));
  }

  private static RequestEntity entity(HttpRequest raw, @Nullable Upload upload, boolean lenient) {
    ContentType type = contentType(raw, lenient);
    if (upload == null) {
      return HttpEntities.create(type, ((HttpEntity.Strict) raw.entity()).getData());
    }
    OptionalLong length = raw.entity().getContentLengthOption();
    return length.isPresent()
        ? HttpEntities.create(type, length.getAsLong(), upload.source())
        : HttpEntities.createChunked(type, upload.source());
  }

  private static ContentType contentType(HttpRequest raw, boolean lenient) {
    String header = raw.getAttribute(RequestClient.KEY).orElseThrow().contentType();
    if (header == null || header.isBlank()) {
      return raw.entity().isKnownEmpty()
          ? ContentTypes.NO_CONTENT_TYPE
          : ContentTypes.APPLICATION_OCTET_STREAM;
    }
    var strict = org.apache.pekko.http.scaladsl.model.ContentType.parse(header);
    if (strict.isRight()) {
      return (ContentType) strict.toOption().get();
    }
    return (lenient ? parseLeniently(header) : Optional.<ContentType>empty())
        .orElseThrow(
            () ->
                new InvalidRequestException(
                    ProblemDetails.of(
                        FailureCode.BAD_REQUEST,
                        "Invalid HTTP request: the Content-Type header is not a valid media type.")));
  }

  /** Omits a boundary that Pekko's model cannot hold. Forms are read with the original header. */
  private static Optional<ContentType> parseLeniently(String header) {
    return MediaTypeText.parseLeniently(header)
        .or(() -> MediaTypeText.parse(header.split(";", 2)[0]));
  }
}
