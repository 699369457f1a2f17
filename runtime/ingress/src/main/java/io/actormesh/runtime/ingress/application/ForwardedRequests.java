package io.actormesh.runtime.ingress.application;

import io.actormesh.runtime.ingress.connection.RequestClient;
import io.actormesh.runtime.ingress.connection.RequestSource;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.request.RequestHead;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Uri;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/** Passes the requests of plain handlers through the ingress, as if their clients had sent them. */
public record ForwardedRequests(Function<HttpRequest, CompletionStage<HttpResponse>> ingress) {

  /** The client's headers that belong to one request. One handler may forward several. */
  private static final Pattern NOT_INHERITED =
      Pattern.compile(
          "(content|if|sec-websocket)-.*|accept(-encoding)?|range|expect|te|transfer-encoding|upgrade"
              + "|connection|idempotency-key|last-event-id|traceparent|x-request-id");

  /** Returns whether a plain handler has sent the request. */
  public static boolean isForwarded(HttpRequest request) {
    return request.getAttribute(RequestSource.KEY).isPresent();
  }

  CompletionStage<HttpResponse> send(RequestExchange original, HttpRequest request) {
    Uri target = request.getUri();
    if (!target.isRelative()
        || !target.getHost().isEmpty()
        || !target.getPathString().startsWith("/")) {
      throw new IllegalArgumentException(
          "request.uri: '"
              + target
              + "' (expected: a path of this ingress, such as /orders/7). To call another server, use clients.external");
    }
    if (!request.entity().isStrict()) {
      throw new IllegalArgumentException(
          "request.entity is streamed (expected: a strict entity). To stream a body to a service, call it with a client");
    }
    RequestClient from = original.client();
    RequestClient client = new RequestClient(from.buffers(), from.loop());
    client.setTarget(target.toString());
    client.setTlsSession(from.tlsSession());
    if (!request.entity().isKnownEmpty()) {
      client.setContentType(request.entity().getContentType().toString());
    }
    from.whenClosed(client::onDisconnect);
    Uri base = original.request.getUri();
    HttpRequest prepared =
        request
            .withUri(target.scheme(base.getScheme()).host(base.getHost()).port(base.getPort()))
            .withProtocol(original.request.protocol())
            .withHeaders(headers(original, request))
            .addAttribute(RequestClient.KEY, client)
            .addAttribute(RequestSource.KEY, original.source);
    HttpRequest addressed =
        original
            .request
            .getAttribute(AttributeKeys.remoteAddress)
            .map(peer -> prepared.addAttribute(AttributeKeys.remoteAddress, peer))
            .orElse(prepared);
    return CompletableFuture.completedFuture(addressed)
        .thenComposeAsync(ingress, from.loop())
        .thenApply(ForwardedRequests::withoutIngressHeaders);
  }

  private static List<HttpHeader> headers(RequestExchange original, HttpRequest request) {
    List<HttpHeader> headers = new ArrayList<>();
    for (HttpHeader header : original.request.getHeaders()) {
      if (!NOT_INHERITED.matcher(header.lowercaseName()).matches()) {
        headers.add(header);
      }
    }
    headers.add(RawHeader.create(RequestHead.REQUEST_ID, original.head.requestId()));
    headers.add(RawHeader.create(RequestHead.TRACE_PARENT, original.trace.traceparent()));
    headers.removeIf(header -> request.getHeader(header.name()).isPresent());
    request.getHeaders().forEach(own -> headers.add(RawHeader.create(own.name(), own.value())));
    return headers;
  }

  /** Removes the headers that the ingress adds again if the handler returns the response. */
  private static HttpResponse withoutIngressHeaders(HttpResponse response) {
    List<HttpHeader> headers = new ArrayList<>();
    response.getHeaders().forEach(headers::add);
    headers.removeIf(header -> RouteResponses.isReserved(header, true));
    return response.withHeaders(headers);
  }
}
