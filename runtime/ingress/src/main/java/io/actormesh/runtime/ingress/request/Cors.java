package io.actormesh.runtime.ingress.request;

import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.auth.GlobIndex;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.jspecify.annotations.Nullable;

/**
 * Implements cross-origin resource sharing (CORS) as specified by the Fetch standard. Immutable.
 */
public final class Cors {

  private static final String ANY = "*";
  private static final String FETCH_SITE = "sec-fetch-site";
  private static final HttpHeader VARY = RawHeader.create("Vary", "Origin");
  private static final HttpHeader VARY_PREFLIGHT =
      RawHeader.create(
          "Vary", "Origin, Access-Control-Request-Method, Access-Control-Request-Headers");

  private final IngressSecurity.Cors settings;
  private final boolean allowsAnyOrigin;
  private final Set<String> exactOrigins = new HashSet<>();
  private final GlobIndex<String> wildcardOrigins = new GlobIndex<>();
  private final List<HttpHeader> preflightHeaders;
  private final List<HttpHeader> responseHeaders;

  public Cors(IngressSecurity.Cors settings) {
    this.settings = settings;
    this.allowsAnyOrigin = settings.origins().contains(ANY);
    for (String origin : settings.origins()) {
      if (origin.contains(ANY)) {
        wildcardOrigins.add(origin, origin);
      } else {
        exactOrigins.add(origin);
      }
    }
    this.preflightHeaders =
        List.of(
            listHeader("Access-Control-Allow-Methods", settings.methods()),
            listHeader("Access-Control-Allow-Headers", settings.headers()),
            RawHeader.create(
                "Access-Control-Max-Age", Long.toString(settings.maxAge().toSeconds())));
    this.responseHeaders =
        settings.exposedHeaders().isEmpty()
            ? List.of()
            : List.of(listHeader("Access-Control-Expose-Headers", settings.exposedHeaders()));
  }

  /** Returns whether CORS is enabled, which is the case if at least one origin is allowed. */
  public boolean isEnabled() {
    return !settings.origins().isEmpty();
  }

  /**
   * Adds the CORS headers for the request's origin to the response.
   *
   * @return whether the request is a preflight request from an allowed origin, which needs no
   *     further processing
   */
  public boolean addResponseHeaders(RequestExchange exchange) {
    HttpRequest request = exchange.request;
    String origin =
        exchange.rejectedLine == null ? header(request, "origin") : exchange.rejectedOrigin;
    boolean preflight =
        origin != null
            && request.method() == HttpMethods.OPTIONS
            && header(request, "access-control-request-method") != null;
    exchange.addResponseHeader(preflight ? VARY_PREFLIGHT : VARY);
    if (origin == null || !allows(origin)) {
      return false;
    }
    allowOriginHeaders(origin).forEach(exchange::addResponseHeader);
    (preflight ? preflightHeaders : responseHeaders).forEach(exchange::addResponseHeader);
    return preflight;
  }

  private List<HttpHeader> allowOriginHeaders(String origin) {
    HttpHeader allowed =
        RawHeader.create("Access-Control-Allow-Origin", allowsAnyOrigin ? ANY : origin);
    return settings.credentials()
        ? List.of(allowed, RawHeader.create("Access-Control-Allow-Credentials", "true"))
        : List.of(allowed);
  }

