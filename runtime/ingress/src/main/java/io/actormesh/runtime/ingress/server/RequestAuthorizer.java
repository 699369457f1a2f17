package io.actormesh.runtime.ingress.server;

import static io.actormesh.runtime.auth.AuthenticationResult.resolve;

import io.actormesh.runtime.auth.AccessRules;
import io.actormesh.runtime.auth.AuthenticatedCaller;
import io.actormesh.runtime.auth.AuthenticationResult;
import io.actormesh.runtime.auth.Authenticator;
import io.actormesh.runtime.auth.CredentialRejection;
import io.actormesh.runtime.auth.GuardedCall;
import io.actormesh.runtime.auth.RequestCredentials;
import io.actormesh.runtime.auth.RouteAccess;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.AuthenticationScheme;
import io.actormesh.runtime.ingress.observe.IngressObserver;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressRoute;
import io.actormesh.runtime.ingress.request.RequestCompletion;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.time.Timers;
import java.net.http.HttpHeaders;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates and authorizes requests. This is the only class that reads credentials from
 * requests. It is not created if both authentication and access control are disabled. Thread-safe.
 */
final class RequestAuthorizer {

  private static final ProblemDetails NOT_PUBLIC =
      ProblemDetails.of(
              FailureCode.FORBIDDEN,
              "The route is not public, and the ingress has no authentication method.")
          .withFix(
              "Configure actormesh.ingress.auth and check its environment variables, or add the route to a rule"
                  + " { allow = [anyone], routes = [...] } in actormesh.ingress.access.rules.");

  private final Authenticator authenticator;
  private final List<String> challenges;
  private final AccessRules rules;
  private final @Nullable ApplicationAuthenticator application;
  private final BrowserTokens browserTokens;
  private final IngressObserver observer;
  private final TokenVerifications verifications;
  private final RequestCompletion completion;

  RequestAuthorizer(
      Authenticator authenticator, TokenVerifications verifications, IngressContext context) {
    this.verifications = verifications;
    this.completion = context.completion;
    this.rules = context.accessRules();
    this.browserTokens = new BrowserTokens(context.settings().security());
    this.authenticator = authenticator;
    this.challenges =
        authenticator.challenges(
            context.wiring().declarations().schemes().stream()
                .map(AuthenticationScheme::challenge)
                .toList());
    var function = context.wiring().authenticator();
    this.application =
        function == null ? null : new ApplicationAuthenticator(function, Timers.system());
    this.observer = context.wiring().observer();
  }

  /**
   * Authenticates and authorizes a request, and stores the caller's identity in the exchange.
   *
   * @return null if the request is authorized immediately; otherwise a stage that completes when
   *     the request is authorized, or fails with an {@link InvalidRequestException}
   * @throws InvalidRequestException if the request is rejected immediately
   */
  @Nullable CompletionStage<?> authorize(RequestExchange exchange) {
    RouteAccess applicable = exchange.route.access(rules, exchange.request);
    if (applicable == null) {
      return null;
    }
    TokenVerifications.Ticket ticket = verifications.new Ticket(exchange, completion);
    AuthenticationResult result =
        application == null
            ? authenticate(exchange, ticket)
            : authenticate(exchange, application, ticket);
    if (result instanceof AuthenticationResult.Pending pending) {
      return pending
          .result()
          .thenAcceptAsync(
              resolved -> {
                handleResult(exchange, applicable, resolved);
                ticket.leave();
              },
              exchange.client().loop());
    }
    handleResult(exchange, applicable, result);
    ticket.leave();
    return null;
  }

  private AuthenticationResult authenticate(RequestExchange exchange, Executor executor) {
    AuthenticationResult byHeaders = authenticator.check(extractCredentials(exchange), executor);
    return exchange.route.isBrowserStream() && byHeaders.equals(AuthenticationResult.ANONYMOUS)
        ? browserTokens
            .find(exchange)
            .map(token -> authenticator.checkBrowserToken(token, executor))
            .orElse(byHeaders)
        : byHeaders;
  }

