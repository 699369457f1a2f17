package io.actormesh.testkit;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.MeshSharding;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.CapturedLogs;
import io.actormesh.testkit.Counter.Add;
import io.actormesh.testkit.Counter.Command;
import io.actormesh.testkit.Counter.Count;
import io.actormesh.testkit.Counter.Increment;
import io.actormesh.testkit.Counter.Subtract;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.Scheduler;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Routers;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests clients as actor references. Node 1 hosts the services, and node 0 calls them. */
@MeshTest(nodes = 2, config = "actormesh.keyed.partitions = 4")
class ClientRefTest {

  sealed interface Front {}

  /** Passes its reply reference to the counter with the given key. */
  record Delegate(String key, ActorRef<Count> replyTo) implements Front {}

  /** Passes its reply reference to an {@link Inspect} call. */
  record Relay(ActorRef<String> replyTo) implements Front {}

  /** Replies with the priority and the headers of the call. */
  record Inspect(ActorRef<String> replyTo) implements Front {}

  /** Asks a reference that was created on another node. */
  record Use(ActorRef<Command> counter, ActorRef<String> replyTo) implements Front {}

  private static final ServiceContract<Front> FRONT =
      ServiceContract.builder("front", Front.class)
          .excludeFromReferences(Counter.Follow.class)
          .build();
  private static final ServiceContract<Command> CONTRACT = Counter.CONTRACT;
  private static final EntityTypeKey<Command> TYPE_KEY = EntityTypeKey.create(Command.class, "c");

  /** For each entity, a task that passivates its latest actor. */
  private static final Map<String, Runnable> PASSIVATIONS = new ConcurrentHashMap<>();

  private final Duration timeout = Duration.ofSeconds(60);
  private final MeshCluster mesh;
  private final ActorSystem<?> system;
  private final Scheduler scheduler;
  private final ServiceClient<Command> client;

