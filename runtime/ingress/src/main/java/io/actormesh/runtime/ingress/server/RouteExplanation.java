package io.actormesh.runtime.ingress.server;

import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.ingress.connection.RequestClient;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.IngressRoute;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.memory.BufferAccount;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.Uri;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.scaladsl.model.IllegalUriException;
import org.jspecify.annotations.Nullable;

/** Passes a described request through the current route table, without serving it. */
record RouteExplanation(IngressParts parts) {

  Map<String, String> of(String method, String url, Map<String, String> headers) {
    IngressHandler handler = parts.handler;
    BufferAccount buffers = parts.buffers.openPinned();
    RequestExchange exchange = null;
    try {
      exchange =
          handler.newExchange(
              request(
                  method, url, headers, new RequestClient(buffers, parts.wiring.loops().next())));
      IngressRoute route = handler.routes().find(exchange, exchange.path(), null);
      Map<String, String> result = new TreeMap<>(route.describe(exchange));
      result.put("route", requireNonNullElse(route.label(), "(built in)"));
      return result;
    } catch (InvalidRequestException unmatched) {
      ProblemDetails problem =
          (exchange == null ? unmatched : handler.routes().explain(exchange, unmatched)).problem();
      return Map.of("action", "respond with " + problem.status() + ": " + problem.detail());
    } finally {
      buffers.close();
    }
  }

  private HttpRequest request(
      String method, String url, Map<String, String> headers, RequestClient client) {
    Map<String, String> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    fields.putAll(headers);
    Uri uri = parse(url, fields.get("host"));
    String contentType = fields.remove("content-type");
    client.setTarget(uri.toRelative().toString().replaceFirst("#.*", ""));
    client.setContentType(contentType);
    client.setGrpc(contentType != null && contentType.matches("(?i)application/grpc([+;].*)?"));
    String name = method.toUpperCase(Locale.ROOT);
    HttpRequest request =
        HttpRequest.create()
            .withUri(uri)
            .withMethod(
                HttpMethods.lookup(name)
                    .orElseGet(() -> org.apache.pekko.http.scaladsl.model.HttpMethod.custom(name)))
            .addAttribute(RequestClient.KEY, client);
    for (Map.Entry<String, String> field : fields.entrySet()) {
      request = request.addHeader(RawHeader.create(field.getKey(), field.getValue()));
    }
    return request;
  }

  private Uri parse(String url, @Nullable String host) {
    String expected =
        "url: '" + url + "' (expected: a path such as /orders/7, or an http or https URL)";
    String scheme = parts.tls.isPresent() ? "https" : "http";
    try {
      Uri given = Uri.create(url.startsWith("/") ? scheme + "://localhost" + url : url);
      if (!given.getScheme().matches("https?")) {
        throw new IllegalArgumentException(expected);
      }
      Uri uri =
          host == null ? given : Uri.create(given.getScheme() + "://" + host + given.toRelative());
      return uri.getPathString().isEmpty() ? uri.path("/") : uri;
    } catch (IllegalUriException e) {
      throw new IllegalArgumentException(expected, e);
    }
  }
}
