package io.actormesh.durable.upgrades;

import static io.actormesh.test.Stages.failure;
import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.TypeConversion;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.MeshCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.jspecify.annotations.Nullable;

/**
 * An entity that stores converted values, the origin of an event and a declared error. It persists
 * each declaration, and then replies with a declared error that contains the number of
 * declarations.
 */
final class ParcelCustoms
    extends EventSourcedBehavior<ParcelCustoms.Command, ParcelCustoms.Declared, Integer> {

  sealed interface Command {}

  record Declare(String id, ActorRef<StatusReply<Done>> replyTo) implements Command {}

  record Declared(
      Path form, OptionalInt grams, List<@Nullable String> items, @Nullable List<String> permits) {}

  /** The message of a stateless service that reports the trace of its call. */
  record Inspect(ActorRef<Trace> replyTo) {}

  record Trace(String id, String state) {}

  static final class Detained extends RuntimeException {
    final int declarations;

    Detained(int declarations) {
      super("The parcel is detained");
      this.declarations = declarations;
    }
  }

  static final String CONSUMER = "inspector";
  static final TraceContext TRACE = new TraceContext(11, 12, 13, (byte) 1, "post=se");

  /** An event with two converted values, an unpaired surrogate, a null element and a null list. */
  static final Declared EVENT =
      new Declared(Path.of("cn22"), OptionalInt.of(450), Arrays.asList("tea\ud83c", null), null);

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("customs", Command.class)
          .converting(TypeConversion.of(Path.class, String.class, Path::toString, Path::of))
          .errors(Detained.class)
          .operation(Declare.class, operation -> operation.deduplicated(Duration.ofDays(1)))
          .build();

  private static final ServiceContract<Inspect> INSPECTION =
      ServiceContract.of("inspection", Inspect.class);

  private ParcelCustoms(String id) {
    super(PersistenceId.of("customs", id));
  }

  /** Hosts the entity, and a consumer that reports each event with the trace of its delivery. */
  static void host(MeshNodeBuilder node, BiConsumer<Event<Declared>, Trace> inspector) {
    node.host(CONTRACT, Placement.keyed("id").storing(Declared.class), ParcelCustoms::new)
        .host(INSPECTION, () -> Behaviors.receiveMessage(ParcelCustoms::inspect))
        .consume(
            EventConsumer.fromBeginning(CONSUMER, CONTRACT, Declared.class),
            (event, clients) ->
                clients
                    .client(INSPECTION)
                    .<Trace>ask(Inspect::new)
                    .thenAccept(trace -> inspector.accept(event, trace)));
  }

  private static Behavior<Inspect> inspect(Inspect inspect) {
    CallContext call = MeshRequest.of(inspect.replyTo()).context().orElseThrow();
    TraceContext trace = requireNonNull(call.trace());
    inspect.replyTo().tell(new Trace(trace.traceId(), trace.state()));
    return Behaviors.same();
  }

  /**
   * Sends a declaration as the ingress does for a user, with a constant idempotency key and trace,
   * and returns its error.
   */
  static Detained declareAs(MeshCluster mesh, String identity) {
    long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
    String ingress = MeshCaller.ingress("n");
    CallContext request =
        new CallContext(
            "", "", ingress, Priority.NORMAL, deadline, 1, TRACE, identity, Baggage.EMPTY);
    MeshFailure rejection =
        failure(
            mesh.client(CONTRACT)
                .forRequest(MeshRequest.ofContext(request))
                .withIdempotencyKey("declaration")
                .<Done>askWithStatus(replyTo -> new Declare("gift", replyTo)));
    return (Detained) requireNonNull(rejection.getCause());
  }

  @Override
  public Integer emptyState() {
    return 0;
  }

  @Override
  public CommandHandler<Command, Declared, Integer> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Declare.class,
            declare ->
                Effect()
                    .persist(EVENT)
                    .thenReply(declare.replyTo(), count -> StatusReply.error(new Detained(count))))
        .build();
  }

  @Override
  public EventHandler<Integer, Declared> eventHandler() {
    return (count, event) -> count + 1;
  }
}
