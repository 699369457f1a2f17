package io.actormesh.runtime.ingress.application;

import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.ingress.connection.RequestClient;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.tracing.MeshSpan;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Rejection;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;
import scala.concurrent.ExecutionContextExecutor;
import scala.runtime.BoxedUnit;

/**
 * One request on its way through the application's routes. The first of the route's response, a
 * failure and the timeout determines the response. Thread-safe.
 */
final class RouteExecution {

  private final RouteEnvironment environment;
  private final ApplicationExchange request;
  private final RouteTimeout timeout;
  private final ExecutionContextExecutor executor;
  private final CompletableFuture<HttpResponse> response = new CompletableFuture<>();

  /** The streamed request body, or null if the body arrived together with the headers. */
  private final @Nullable Upload upload;

  private final MeshRequest origin;
  private @Nullable HttpRequest http;

  RouteExecution(
      RouteEnvironment environment, ApplicationExchange request, @Nullable Duration deadline) {
    this.environment = environment;
    this.request = request;
    this.timeout = new RouteTimeout(environment, request.startedNanos(), deadline, this::onTimeout);
    this.origin = MeshRequest.from(() -> request.scope(timeout.deadlineNanos()));
    this.executor =
        ExecutionContext.fromExecutor(
            this::execute,
            failure -> {
              fail(failure);
              return BoxedUnit.UNIT;
            });
    this.upload =
        request.exchange.request.entity().isStrict()
            ? null
            : new Upload(environment, request, timeout::restart, this::fail);
  }

  ApplicationExchange request() {
    return request;
  }

  CompletionStage<HttpResponse> response() {
    return response;
  }

  /** Returns the executor that runs tasks with the call context and the span of this request. */
  ExecutionContextExecutor executor() {
    return executor;
  }

  /** Replaces the server's request timeout with one that the route can change. */
  void startTimeout() {
    request.exchange.request.getAttribute(RequestClient.KEY).orElseThrow().disableTimeout();
    timeout.schedule();
  }

  /**
   * Marks the code as started. Returns false if the request timed out while it waited for a thread.
   */
  boolean tryStart() {
    if (!environment.plain()) {
      // An invalid request is rejected before the routes start.
      var unused = http();
    }
    return request.tryStart();
  }

  /** Returns the request as a value, to which clients can be bound. */
  MeshRequest origin() {
    return origin;
  }

  /** Returns the request in Pekko's model. Parsing its headers costs more than a short handler. */
  synchronized HttpRequest http() {
    if (http == null) {
      HttpRequest converted = RouteRequests.convert(request, upload, environment);
      if (request.exchange.head.webSocket()) {
        converted = UnsupportedWebSocket.addTo(converted, this::fail);
      }
      http =
          TimeoutDirectiveAccess.addTo(converted, timeout)
              .addAttribute(ApplicationExchange.REQUEST, origin);
    }
    return http;
  }

  private void execute(Runnable task) {
    environment
        .dispatcher()
        .execute(() -> request.scope(timeout.deadlineNanos()).run(() -> runInSpan(task)));
  }

  private void runInSpan(Runnable task) {
    MeshSpan span = request.span();
    try {
      if (span == null) {
        task.run();
      } else {
        var unused =
            span.runInScope(
                () -> {
                  task.run();
                  return task;
                });
      }
    } catch (Exception | AssertionError | LinkageError | StackOverflowError failure) {
      // Pekko's directives do not catch all of these, and the dispatcher would exit the JVM.
      fail(failure);
    }
  }

  /**
   * Fails the request if it was rejected for a reason that the ingress reports itself, such as an
   * oversized body or an unsupported method. Pekko handles all other rejections.
   */
  void onRejected(List<Rejection> rejections, @Nullable InvalidRequestException methodNotAllowed) {
    Throwable failure =
        rejections.isEmpty() ? methodNotAllowed : RouteFailures.ingressFailure(rejections);
    if (failure != null) {
      fail(failure);
    }
  }

  /** Sends the route's response, unless the request has already failed. */
  void respond(HttpResponse routeResponse) {
    if (request.tryComplete()) {
      timeout.liftDeadline();
      prepareAndSend(routeResponse);
    } else {
      environment.responses().discard(routeResponse);
    }
  }

  private void prepareAndSend(HttpResponse routeResponse) {
    HttpResponse prepared;
    try {
      prepared = environment.responses().prepare(request, routeResponse);
    } catch (RuntimeException failure) {
      environment.responses().discard(routeResponse);
      sendProblem(failure);
      return;
    }
    // A streamed response may be computed from the request body, so it cannot wait for that body.
    send(request.finish(prepared), prepared.entity().isStrict());
  }

  /** Sends the problem document of a failure, unless the request already has a response. */
  void fail(Throwable failure) {
    if (request.tryComplete()) {
      sendProblem(failure);
    } else {
      RouteFailures.logLate(request.exchange, failure);
    }
  }

  private void sendProblem(Throwable failure) {
    abortUpload();
    send(environment.failures().respond(request, failure), true);
  }

  private void onTimeout() {
    abortUpload();
    if (!request.tryComplete()) {
      return;
    }
    request.timedOut = true;
    HttpResponse custom;
    try {
      custom = timeout.customResponse();
    } catch (RuntimeException failure) {
      sendProblem(failure);
      return;
    }
    if (custom == null) {
      sendProblem(new InvalidRequestException(timeout.problem()));
    } else {
      prepareAndSend(custom);
    }
  }

  private void abortUpload() {
    if (upload != null) {
      upload.abort();
    }
  }

  /**
   * Passes the response to the server.
   *
   * @param afterBody whether to wait for the end of the request body, because many clients read the
   *     response only after they have sent the entire request
   */
  private void send(HttpResponse finished, boolean afterBody) {
    // A gRPC client reads the response while it sends, and may never end its request.
    if (upload != null && afterBody && !request.exchange.isGrpc()) {
      var unused = upload.finish().whenComplete((end, failure) -> sendNow(finished));
    } else {
      sendNow(finished);
    }
  }

  private void sendNow(HttpResponse finished) {
    timeout.cancel();
    if (!request.isDownloading()) {
      request.end();
    }
    response.complete(finished);
  }
}
