package io.actormesh.client;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.TypeConversion;
import io.actormesh.runtime.failure.StageFailures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Sends requests to the routes of a workflow. The workflow's contract needs the runtime, so each
 * route has a small contract here, which supplies the codecs of its body and reply. Thread-safe.
 */
final class WorkflowCalls {

  /** A request's body, which each contract converts to the type that its route expects. */
  record Body(Object value) {}

  /** The workflow's state, which each contract converts to the application's type. */
  record State(Object value) {}

  record Empty() {}

  record Count(long count) {}

  record InstanceCall(Body body, ActorRef<HttpWorkflowStatus<State>> replyTo) {}

  record SignalCall(Body body, ActorRef<Done> replyTo) {}

  record LaneCall(Body body, ActorRef<HttpLane.Status> replyTo) {}

  record PageCall(Body body, ActorRef<HttpWorkflowClient.FailedPage> replyTo) {}

  record CountCall(Body body, ActorRef<Count> replyTo) {}

  /**
   * A route.
   *
   * @param call the record that has the type of the reply
   * @param outcomes the replies that the route expresses by a status
   */
  record Route(
      String operation, String method, Class<?> call, Class<?> body, Map<Integer, ?> outcomes) {}

  static final Empty EMPTY = new Empty();

  final Transport transport;
  final String workflow;
  final Duration deadline;
  final Map<String, String> headers;
  private final Function<Route, Replies> replies;

  private WorkflowCalls(
      Transport transport,
      String workflow,
      Duration deadline,
      Map<String, String> headers,
      Function<Route, Replies> replies) {
    this.transport = transport;
    this.workflow = workflow;
    this.deadline = deadline;
    this.headers = headers;
    this.replies = replies;
  }

  static WorkflowCalls of(
      Transport transport,
      Map<String, String> headers,
      String workflow,
      Class<?> stateType,
      List<TypeConversion> conversions) {
    // The codecs of the transport would retain the contracts of every client that was ever created.
    JsonMessages json = new JsonMessages();
    Map<Route, Replies> byRoute = new ConcurrentHashMap<>();
    List<TypeConversion> shared = new ArrayList<>(conversions);
    shared.add(conversion(State.class, stateType, State::value, State::new));
    Function<Route, Replies> create =
        route ->
            new Replies(
                workflow,
                operationOf(workflow, route, route.call(), shared),
                json,
                route.outcomes());
    return new WorkflowCalls(
        transport,
        workflow,
        RequestArguments.DEFAULT_DEADLINE,
        headers,
        route -> byRoute.computeIfAbsent(route, create));
  }

  private static <C> Operation<C> operationOf(
      String workflow, Route route, Class<C> call, List<TypeConversion> conversions) {
    return ServiceContract.builder(workflow, call)
        .converting(conversions.toArray(TypeConversion[]::new))
        .converting(conversion(Body.class, route.body(), Body::value, Body::new))
        .operation(call, operation -> operation.named(route.operation()).idempotent())
        .build()
        .operations()
        .get(0);
  }

  private static <T, F> TypeConversion conversion(
      Class<T> holder, Class<F> form, Function<T, Object> unwrap, Function<Object, T> wrap) {
    return TypeConversion.of(holder, form, value -> form.cast(unwrap.apply(value)), wrap::apply);
  }

  WorkflowCalls with(Duration newDeadline, Map<String, String> newHeaders) {
    return new WorkflowCalls(transport, workflow, newDeadline, newHeaders, replies);
  }

  /** Sends a request to a path below the workflow's name. Canceling the future aborts it. */
  <R> CompletableFuture<R> send(
      Route route, String path, Object value, Function<Object, R> convert) {
    Replies reader = replies.apply(route);
    Operation<?> operation = reader.operation();
    CompositeShape message = operation.message();
    byte[] body;
    try {
      body =
          Set.of("PUT", "POST").contains(route.method())
              ? reader
                  .json()
                  .writeBody(
                      message.components().get(0).shape(),
                      requireNonNull(message.toForm(0, new Body(value))))
              : new byte[0];
    } catch (CodecException e) {
      return CompletableFuture.failedFuture(reader.notSerializable(e));
    }
    var request =
        new HttpCall.Request(
            route.method(),
            "/" + workflow + "/" + path,
            RequestHeaders.forCall(headers, operation, null),
            body,
            deadline,
            false);
    CompletableFuture<Object> call = new HttpCall(transport, request, reader).start();
    // Unlike thenApply, this passes on a failure without wrapping it.
    CompletableFuture<R> result = new CompletableFuture<>();
    var unusedReply =
        call.thenApply(convert)
            .whenComplete(
                (reply, failure) -> {
                  if (failure == null) {
                    result.complete(reply);
                  } else {
                    result.completeExceptionally(StageFailures.unwrap(failure));
                  }
                });
    var unused = result.whenComplete((reply, failure) -> call.cancel(false));
    return result;
  }
}