  ClientRefTest(MeshCluster mesh) {
    this.mesh = mesh;
    this.system = mesh.node(0).system();
    this.scheduler = system.scheduler();
    this.client = mesh.node(0).asService().client(CONTRACT);
  }

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    if (index == 1) {
      Function<EntityContext<Command>, Behavior<Command>> factory = ClientRefTest::sharded;
      node.host(CONTRACT, Placement.keyed(), id -> MeshSharding.entity(TYPE_KEY, id, factory));
      node.hostWith(FRONT, clients -> front(clients.client(CONTRACT), clients.client(FRONT)));
    }
  }

  private static Behavior<Command> sharded(EntityContext<Command> entity) {
    return Behaviors.setup(
        context -> {
          ActorRef<Command> self = context.getSelf();
          PASSIVATIONS.put(
              entity.getEntityId(),
              () -> entity.getShard().tell(new ClusterSharding.Passivate<>(self)));
          return Counter.create(entity.getEntityId());
        });
  }

  private static Behavior<Front> front(
      ServiceClient<Command> counters, ServiceClient<Front> front) {
    return Behaviors.receive(
        (context, message) -> {
          if (message instanceof Delegate delegate) {
            counters
                .onBehalfOf(delegate.replyTo())
                .forKey(delegate.key())
                .ref()
                .tell(new Increment(delegate.replyTo()));
          } else if (message instanceof Relay relay) {
            front.onBehalfOf(relay.replyTo()).ref().tell(new Inspect(relay.replyTo()));
          } else if (message instanceof Inspect inspect) {
            var call = MeshRequest.of(inspect.replyTo()).context().orElseThrow();
            inspect.replyTo().tell(call.priority() + " " + call.baggage());
          } else if (message instanceof Use use) {
            var unused =
                AskPattern.ask(
                        use.counter(),
                        Increment::new,
                        Duration.ofSeconds(60),
                        context.getSystem().scheduler())
                    .whenComplete((count, failure) -> use.replyTo().tell(count + " " + failure));
          }
          return Behaviors.same();
        });
  }

  @BeforeEach
  void awaitService() {
    mesh.awaitVisible("counter", 1);
  }

  private static <R> R get(CompletionStage<R> call) throws Exception {
    return call.toCompletableFuture().get(25, SECONDS);
  }

  private <T> ActorRef<T> spawn(Behavior<T> behavior) {
    return system.systemActorOf(behavior, "test-" + UUID.randomUUID(), Props.empty());
  }

  private <T> ActorRef<T> collecting(BlockingQueue<Object> received) {
    return spawn(
        Behaviors.<T>receiveMessage(
            message -> {
              received.add(message);
              return Behaviors.same();
            }));
  }

  private String metrics() throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + mesh.node(0).adminPort() + "/metrics");
    try (InputStream in = uri.toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void supportsTellAndAskInOrder() throws Exception {
    ActorRef<Command> counter = client.asService().forKey("visits").ref();
    counter.tell(new Add(2));
    CompletionStage<Count> count = AskPattern.ask(counter, Increment::new, timeout, scheduler);
    assertThat(get(count).value()).isEqualTo(3);
  }

  @Test
  void rejectionArrivesAsErrorReply() throws Exception {
    ActorRef<Command> ref = client.forKey("status").ref();
    Count count = get(AskPattern.askWithStatus(ref, r -> new Subtract(0, r), timeout, scheduler));
    StatusReply<Count> rejected =
        get(AskPattern.ask(ref, r -> new Subtract(1, r), timeout, scheduler));

    assertThat(count.id()).isEqualTo("status");
    assertThat(rejected).isEqualTo(StatusReply.error("the count is too low"));
  }

  @Test
  void meshFailureFailsAskImmediately() {
    assertThatThrownBy(() -> get(AskPattern.ask(client.ref(), Increment::new, timeout, scheduler)))
        .hasCauseInstanceOf(MeshFailure.class)
        .hasMessageContaining("key is missing");
  }

  @Test
  void supportsContextAskAndMessageAdapters() throws Exception {
    BlockingQueue<Object> received = new LinkedBlockingQueue<>();
    ActorRef<Command> ref = client.forKey("actor").ref();
    var unused =
        spawn(
            Behaviors.<String>setup(
                context -> {
                  context.ask(Count.class, ref, timeout, Increment::new, (c, e) -> "ask " + c.id());
                  ref.tell(new Increment(context.messageAdapter(Count.class, Count::id)));
                  return Behaviors.receiveMessage(
                      text -> received.add(text) ? Behaviors.same() : Behaviors.stopped());
                }));

    await().untilAsserted(() -> assertThat(received).containsOnly("ask actor", "actor"));
  }

  @Test
  void canBeRouteeOfGroupRouter() throws Exception {
    ServiceKey<Command> key = ServiceKey.create(Command.class, "counters");
    system.receptionist().tell(Receptionist.register(key, client.forKey("routee").ref()));
    ActorRef<Command> router = spawn(Routers.group(key));

    await()
        .ignoreExceptions()
        .until(
            () ->
                get(AskPattern.ask(router, Increment::new, Duration.ofSeconds(1), scheduler))
                    .id()
                    .equals("routee"));
  }

  @Test
  void actorReceivesFailureOnlyAsStatusReplyAndOtherFailuresAreReported() throws Exception {
    BlockingQueue<Object> received = new LinkedBlockingQueue<>();
    CapturedLogs log = CapturedLogs.of("io.actormesh.runtime.client.RefCalls").start();
    try (log) {
      ActorRef<Object> actor = collecting(received);

      client.ref().tell(new Increment(actor.narrow()));
      client.ref().tell(new Add(1));
      client.ref().<Object>unsafeUpcast().tell("not an operation");
      client.ref().tell(new Subtract(1, actor.narrow()));
    }

    assertThat(received.poll(25, SECONDS))
        .isInstanceOfSatisfying(
            StatusReply.class,
            reply -> assertThat(reply.getError()).isInstanceOf(MeshFailure.class));
    assertThat(log.messages()).hasSizeBetween(1, 2);
    assertThat(log.messages().get(0)).contains("counter", "key is missing");
    await()
        .untilAsserted(
            () ->
                assertThat(metrics().lines())
                    .anyMatch(
                        line ->
                            line.contains("operation=\"none\"")
                                && line.contains("UNKNOWN-OPERATION")));
  }

  @Test
  void handlerCanDelegateItsCallWithItsContext() throws Exception {
    ServiceClient<Front> front = mesh.node(0).asService().client(FRONT).withDeadline(timeout);

    assertThat(get(front.<Count>ask(r -> new Delegate("delegated", r))).id())
        .isEqualTo("delegated");
    assertThat(get(front.withPriority(Priority.CRITICAL).withHeader("x-a", "b").ask(Relay::new)))
        .isEqualTo("CRITICAL {x-a=b}");
    assertThatThrownBy(() -> get(front.<Count>ask(r -> new Delegate("", r))))
        .hasMessageContainingAll("MESH-BAD-REQUEST", "key is missing");
  }

  @Test
  void referencesWithSameDefaultsAreEqualAndResolveByPath() throws Exception {
    assertThat(client.forKey("a").ref())
        .isEqualTo(client.forKey("a").ref())
        .hasSameHashCodeAs(client.forKey("a").ref())
        .isNotEqualTo(client.forKey("b").ref())
        .isNotEqualTo(client.forKey("a").withDeadline(timeout).ref());

    ActorRef<Front> ref =
        mesh.node(0)
            .asService()
            .client(FRONT)
            .withPriority(Priority.CRITICAL)
            .withHeader("x-a", "b&c=/#ü")
            .detached(timeout)
            .inSession("")
            .ref();
    ActorRefResolver resolver = ActorRefResolver.get(system);
    ActorRef<Front> resolved = resolver.resolveActorRef(resolver.toSerializationFormat(ref));
    assertThat(resolved).isEqualTo(ref);
    assertThat(get(AskPattern.ask(resolved, Inspect::new, timeout, scheduler)))
        .isEqualTo("CRITICAL {x-a=b&c=/#ü}");
  }

  @Test
  void worksOnAnotherNode() throws Exception {
    ServiceClient<Front> front = mesh.node(0).asService().client(FRONT);

    assertThat(get(front.<String>ask(r -> new Use(client.forKey("a/b ü#").ref(), r))))
        .contains("id=a/b ü#, value=1");
    assertThat(get(front.<String>ask(r -> new Use(client.ref(), r))))
        .contains("ThrowableNotSerializableException", "key is missing");
  }

  @Test
  void watcherIsNotNotifiedWhenEntityStopsItself() throws Exception {
    ActorRef<Command> ref = client.forKey("stopping").ref();
    CompletableFuture<String> terminated = new CompletableFuture<>();
    var unused =
        spawn(
            Behaviors.<String>setup(
                context -> {
                  context.watchWith(ref, "terminated");
                  return Behaviors.receiveMessage(
                      text -> terminated.complete(text) ? Behaviors.stopped() : Behaviors.same());
                }));

    CompletionStage<Count> last = AskPattern.ask(ref, Counter.Stop::new, timeout, scheduler);
    ref.tell(new Add(4));
    Count next = get(AskPattern.ask(ref, Increment::new, timeout, scheduler));

    assertThat(next.incarnation()).isNotEqualTo(get(last).incarnation());
    assertThat(next.value()).isEqualTo(5);
    assertThat(terminated).isNotDone();
  }

  @Test
  void shardingCallersReachEntities() throws Exception {
    EntityRef<Command> entity =
        MeshSharding.entityRefFor(client.asService(), TYPE_KEY, "station-1");
    ActorRef<ShardingEnvelope<Command>> region = MeshSharding.shardRegion(client.asService());

    entity.tell(new Add(1));
    region.tell(new ShardingEnvelope<>("station-1", new Add(1)));
    Count viaRegion =
        get(
            AskPattern.ask(
                region,
                r -> new ShardingEnvelope<>("station-1", new Increment(r)),
                timeout,
                scheduler));

    assertThat(viaRegion.value()).isEqualTo(3);
    assertThat(get(entity.ask(Increment::new, timeout)).value()).isEqualTo(4);
    assertThat(get(entity.<Count>askWithStatus(r -> new Subtract(4, r), timeout)).value()).isZero();
    assertThat(entity.getEntityId()).isEqualTo("station-1");
  }

  @Test
  void passivateCommandStopsEntityWithoutLosingCalls() throws Exception {
    ServiceClient<Command> entity = client.forKey("passivating");
    Count first = get(entity.ask(Increment::new));

    List<CompletionStage<Count>> calls = new ArrayList<>();
    Runnable passivate = requireNonNull(PASSIVATIONS.get("passivating"));
    for (int i = 0; i < 20; i++) {
      calls.add(entity.ask(Increment::new));
      passivate.run();
    }

    for (CompletionStage<Count> call : calls) {
      assertThat(get(call).id()).isEqualTo("passivating");
    }
    assertThat(get(entity.ask(Increment::new)).incarnation()).isNotEqualTo(first.incarnation());
  }

  @Test
  void askAndTellRejectForeignReplyReference() {
    ActorRef<Object> subscriber = collecting(new LinkedBlockingQueue<>());
    String fix = "operation(Increment.class, OperationBuilder::oneWay)";

    assertThatThrownBy(() -> get(client.ask(r -> new Increment(subscriber.narrow()))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(fix);
    assertThatThrownBy(() -> get(client.askWithStatus(r -> new Subtract(1, subscriber.narrow()))))
        .hasMessageContaining("operation(Subtract.class, OperationBuilder::oneWay)");
    assertThatThrownBy(() -> get(client.tell(new Increment(subscriber.narrow()))))
        .hasMessageContaining(fix);
  }
}
