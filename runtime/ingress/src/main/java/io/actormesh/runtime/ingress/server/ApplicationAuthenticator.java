package io.actormesh.runtime.ingress.server;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.auth.AuthenticatedCaller;
import io.actormesh.runtime.auth.AuthenticationResult;
import io.actormesh.runtime.auth.CredentialRejection;
import io.actormesh.runtime.call.Identity;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.ingress.HttpCaller;
import io.actormesh.runtime.link.InlineLane;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.LogThrottle;
import io.actormesh.runtime.time.Threads;
import io.actormesh.runtime.time.Timers;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.function.Function;

/**
 * Runs the application's authenticator on its own threads and with a timeout. If its calls are
 * short, an {@link InlineLane} runs them on the event loop instead. Thread-safe.
 */
final class ApplicationAuthenticator {
  private static final NonBlockingLogger LOG = NonBlockingLogger.of(ApplicationAuthenticator.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Function<HttpHeaders, CompletionStage<Optional<HttpCaller>>> function;
  private final Timers timers;
  private final LogThrottle failureLog;

  /** The threads, which end when they are idle. Only requests that are in flight wait for one. */
  private final Executor threads =
      Executors.newCachedThreadPool(Threads.daemonFactory("actormesh-authenticator"));

  private final InlineLane lane = new InlineLane();
  private final Bulkheads pool = new Bulkheads(task -> lane.execute(task, threads));

  ApplicationAuthenticator(
      Function<HttpHeaders, CompletionStage<Optional<HttpCaller>>> function, Timers timers) {
    this.function = function;
    this.timers = timers;
    this.failureLog = new LogThrottle(Duration.ofSeconds(1), timers.nowNanos());
  }

  /** Authenticates a request. The stage never fails. */
  CompletionStage<AuthenticationResult> check(HttpHeaders headers, String requestId) {
    CompletableFuture<CompletionStage<Optional<HttpCaller>>> returned = new CompletableFuture<>();
    FutureTask<Boolean> task =
        new FutureTask<>(
            () -> {
              try {
                return returned.complete(
                    requireNonNull(function.apply(headers), "The authenticator returned null"));
              } catch (Throwable failure) {
                return returned.completeExceptionally(failure);
              }
            });
    Set<String> shape = shapeOf(headers);
    pool.execute(shape, task);
    return timers
        .orTimeout(
            returned.thenCompose(stage -> stage).thenApply(ApplicationAuthenticator::toResult),
            TIMEOUT)
        .exceptionally(
            failure -> {
              if (!returned.isDone()) {
                task.cancel(true);
                pool.remove(shape, task);
              }
              return reject(StageFailures.unwrap(failure), requestId);
            });
  }

  /**
   * Returns the kinds of credentials that a request may have: the names of its headers and cookies,
   * and the form of its token. Requests of the same shape are likely to wait for the same store.
   */
  private static Set<String> shapeOf(HttpHeaders headers) {
    Set<String> shape = new HashSet<>(headers.map().keySet());
    for (String cookie : headers.firstValue("cookie").orElse("").split(";", -1)) {
      shape.add("cookie " + cookie.split("=", 2)[0].strip());
    }
    String token = headers.firstValue("authorization").orElse("");
    long dots = token.chars().filter(c -> c == '.').count();
    shape.add("token " + token.substring(0, token.indexOf(' ') + 1) + (dots == 2));
    return shape;
  }

  private static AuthenticationResult toResult(Optional<HttpCaller> found) {
    if (found.isEmpty()) {
      return AuthenticationResult.ANONYMOUS;
    }
    var caller =
        new AuthenticatedCaller(
            Identity.require(found.get().identity()), found.get().roles(), found.get().scopes());
    // This checks the size of the roles.
    var unused = caller.authorities();
    return new AuthenticationResult.Identified(caller);
  }

  private AuthenticationResult reject(Throwable cause, String requestId) {
    if (cause instanceof SecurityException) {
      return AuthenticationResult.rejected(CredentialRejection.APPLICATION);
    }
    if (failureLog.isDue(timers.nowNanos())) {
      LOG.warn(
          "The authenticator failed for request {} (expected: a result or a SecurityException within {} s)",
          requestId,
          TIMEOUT.toSeconds(),
          cause);
    }
    return AuthenticationResult.rejected(CredentialRejection.AUTHENTICATOR_FAILED);
  }
}
