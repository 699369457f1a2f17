package io.actormesh.runtime.node;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Scope;
import java.util.concurrent.Semaphore;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;

/**
 * A service with one operation for each kind of outcome, used to test the logging and tracing of
 * calls.
 */
final class OutcomeService {

  static final ServiceContract<Command> CONTRACT = ServiceContract.of("errand", Command.class);

  /**
   * A number of semaphore permits that is large enough for {@link Wait} requests never to block.
   */
  static final int OPEN = 1_000_000;

  sealed interface Command {}

  record Run(ActorRef<Done> replyTo) implements Command {}

  record Done(String by) {}

  /** A request that the service rejects with an application error. */
  record Refuse(ActorRef<StatusReply<Done>> replyTo) implements Command {}

  /** A request that never receives a reply. */
  record Ponder(ActorRef<Done> replyTo) implements Command {}

  record Note(String text) implements Command {}

  /** A request that causes the actor to throw an exception. */
  record Trip(ActorRef<Done> replyTo) implements Command {}

  /** A request that blocks the actor until it acquires a permit from the test's semaphore. */
  record Wait(ActorRef<Done> replyTo) implements Command {}

  /**
   * A request that causes the service to call the greeter service within an application-created
   * span, and then to reply.
   */
  record Delegate(ActorRef<Done> replyTo) implements Command {}

  private record Delegated(ActorRef<Done> replyTo, String by) implements Internal {}

  sealed interface Internal extends Command {}

  private final String name;
  private final Semaphore gate;
  private final ActorContext<Command> context;
  private final ServiceClient<Greeter.Command> greeter;
  private final OpenTelemetry telemetry;

  private OutcomeService(
      String name,
      Semaphore gate,
      ActorContext<Command> context,
      ServiceClients clients,
      OpenTelemetry telemetry) {
    this.name = name;
    this.gate = gate;
    this.context = context;
    this.greeter = clients.client(Greeter.CONTRACT);
    this.telemetry = telemetry;
  }

  static Behavior<Command> create(
      String name, Semaphore gate, ServiceClients clients, OpenTelemetry telemetry) {
    return Behaviors.setup(
        context -> new OutcomeService(name, gate, context, clients, telemetry).receive());
  }

  private Behavior<Command> receive() {
    return Behaviors.receive(Command.class)
        .onMessage(Run.class, run -> done(run.replyTo()))
        .onMessage(Refuse.class, this::refuse)
        .onMessage(Ponder.class, ponder -> Behaviors.same())
        .onMessage(Note.class, note -> Behaviors.same())
        .onMessage(Trip.class, this::trip)
        .onMessage(Wait.class, this::waitForGate)
        .onMessage(Delegate.class, this::delegate)
        .onMessage(Delegated.class, this::delegated)
        .build();
  }

  private Behavior<Command> done(ActorRef<Done> replyTo) {
    replyTo.tell(new Done(name));
    return Behaviors.same();
  }

  private Behavior<Command> refuse(Refuse message) {
    message.replyTo().tell(StatusReply.error("not today"));
    return Behaviors.same();
  }

  private Behavior<Command> trip(Trip message) {
    throw new IllegalStateException("Simulated failure in " + message.getClass().getSimpleName());
  }

  private Behavior<Command> waitForGate(Wait message) throws InterruptedException {
    gate.acquire();
    return done(message.replyTo());
  }

  private Behavior<Command> delegate(Delegate message) {
    Span span = telemetry.getTracer("application").spanBuilder("own work").startSpan();
    Scope current = span.makeCurrent();
    try {
      context.pipeToSelf(
          greeter
              .onBehalfOf(message.replyTo())
              .<Greeter.Greeting>ask(r -> new Greeter.Greet("Ann", r)),
          (greeting, failure) ->
              new Delegated(message.replyTo(), failure == null ? "greeter" : "nobody"));
    } finally {
      current.close();
      span.end();
    }
    return Behaviors.same();
  }

  private Behavior<Command> delegated(Delegated message) {
    message.replyTo().tell(new Done(message.by()));
    return Behaviors.same();
  }
}