  private AuthenticationResult authenticate(
      RequestExchange exchange, ApplicationAuthenticator first, Executor executor) {
    return new AuthenticationResult.Pending(
        first
            .check(headersForApplication(exchange), exchange.head.requestId())
            .thenCompose(
                own -> {
                  if (own.equals(AuthenticationResult.ANONYMOUS)) {
                    return resolve(authenticate(exchange, executor));
                  }
                  if (own instanceof AuthenticationResult.Identified) {
                    exchange.identifiedByApplication = true;
                  }
                  return resolve(authenticator.rejectIfApiKeyIdentity(own));
                }));
  }

  /** Returns a number that changes when API keys or signing keys may have been revoked. */
  long revision() {
    return authenticator.revision();
  }

  boolean hasApplicationAuthenticator() {
    return application != null;
  }

  /**
   * Authorizes the request of an open stream again, with the current keys and access rules. A token
   * is verified on the calling thread, which must not be an event loop.
   *
   * @param route the stream's route in the current route table
   * @param callApplication whether to call the application's authenticator. If false, its earlier
   *     result stands
   * @return a stage with the reason to end the stream, or empty if the stream may continue
   */
  CompletionStage<Optional<ProblemDetails>> recheck(
      RequestExchange exchange, IngressRoute route, boolean callApplication) {
    RouteAccess applicable = route.access(rules, exchange.request);
    if (applicable == null) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    AuthenticatedCaller before = exchange.effectiveCaller();
    AuthenticationResult result;
    if (application != null && callApplication) {
      result = authenticate(exchange, application, Runnable::run);
    } else if (exchange.identifiedByApplication) {
      result = new AuthenticationResult.Identified(before);
    } else {
      result = authenticate(exchange, Runnable::run);
      if (result instanceof AuthenticationResult.Pending) {
        // The key has verified this token before, so the issuer has withdrawn it since.
        result = AuthenticationResult.rejected(CredentialRejection.UNKNOWN_SIGNER);
      }
    }
    return resolve(result).thenApply(now -> denial(exchange, applicable, before, now));
  }

  private Optional<ProblemDetails> denial(
      RequestExchange exchange,
      RouteAccess applicable,
      AuthenticatedCaller before,
      AuthenticationResult result) {
    if (result instanceof AuthenticationResult.Rejected rejected) {
      // An outage of the issuer or of the application's authenticator is not a revocation.
      return Optional.of(problem(rejected.reason())).filter(problem -> problem.status() < 500);
    }
    AuthenticatedCaller caller = callerOf(exchange, (AuthenticationResult.Identified) result);
    GuardedCall call = exchange.streamCall;
    if (!applicable.allows(caller) || (call != null && !rules.of(call).allows(caller))) {
      return Optional.of(
          problem(isMissing(caller) ? CredentialRejection.MISSING : CredentialRejection.FORBIDDEN));
    }
    // The service still acts on the identity and the authorities with which the stream started.
    boolean retained =
        !before.authenticated()
            || (caller.identity().equals(before.identity())
                && caller.roles().containsAll(before.roles())
                && caller.scopes().containsAll(before.scopes()));
    return retained
        ? Optional.empty()
        : Optional.of(
            ProblemDetails.of(
                FailureCode.BAD_CREDENTIALS,
                "The credentials no longer grant the same identity, roles and scopes."));
  }

  private static AuthenticatedCaller callerOf(
      RequestExchange exchange, AuthenticationResult.Identified known) {
    return known.caller().authenticated() ? known.caller() : exchange.anonymousCaller();
  }

  private boolean isMissing(AuthenticatedCaller caller) {
    return !caller.authenticated() && !challenges.isEmpty();
  }

  static ProblemDetails problem(CredentialRejection reason) {
    return ProblemDetails.of(failureCode(reason), reason.message());
  }

  private HttpHeaders headersForApplication(RequestExchange exchange) {
    Map<String, List<String>> headers = new HashMap<>();
    exchange
        .request
        .getHeaders()
        .forEach(
            header ->
                headers
                    .computeIfAbsent(header.lowercaseName(), name -> new ArrayList<>(1))
                    .add(header.value()));
    // HTTP/2 has no Host header, and may send each cookie separately.
    headers.computeIfAbsent(
        "host", name -> List.of(exchange.request.getUri().asScala().authority().toString()));
    headers.computeIfPresent(
        "cookie",
        (name, parts) ->
            browserTokens.mayBeForged(exchange) ? null : List.of(String.join("; ", parts)));
    if (!exchange.route.verifiesAuthorization()) {
      headers.remove("authorization");
    }
    if (exchange.route.isBrowserStream()) {
      browserTokens
          .find(exchange)
          .ifPresent(token -> headers.putIfAbsent("authorization", List.of("Bearer " + token)));
    }
    return HttpHeaders.of(headers, (name, value) -> true);
  }

