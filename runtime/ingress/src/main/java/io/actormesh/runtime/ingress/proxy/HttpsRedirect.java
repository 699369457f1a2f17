package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.auth.AccessRules;
import io.actormesh.runtime.auth.RouteAccess;
import io.actormesh.runtime.config.UrlChange;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressExtension;
import io.actormesh.runtime.ingress.request.IngressRoute;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.request.RouteMatcher;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Uri;
import org.jspecify.annotations.Nullable;

/** The only route of the cleartext port of an ingress that uses TLS. */
public final class HttpsRedirect implements IngressExtension, IngressRoute {

  private final int httpsPort;

  public HttpsRedirect(int httpsPort) {
    this.httpsPort = httpsPort;
  }

  @Override
  public RouteMatcher start(IngressContext context) {
    return (exchange, path) -> this;
  }

  @Override
  public String label() {
    return "(redirect to HTTPS)";
  }

  @Override
  public boolean acceptsIrregularTarget() {
    return true;
  }

  /** Returns null, because a client must not be asked for credentials over cleartext. */
  @Override
  public @Nullable RouteAccess access(AccessRules rules, HttpRequest request) {
    return null;
  }

  @Override
  public CompletionStage<HttpResponse> serve(IngressContext context, RequestExchange exchange) {
    Uri uri = exchange.request.getUri();
    // A client of port 80 expects port 443, even if a container maps both to other ports.
    int requested = uri.asScala().authority().port();
    Optional<Integer> port =
        requested == 0 || requested == 80 ? Optional.empty() : Optional.of(httpsPort);
    var https =
        new UrlChange(
            Optional.of("https"), Optional.empty(), port, Optional.empty(), Optional.empty());
    String method = exchange.request.method().value();
    // Old clients do not know 308, but would turn any other method into GET after a 301.
    int status = method.equals("GET") || method.equals("HEAD") ? 301 : 308;
    String location =
        Redirects.origin(uri, "http", https) + ProxyPaths.escape(ProxyPaths.target(exchange), "");
    return context.respond(exchange, Redirects.response(status, location));
  }
}
