package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.config.RouteBackend;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.RequestExchange;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** A route that redirects, or responds with a fixed status. */
final class LocalResponse extends RuleRoute {

  private final IngressContext context;

  LocalResponse(
      ProxyRule rule, RouteBackend backend, RequestExchange exchange, IngressContext context) {
    super(rule, backend, exchange);
    this.context = context;
  }

  @Override
  public CompletionStage<HttpResponse> handle(AttachedRequest request) {
    rule.admit(request);
    HttpRequest http = request.http();
    return context.respond(
        request.exchange,
        backend.redirect()
            ? Redirects.response(
                backend.status(),
                Redirects.origin(http.getUri(), scheme(http), backend.url()) + changedTarget())
            : HttpResponse.create().withStatus(ProxyResponses.status(backend.status())));
  }

  /**
   * Returns the scheme that the client used, which a trusted proxy reports if it terminates TLS.
   */
  private String scheme(HttpRequest request) {
    IngressSettings settings = context.settings();
    return request
        .getHeader("X-Forwarded-Proto")
        .map(HttpHeader::value)
        .filter(value -> value.equals("http") || value.equals("https"))
        .orElse(settings.listener().tls().isPresent() ? "https" : "http");
  }
}
