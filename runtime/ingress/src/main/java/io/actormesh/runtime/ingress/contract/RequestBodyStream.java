package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.OpenStream;
import io.actormesh.runtime.ingress.request.RequestBody;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.route.Route;
import io.actormesh.runtime.telemetry.StreamEnd;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/** Adapts a request body to the streaming argument of an operation. */
final class RequestBodyStream {

  private final OpenStream stream;
  private final CompletableFuture<Object> bodyFailure = new CompletableFuture<>();

  RequestBodyStream(OpenStream stream) {
    this.stream = stream;
  }

  /**
   * Returns whether the ingress ends the body of a route if its client stalls during the call.
   * Streams in both directions form a conversation, which may be idle for any time.
   */
  static boolean isPaced(Route<?> route) {
    return !route.operation().streamsReply();
  }

  /** Returns the elements of an NDJSON body. */
  Source<Object, NotUsed> elements(
      RequestBody bodies, RequestMessages messages, RequestExchange exchange, Route<?> route) {
    UnaryOperator<Object> limit = messages.newStreamCheck(route);
    return bodies
        .elements(
            exchange,
            (json, number) -> {
              // A client can continue to send after the reply stream has ended.
              OpenStream.Abort abort = stream.abortReason();
              if (abort != null && abort.end().isUnauthorized()) {
                throw new InvalidRequestException(abort.problem());
              }
              Object element = messages.readElement(route, json, "Line " + number);
              stream.recordElementReceived(json.length);
              return limit.apply(element);
            },
            isPaced(route),
            bodyFailure)
        .via(stream.throttle());
  }

  /** Reads a form or a raw body up to the start of its file. */
  <C> CompletionStage<FormRequests.Upload<C>> file(
      FormRequests forms,
      RequestExchange exchange,
      Route<C> route,
      Map<String, List<String>> parameters) {
    return forms.start(exchange, route, parameters, stream, bodyFailure);
  }

  /**
   * Returns a stage that completes with the service's reply, or fails if the request stream fails
   * first. In that case the call is canceled, because its reply would be based on incomplete input.
   */
  CompletionStage<Object> replyOrBodyFailure(CompletionStage<Object> reply) {
    CompletableFuture<Object> result = new CompletableFuture<>();
    // The reply refers to the message, which an unread request stream must not retain.
    AtomicReference<@Nullable CompletionStage<Object>> pending = new AtomicReference<>(reply);
    stream.setAbortHandler(
        abort -> bodyFailure.completeExceptionally(new InvalidRequestException(abort.problem())));
    // Register this callback first. A failed request stream also fails the call, and the client
    // should receive the stream's error, which is more specific.
    var unusedFailure =
        bodyFailure.whenComplete(
            (ignored, failure) -> {
              if (failure != null) {
                // Abort the stream first, so that this problem is recorded as the reason before any
                // resulting failure is. Aborting also ends the reply stream.
                ProblemDetails problem = problem(failure).afterCall();
                stream.abort(outcome(problem), problem);
                if (result.completeExceptionally(new InvalidRequestException(problem))) {
                  cancel(pending.get());
                }
              }
            });
    var unusedReply =
        reply.whenComplete(
            (value, failure) -> {
              pending.set(null);
              if (failure != null) {
                result.completeExceptionally(failure);
              } else {
                result.complete(value);
              }
            });
    return result;
  }

  private static void cancel(@Nullable CompletionStage<Object> reply) {
    if (reply instanceof CompletableFuture<Object> future) {
      future.cancel(false);
    }
  }

  private static StreamEnd outcome(ProblemDetails problem) {
    return problem.status() == 499 ? StreamEnd.CANCELLED : StreamEnd.INVALID;
  }

  /**
   * Returns the problem of a failed request stream, which always fails with an {@link
   * InvalidRequestException}.
   */
  private static ProblemDetails problem(Throwable failure) {
    return ((InvalidRequestException) failure).problem();
  }
}
