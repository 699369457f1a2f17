package io.actormesh.runtime.ingress.server;

import static java.util.Objects.requireNonNull;

import io.actormesh.membership.logging.NonBlockingLogger;
import io.actormesh.runtime.call.Identity;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.ingress.HttpCaller;
import io.actormesh.runtime.ingress.auth.AuthenticatedCaller;
import io.actormesh.runtime.ingress.auth.AuthenticationResult;
import io.actormesh.runtime.ingress.auth.CredentialRejection;
import io.actormesh.runtime.time.LogThrottle;
import io.actormesh.runtime.time.Timers;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Runs the application's authenticator on its own threads and with a timeout, so that it cannot
 * stall an event loop. Thread-safe.
 */
final class ApplicationAuthenticator {
  private static final NonBlockingLogger LOG = NonBlockingLogger.of(ApplicationAuthenticator.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int THREADS = 32;

  private final Function<HttpHeaders, CompletionStage<Optional<HttpCaller>>> function;
  private final Timers timers;
  private final LogThrottle failureLog;

  /**
   * The pool. Its queue holds only requests that are in flight, and its threads end when they are
   * idle.
   */
  private final ThreadPoolExecutor pool =
      new ThreadPoolExecutor(
          THREADS,
          THREADS,
          10,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          task -> {
            Thread thread = new Thread(task, "actormesh-authenticator");
            thread.setDaemon(true);
            return thread;
          });

  ApplicationAuthenticator(
      Function<HttpHeaders, CompletionStage<Optional<HttpCaller>>> function, Timers timers) {
    this.function = function;
    this.timers = timers;
    this.failureLog = new LogThrottle(Duration.ofSeconds(1), timers.nowNanos());
    pool.allowCoreThreadTimeOut(true);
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
    pool.execute(task);
    return timers
        .orTimeout(
            returned.thenCompose(stage -> stage).thenApply(ApplicationAuthenticator::toResult),
            TIMEOUT)
        .exceptionally(
            failure -> {
              if (!returned.isDone()) {
                task.cancel(true);
                pool.remove(task);
              }
              return reject(StageFailures.unwrap(failure), requestId);
            });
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
