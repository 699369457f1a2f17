package io.actormesh.testkit;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import java.util.Map;
import java.util.Queue;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;

/** A service that reports which cluster served a call and with which context. */
final class Depot {

  static final ServiceContract<Command> CONTRACT = contract("depot");

  sealed interface Command {}

  record Locate(String text, ActorRef<Located> replyTo) implements Command {}

  record Located(
      String cluster,
      String text,
      String caller,
      Priority priority,
      int attempt,
      String identity,
      String traceId,
      Map<String, String> baggage,
      long remainingMillis) {}

  record Reject(ActorRef<StatusReply<Located>> replyTo) implements Command {}

  record Crash(ActorRef<Located> replyTo) implements Command {}

  /** An operation that never replies. */
  record Hang(ActorRef<Located> replyTo) implements Command {}

  record Note(String text) implements Command {}

  record Subscribe(ActorRef<String> subscriber) implements Command {}

  private Depot() {}

  static ServiceContract<Command> contract(String name) {
    return ServiceContract.builder(name, Command.class)
        .operation(Subscribe.class, OperationBuilder::oneWay)
        .build();
  }

  /** Creates a behavior that adds each command other than {@link Locate} to {@code received}. */
  static Behavior<Command> create(String cluster, Queue<Command> received) {
    return Behaviors.receiveMessage(
        command -> {
          if (command instanceof Locate locate) {
            locate.replyTo().tell(located(cluster, locate));
            return Behaviors.same();
          }
          received.add(command);
          if (command instanceof Reject reject) {
            reject.replyTo().tell(StatusReply.error("out of stock"));
          } else if (command instanceof Crash) {
            throw new IllegalStateException("crashed on request");
          }
          return Behaviors.same();
        });
  }

  private static Located located(String cluster, Locate locate) {
    CallContext call = MeshRequest.of(locate.replyTo()).context().orElseThrow();
    TraceContext trace = call.trace();
    return new Located(
        cluster,
        locate.text(),
        call.caller(),
        call.priority(),
        call.attempt(),
        String.valueOf(call.identity()),
        trace == null ? "" : trace.traceId(),
        call.baggage().toMap(),
        (call.deadlineNanos() - System.nanoTime()) / 1_000_000);
  }
}
