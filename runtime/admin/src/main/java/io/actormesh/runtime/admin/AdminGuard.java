package io.actormesh.runtime.admin;

import io.actormesh.membership.cluster.ClusterHttpRoutes;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authorizes requests under {@code /mesh/} and {@code /cluster/}. Each change is written to the
 * audit log {@code actormesh.audit} with the client's name and address, the request, and the
 * response status.
 */
final class AdminGuard {

  private static final Logger AUDIT = LoggerFactory.getLogger("actormesh.audit");
  private static final Set<String> GUARDED_SEGMENTS = Set.of("mesh", ClusterHttpRoutes.PATH);

  private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(1);
  private static final AttributeKey<Boolean> SEES_DATA =
      AttributeKey.create("sees-data", Boolean.class);

  private final AdminAccess access;
  private final AdminRoutes routes;
  private final Executor executor;

  AdminGuard(AdminAccess access, AdminRoutes routes, Executor executor) {
    this.routes = routes;
    this.access = access;
    this.executor = executor;
  }

  /** Passes a request to {@code delegate} if it is authorized, and rejects it otherwise. */
  CompletionStage<HttpResponse> handle(
      HttpRequest request, Function<HttpRequest, CompletionStage<HttpResponse>> delegate) {
    if (routes.find(request).filter(AdminRoute::redacts).isEmpty()) {
      return authorize(request, delegate);
    }
    return CompletableFuture.supplyAsync(() -> hasRole(request, AdminRole.WRITE), executor)
        .thenCompose(
            seesData ->
                authorize(request.addAttribute(SEES_DATA, seesData), delegate)
                    .thenApply(response -> seesData ? response : markRedacted(response)));
  }

  /** Adds a challenge, which signals that credentials affect the response (RFC 9110, 11.6.1). */
  private static HttpResponse markRedacted(HttpResponse response) {
    return response.status().isSuccess() ? response.addHeader(AdminAccess.CHALLENGE) : response;
  }

  /**
   * Returns whether the client may see entity keys, users, values and exception messages, which
   * require the write role.
   */
  static boolean seesData(HttpRequest request) {
    return request.getAttribute(SEES_DATA).orElse(false);
  }

  private CompletionStage<HttpResponse> authorize(
      HttpRequest request, Function<HttpRequest, CompletionStage<HttpResponse>> delegate) {
    AdminRole role = seesData(request) ? AdminRole.WRITE : requiredRole(request);
    if (!isGuarded(request) || access.allowsAnonymous(request, role)) {
      return delegate.apply(request);
    }
    return CompletableFuture.supplyAsync(() -> access.authorize(request, role), executor)
        .thenCompose(authorization -> handle(request, authorization, delegate))
        .thenApply(response -> endIfRevoked(request, role, response));
  }

  /** Ends a streamed response, such as a tap, when the client's token no longer has the role. */
  private HttpResponse endIfRevoked(HttpRequest request, AdminRole role, HttpResponse response) {
    if (!response.entity().isChunked()) {
      return response;
    }
    Source<ByteString, Cancellable> untilRevoked =
        Source.tick(RECHECK_INTERVAL, RECHECK_INTERVAL, request)
            .mapAsync(
                1, tick -> CompletableFuture.supplyAsync(() -> hasRole(request, role), executor))
            .takeWhile(allowed -> allowed)
            .mapConcat(allowed -> List.<ByteString>of());
    // Transforming the entity instead would wait for its trailers, and so for the stream's own end.
    return response.withEntity(
        HttpEntities.createChunked(
            response.entity().getContentType(),
            response.entity().getDataBytes().merge(untilRevoked, true)));
  }

  private boolean hasRole(HttpRequest request, AdminRole role) {
    return access.authorize(request, role).rejection().isEmpty();
  }

  /**
   * Returns whether the request needs authorization. Compares path segments, as routing does,
   * because {@code //mesh/} resolves to the same route as {@code /mesh/}.
   */
  private static boolean isGuarded(HttpRequest request) {
    for (String segment : request.getUri().pathSegments()) {
      if (!segment.isEmpty()) {
        return GUARDED_SEGMENTS.contains(segment);
      }
    }
    return false;
  }

  private CompletionStage<HttpResponse> handle(
      HttpRequest request,
      AdminAccess.Result authorization,
      Function<HttpRequest, CompletionStage<HttpResponse>> delegate) {
    CompletionStage<HttpResponse> result =
        authorization
            .rejection()
            .<CompletionStage<HttpResponse>>map(CompletableFuture::completedStage)
            .orElseGet(() -> delegate.apply(withAuthor(authorization.principal(), request)));
    return requiredRole(request) == AdminRole.READ
        ? result
        : result.whenComplete(
            (response, failure) -> audit(request, authorization.principal(), response));
  }

  private static HttpRequest withAuthor(String principal, HttpRequest request) {
    return isUnnamed(principal)
        ? request
        : request
            .removeHeader(AuthorHeader.NAME)
            .addHeader(RawHeader.create(AuthorHeader.NAME, principal));
  }

  private static boolean isUnnamed(String principal) {
    return principal.isEmpty() || principal.equals(AdminToken.DEFAULT_NAME);
  }

  /** Returns the client's unverified {@code X-Author} header, quoted and sanitized for the log. */
  private static String claimedAuthor(HttpRequest request) {
    return "(\"" + AuthorHeader.read(request).replace('"', '?') + "\")";
  }

  private static void audit(
      HttpRequest request, String principal, @Nullable HttpResponse response) {
    AUDIT.info(
        "who={} from={} {} {} status={}",
        isUnnamed(principal) ? principal + claimedAuthor(request) : principal,
        remoteAddress(request),
        request.method().value(),
        request.getUri().getPathString() + query(request),
        response == null ? "none" : response.status().intValue());
  }

  private static String query(HttpRequest request) {
    return request.getUri().rawQueryString().map(query -> "?" + query).orElse("");
  }

  private static String remoteAddress(HttpRequest request) {
    return request
        .getAttribute(AttributeKeys.remoteAddress)
        .flatMap(RemoteAddress::getAddress)
        .map(InetAddress::getHostAddress)
        .orElse("unknown");
  }

  /** Returns the role that a request requires. A dry run requires only read access. */
  private AdminRole requiredRole(HttpRequest request) {
    if (PolicyRequests.isDryRun(request)) {
      return AdminRole.READ;
    }
    return routes
        .find(request)
        .map(AdminRoute::role)
        .orElse(request.method().equals(HttpMethods.GET) ? AdminRole.READ : AdminRole.WRITE);
  }
}
