package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.ingress.AuthenticationScheme;
import io.actormesh.runtime.ingress.ExposedRoutes;
import io.actormesh.runtime.ingress.observe.IngressObserver;
import io.actormesh.runtime.ingress.openapi.ApiInfo;
import io.actormesh.runtime.ingress.openapi.ApiRoute;
import io.actormesh.runtime.ingress.openapi.ApiSecurity;
import io.actormesh.runtime.ingress.openapi.DocsPage;
import io.actormesh.runtime.ingress.openapi.OpenApi;
import io.actormesh.runtime.ingress.request.ApiSettings;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.IngressWiring;
import io.actormesh.runtime.ingress.route.Route;
import io.actormesh.runtime.ingress.route.RouteMethod;
import io.actormesh.runtime.ingress.route.RouteStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpCharsets;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code /openapi.json} and, if enabled, {@code /docs}. If a service declares a route with
 * exactly one of these paths, that route takes precedence. Thread-safe.
 */
public final class ApiDocumentRoutes {

  public static final String DOCUMENT = "/openapi.json";

  /** A document without operations, from which the page learns how to get credentials. */
  private static final String SCHEMES = "/docs/security.json";

  private static final Logger LOG = LoggerFactory.getLogger(ApiDocumentRoutes.class);

  private final Map<String, StaticPage> pages = new HashMap<>();
  private final ExposedRoutes routes;
  private final IngressObserver observer;

  public ApiDocumentRoutes(IngressSettings settings, ExposedRoutes routes, IngressWiring wiring) {
    this.routes = routes;
    this.observer = wiring.observer();
    ApiSettings api = settings.api();
    List<ApiSecurity> schemes =
        securitySchemes(settings.security().auth(), wiring.declarations().schemes());
    IdentityHashMap<Route<?>, RouteStream> streams = new IdentityHashMap<>();
    routes.services().forEach(service -> service.streams().forEach(streams::put));
    if (api.enabled()) {
      ApiInfo info =
          new ApiInfo(
              api.title(),
              api.version(),
              api.server(),
              settings.requests().acceptPriority(),
              !settings.security().auth().required(),
              schemes,
              wiring.declarations().errors());
      add(
          DOCUMENT,
          ContentTypes.APPLICATION_JSON,
          () ->
              OpenApi.document(
                  info,
                  routes.all().stream()
                      .map(r -> toApiRoute(r, streams.get(r), isDeduplicatedByHost(r, wiring)))
                      .toList()),
          // A host may start after the first request for the document.
          () -> routes.all().stream().map(r -> isDeduplicatedByHost(r, wiring)).toList(),
          List.of());
    }
    if (api.docs()) {
      List<HttpHeader> headers = docsHeaders(settings.security().auth());
      DocsPage.PATHS.forEach(
          path -> add(path, contentType(path), () -> DocsPage.content(path), headers));
      ApiInfo onlySchemes = new ApiInfo("", "", "/", false, false, schemes);
      add(
          SCHEMES,
          ContentTypes.APPLICATION_JSON,
          () -> OpenApi.document(onlySchemes, List.of()),
          List.of());
    }
  }

  /**
   * Returns the page at the request's path, or null if there is no such page or the method is not
   * GET or HEAD.
   */
  public @Nullable StaticPage find(HttpRequest request) {
    if (request.method() != HttpMethods.GET && request.method() != HttpMethods.HEAD) {
      return null;
    }
    String path = request.getUri().getPathString();
    StaticPage page = pages.get(path);
    return page == null
            && path.endsWith("/")
            && pages.containsKey(path.substring(0, path.length() - 1))
        ? redirectWithoutSlash(path)
        : page;
  }

  /**
   * Creates a redirect that removes the trailing slash from a page's path. The page's relative
   * links resolve correctly only without that slash.
   */
  private StaticPage redirectWithoutSlash(String path) {
    String last = path.substring(path.lastIndexOf('/', path.length() - 2) + 1, path.length() - 1);
    return StaticPage.redirect(
        "../" + last, observer.route("GET " + path.substring(0, path.length() - 1)));
  }