  /**
   * Rejects an unsafe request or a WebSocket handshake from a page of another origin unless that
   * origin is allowed. Browsers send forms and handshakes with the user's cookies and without a
   * preflight request, so the ingress must check the origin itself, even if CORS is disabled.
   *
   * @throws InvalidRequestException if the origin is not allowed
   */
  public void checkOrigin(RequestExchange exchange) {
    HttpRequest request = exchange.request;
    if ((request.method().isSafe() && !exchange.head.webSocket()) || !isCrossOrigin(request)) {
      return;
    }
    Cors own = exchange.route.cors();
    if (own != null && !own.isEnabled()) {
      // The route declares that its service handles other origins itself.
      return;
    }
    String origin = requireNonNullElse(header(request, "origin"), "null");
    if (!allows(origin)) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.FORBIDDEN,
                  "Origin "
                      + origin
                      + " is not allowed to connect to "
                      + host(request)
                      + ". "
                      + advice(origin, header(request, FETCH_SITE) != null))
              .withFix(
                  "Send the request from this site, or add its origin to actormesh.ingress.cors.origins."
                      + " If the service of a proxy route checks origins itself, set cors.origins = [] on that route."));
    }
    if (allowsAnyOrigin) {
      // The origin * never includes credentials, but browsers add cookies to forms and handshakes.
      exchange.request = request.removeHeader("cookie");
    }
  }

  private static String advice(String origin, boolean knownCrossOrigin) {
    if (origin.equals("null")) {
      // Any site can cause this value, so the advice must never be to allow it.
      return knownCrossOrigin
          ? "The request comes from a sandboxed page, a local file or another origin. Serve the page"
              + " from this origin, or let it send its own origin and add that to ingress.cors.origins."
          : "The browser has withheld the page's origin, and sends Sec-Fetch-Site only over HTTPS. Use"
              + " HTTPS, or serve the page with Referrer-Policy: same-origin instead of no-referrer.";
    }
    return knownCrossOrigin
        ? "The page belongs to another origin. If you trust it, add it to ingress.cors.origins."
        : "If a proxy rewrites the Host header, configure it to preserve the header, or"
            + " to send X-Forwarded-Host and add it to ingress.trusted-proxies. If the page"
            + " belongs to another site, add its origin to ingress.cors.origins.";
  }

  /**
   * Returns whether the page that initiated a request is allowed to use the user's cookies. A
   * missing {@code Origin} header is not sufficient, because browsers omit it not only from
   * same-origin GET requests but also from cross-site requests for images and links.
   */
  public boolean mayUseCookies(HttpRequest request) {
    String origin = header(request, "origin");
    if (origin == null) {
      String site = header(request, FETCH_SITE);
      return site == null
          ? "text/event-stream".equals(header(request, "accept"))
          : site.equals("same-origin") || site.equals("none");
    }
    return !isCrossOrigin(request) || (settings.credentials() && allows(origin));
  }

  /** Returns whether a browser has sent the request for a page of another origin. */
  private static boolean isCrossOrigin(HttpRequest request) {
    // Only the browser can set this header. It remains correct if a referrer policy turns the
    // origin into "null", or if a proxy rewrites the host.
    String site = header(request, FETCH_SITE);
    if (site != null) {
      return !site.equals("same-origin") && !site.equals("none");
    }
    String origin = header(request, "origin");
    return origin != null
        && !isSameOrigin(origin, host(request))
        && !isSameOrigin(origin, header(request, "x-forwarded-host"));
  }

  private static String host(HttpRequest request) {
    // HTTP/2 has no Host header.
    String host = header(request, "host");
    return host == null ? request.getUri().asScala().authority().toString() : host;
  }

  public boolean allows(String origin) {
    if (allowsAnyOrigin) {
      return true;
    }
    String lower = origin.toLowerCase(Locale.ROOT);
    if (exactOrigins.contains(lower)) {
      return true;
    }
    List<String> candidates = new ArrayList<>();
    wildcardOrigins.find(lower, candidates);
    for (String allowed : candidates) {
      if (matchesWildcard(allowed, lower)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the part of the origin that the wildcard matches consists of host labels. */
  private static boolean matchesWildcard(String allowed, String origin) {
    int from = allowed.indexOf(ANY);
    int to = origin.length() - (allowed.length() - from - 1);
    return to > from && isHostLabels(origin, from, to);
  }

  /**
   * Returns whether the given substring of the origin consists only of host name labels. This
   * prevents a wildcard in an allowed origin from matching user information, a port or a path.
   */
  private static boolean isHostLabels(String origin, int from, int to) {
    for (int i = from; i < to; i++) {
      char c = origin.charAt(i);
      boolean label = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '.';
      if (!label) {
        return false;
      }
    }
    return origin.charAt(from) != '.';
  }

  private static boolean isSameOrigin(String origin, @Nullable String host) {
    int authority = origin.indexOf("://");
    return host != null && authority > 0 && origin.substring(authority + 3).equalsIgnoreCase(host);
  }

  private static @Nullable String header(HttpRequest request, String lowercaseName) {
    for (HttpHeader header : request.getHeaders()) {
      if (header.lowercaseName().equals(lowercaseName)) {
        return header.value();
      }
    }
    return null;
  }

  private static HttpHeader listHeader(String name, List<String> values) {
    return RawHeader.create(name, String.join(", ", values));
  }
}