  private void handleResult(
      RequestExchange exchange, RouteAccess applicable, AuthenticationResult result) {

    if (result instanceof AuthenticationResult.Identified known) {
      exchange.expiresAtMillis = known.expiresAtMillis();
      checkAccess(exchange, applicable, callerOf(exchange, known));
    } else if (result instanceof AuthenticationResult.Rejected rejected) {
      throw reject(exchange, rejected.reason());
    } else {
      throw new IllegalStateException("Authentication result is still pending");
    }
  }

  private void checkAccess(
      RequestExchange exchange, RouteAccess applicable, AuthenticatedCaller caller) {

    if (caller.authenticated()) {
      exchange.identity = caller.identity();
      exchange.caller = caller;
    }
    if (!applicable.allows(caller)) {
      boolean missing = isMissing(caller);
      boolean streaming = exchange.route.isBrowserStream();
      if (missing && streaming && browserTokens.hasCrossSiteCookie(exchange.request)) {
        throw reject(exchange, CredentialRejection.CROSS_SITE);
      }
      if (!missing
          && !caller.admitted()
          && applicable.allows(AuthenticatedCaller.ADMITTED_ANONYMOUS)) {
        observer.onRejected(CredentialRejection.FORBIDDEN.label());
        throw new InvalidRequestException(NOT_PUBLIC);
      }
      throw reject(exchange, missing ? CredentialRejection.MISSING : CredentialRejection.FORBIDDEN);
    }
    if (isMissing(caller)) {
      exchange.challenges = challenges;
    }
  }

  private InvalidRequestException reject(RequestExchange exchange, CredentialRejection reason) {
    observer.onRejected(reason.label());
    ProblemDetails problem = problem(reason);
    if (problem.status() == 401) {
      addChallenges(exchange, reason);
    }
    return new InvalidRequestException(problem);
  }

  private void addChallenges(RequestExchange exchange, CredentialRejection reason) {
    boolean invalidToken =
        reason != CredentialRejection.MISSING && reason != CredentialRejection.UNKNOWN_KEY;
    for (String challenge : challenges) {
      boolean bearer = challenge.startsWith("Bearer");
      String detail =
          bearer && invalidToken
              ? ", error=\"invalid_token\", error_description=\"" + reason.message() + "\""
              : "";
      exchange.addResponseHeader(RawHeader.create("WWW-Authenticate", challenge + detail));
    }
  }

  private static FailureCode failureCode(CredentialRejection reason) {
    return switch (reason) {
      case MISSING -> FailureCode.UNAUTHENTICATED;
      case EXPIRED -> FailureCode.EXPIRED_CREDENTIALS;
      case KEYS_UNAVAILABLE -> FailureCode.KEYS_UNAVAILABLE;
      case AUTHENTICATOR_FAILED -> FailureCode.AUTHENTICATOR_FAILED;
      case FORBIDDEN, CROSS_SITE -> FailureCode.FORBIDDEN;
      default -> FailureCode.BAD_CREDENTIALS;
    };
  }

  private RequestCredentials extractCredentials(RequestExchange exchange) {
    boolean verify = exchange.route.verifiesAuthorization();
    String apiKey = null;
    String authorization = null;
    boolean repeated = false;
    for (HttpHeader header : exchange.request.getHeaders()) {
      if (verify && header.lowercaseName().equals("authorization")) {
        repeated |= authorization != null;
        authorization = header.value();
      } else if (header.lowercaseName().equalsIgnoreCase(authenticator.apiKeyHeader())) {
        repeated |= apiKey != null;
        apiKey = header.value();
      }
    }
    return new RequestCredentials(apiKey, authorization, repeated);
  }
}