  private void add(
      String path, ContentType type, Supplier<byte[]> content, List<HttpHeader> headers) {
    add(path, type, content, List::of, headers);
  }

  private void add(
      String path,
      ContentType type,
      Supplier<byte[]> content,
      Supplier<List<?>> inputs,
      List<HttpHeader> headers) {
    boolean overridden =
        routes.all().stream()
            .anyMatch(r -> r.method() == RouteMethod.GET && r.template().text().equals(path));
    if (overridden) {
      LOG.info(
          "Not serving the built-in page at GET {}, because a service declares the same route",
          path);
      return;
    }
    String label = path.startsWith("/docs/") ? "GET /docs" : "GET " + path;
    pages.put(
        path,
        new StaticPage(
            type, content, inputs, headers, !path.equals(DOCUMENT), observer.route(label)));
  }

  private static List<ApiSecurity> securitySchemes(
      IngressSecurity.Auth auth, List<AuthenticationScheme> declared) {
    List<ApiSecurity> schemes = new ArrayList<>();
    declared.forEach(scheme -> schemes.add(scheme.toApiSecurity()));
    if (auth.apiKeys().configured()) {
      schemes.add(new ApiSecurity("apiKey", ApiSecurity.Kind.API_KEY, auth.apiKeys().header()));
    }
    boolean bearer = auth.jwt().filter(jwt -> jwt.scheme().equalsIgnoreCase("Bearer")).isPresent();
    if (bearer) {
      schemes.add(new ApiSecurity("bearer", ApiSecurity.Kind.JWT, ""));
      IngressSecurity.Jwt jwt = auth.jwt().orElseThrow();
      jwt.discovery()
          .map(URI::toASCIIString)
          .map(
              url ->
                  new ApiSecurity(
                      "openId",
                      ApiSecurity.Kind.OPEN_ID,
                      url,
                      jwt.loginClientId(),
                      jwt.loginClientId().flatMap(id -> jwt.audiences().stream().findFirst())))
          .ifPresent(schemes::add);
    } else if ((auth.application() && declared.isEmpty()) || auth.jwt().isPresent()) {
      // Client generators know only the registered schemes, so the client supplies the whole
      // header.
      schemes.add(new ApiSecurity("authorization", ApiSecurity.Kind.API_KEY, "Authorization"));
    }
    return schemes;
  }

  public static ApiRoute toApiRoute(Route<?> route, @Nullable RouteStream stream) {
    return toApiRoute(route, stream, false);
  }

  private static boolean isDeduplicatedByHost(Route<?> route, IngressWiring wiring) {
    return route.method() != RouteMethod.GET
        && wiring.gateway().deduplicates(route.contract().name(), route.operation().name());
  }

  private static ApiRoute toApiRoute(
      Route<?> route, @Nullable RouteStream stream, boolean deduplicatedByHost) {
    return new ApiRoute(
        route.method().name(),
        route.template().text(),
        route.contract().name(),
        route.contract().protocol(),
        route.operation(),
        route.parameters(),
        List.copyOf(route.query()),
        route.method().takesBody(),
        stream == null ? Optional.empty() : stream.lastEventId(),
        route.request(),
        route.response(),
        route.operationId(),
        deduplicatedByHost || route.operation().deduplicated());
  }

  private static List<HttpHeader> docsHeaders(IngressSecurity.Auth auth) {
    Optional<URI> login =
        auth.jwt()
            .filter(jwt -> jwt.loginClientId().isPresent())
            .flatMap(IngressSecurity.Jwt::discovery);
    return List.of(
        RawHeader.create("Content-Security-Policy", DocsPage.policy(login)),
        RawHeader.create("Referrer-Policy", "no-referrer"));
  }

  private static ContentType contentType(String path) {
    if (path.endsWith(".js")) {
      return ContentTypes.create(MediaTypes.APPLICATION_JAVASCRIPT, HttpCharsets.UTF_8);
    }
    return path.endsWith(".css")
        ? ContentTypes.create(MediaTypes.TEXT_CSS, HttpCharsets.UTF_8)
        : ContentTypes.TEXT_HTML_UTF8;
  }
}
