package io.actormesh.manual;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNodeBuilder;
import org.apache.pekko.actor.typed.ActorRef;

/** The code of docs/how-to/error-responses.md. */
final class ErrorResponsesSnippets {
  sealed interface Command {}

  record Find(String id, ActorRef<String> replyTo) implements Command {}

  static final class NotFound extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  void declare(MeshNodeBuilder node) {
    var orders = ServiceContract.builder("orders", Command.class).errors(NotFound.class).build();
    node.expose(orders, http -> http.status(NotFound.class, 404).get("/orders/{id}", Find.class));
  }

  record ApiError(String message) {}

  void describe(MeshNodeBuilder node) {
    node.errorResponses(
        ApiError.class,
        failure -> failure.respond(failure.status(), new ApiError(failure.detail())));
  }
}
