package io.actormesh.testkit;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.Draining;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.Counter.Count;
import io.actormesh.testkit.Counter.Increment;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a keyed service whose messages contain no key. Node 0 only calls the services. */
@MeshTest(
    nodes = 3,
    config =
        """
        actormesh.keyed.partitions = 8
        actormesh.services.default.deadline = 20 s
        actormesh.services.counter {
          throttle.limits = [
            { name = hot, when { entity-key = [hot-1, hot-2] }, key = entity-key, rate = 1 }
          ]
        }
        actormesh.services.mirrored {
          idempotent = true
          mirror = [{ to = "zone:other" }]
        }
        """)
@Tag("full")
class ForKeyTest {

  sealed interface Relay {}

  /** Increments a counter without passing a key. */
  record Forward(ActorRef<String> replyTo) implements Relay {}

  private static final ServiceContract<Relay> RELAY = ServiceContract.of("relay", Relay.class);
  private static final ServiceContract<Counter.Command> PLAIN =
      ServiceContract.of("plain", Counter.Command.class);
  private static final ServiceContract<Counter.Command> MIRRORED =
      ServiceContract.of("mirrored", Counter.Command.class);

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    if (index != 0) {
      hostCounter(node);
      node.host(PLAIN, () -> Counter.create("plain"))
          .host(MIRRORED, Placement.keyed(), Counter::create)
          .host(Account.CONTRACT, Placement.keyed("account"), id -> Account.create(id, index))
          .hostWith(
              RELAY, Placement.keyed(), (clients, id) -> relay(clients.client(Counter.CONTRACT)));
    }
  }

  private static void hostCounter(MeshNodeBuilder node) {
    node.host(Counter.CONTRACT, Placement.keyed(), id -> Counter.create(id));
  }

  private static Behavior<Relay> relay(ServiceClient<Counter.Command> counters) {
    return Behaviors.receive(Relay.class)
        .onMessage(
            Forward.class,
            forward -> {
              var unused =
                  counters
                      .onBehalfOf(forward.replyTo())
                      .ask(Increment::new)
                      .whenComplete((count, failure) -> forward.replyTo().tell("" + failure));
              return Behaviors.same();
            })
        .build();
  }

  @BeforeEach
  void awaitServices(MeshCluster mesh) {
    List.of("counter", "account", "relay", "mirrored").forEach(name -> mesh.awaitVisible(name, 2));
  }

  private static ServiceClient<Counter.Command> counters(MeshCluster mesh) {
    return mesh.node(0).asService().client(Counter.CONTRACT);
  }

  private static <R> R get(CompletionStage<R> call) throws Exception {
    return call.toCompletableFuture().get(25, SECONDS);
  }

  private static MeshFailure failure(CompletionStage<?> call) throws Exception {
    try {
      throw new AssertionError("Expected a failure, but got " + get(call));
    } catch (ExecutionException failed) {
      return (MeshFailure) requireNonNull(failed.getCause());
    }
  }

  private static void assertBadRequest(CompletionStage<?> call, String... facts) throws Exception {
    MeshFailure failure = failure(call);
    assertThat(failure.code()).isEqualTo(FailureCode.BAD_REQUEST);
    assertThat(failure.started()).isEqualTo(Started.NO);
    assertThat(failure).hasMessageContainingAll(facts);
  }

  @Test
  void keyOfClientSelectsEntity(MeshCluster mesh) throws Exception {
    ServiceClient<Counter.Command> client = counters(mesh);
    CompletionStage<Count> count = client.asService().forKey("visits").ask(Increment::new);
    assertThat(get(count).id()).isEqualTo("visits");
    for (MeshNode node : mesh.nodes()) {
      ServiceClient<Counter.Command> entity =
          node.asService().client(Counter.CONTRACT).forKey("a/b ü");
      assertThat(get(entity.withDeadline(Duration.ofSeconds(20)).ask(Increment::new)).id())
          .isEqualTo("a/b ü");
    }
  }

  @Test
  void keyInOptionsOverridesKeyOfClient(MeshCluster mesh) throws Exception {
    Increment message = new Increment(mesh.node(0).system().ignoreRef());
    Object reply =
        get(
            counters(mesh)
                .forKey("other")
                .call(
                    Counter.CONTRACT.operationOf(message),
                    message,
                    CallOptions.DEFAULT.withEntityKey("option")));
    assertThat(((Count) reply).id()).isEqualTo("option");
  }

  @Test
  void oneWayMessagesAndStreamsReachEntity(MeshCluster mesh) throws Exception {
    ServiceClient<Counter.Command> entity = counters(mesh).forKey("stream");
    get(entity.tell(new Counter.Add(5)));
    // Partitions may still be moving to the node that joined last, which ends their open streams.
    await()
        .atMost(60, SECONDS)
        .ignoreExceptionsMatching(failure -> failure.getCause() instanceof Draining)
        .untilAsserted(
            () -> {
              Source<Count, NotUsed> counts = get(entity.ask(Counter.Follow::new));
              assertThat(get(counts.runWith(Sink.seq(), mesh.node(0).system())))
                  .extracting(Count::id)
                  .containsExactly("stream", "stream");
            });
  }

  @Test
  void missingOrInvalidKeyIsBadRequest(MeshCluster mesh) throws Exception {
    assertBadRequest(counters(mesh).ask(Increment::new), "key is missing", "forKey(key)");
    assertBadRequest(counters(mesh).forKey("").ask(Increment::new), "key is missing");
    assertBadRequest(counters(mesh).forKey("x".repeat(201)).ask(Increment::new), "201 characters");
  }

  @Test
  void keyForServiceThatIsNotKeyedIsBadRequest(MeshCluster mesh) throws Exception {
    assertBadRequest(
        mesh.node(0).asService().client(PLAIN).forKey("a").ask(Increment::new), "is not keyed");
  }

  @Test
  void keyMustAgreeWithKeyField(MeshCluster mesh) throws Exception {
    ServiceClient<Account.Command> ann =
        mesh.node(0).asService().client(Account.CONTRACT).forKey("ann");
    assertThat(get(ann.<Account.Balance>ask(r -> new Account.Pay("ann", 1, r))).account())
        .isEqualTo("ann");
    assertBadRequest(
        ann.<Account.Balance>ask(r -> new Account.Pay("bob", 1, r)), "'ann'", "account", "'bob'");
  }

  @Test
  void downstreamCallsDoNotInheritKey(MeshCluster mesh) throws Exception {
    assertThat(get(mesh.node(0).asService().client(RELAY).forKey("a").ask(Forward::new)))
        .contains("key is missing");
  }

  @Test
  void limitAppliesToEachEntityKey(MeshCluster mesh) throws Exception {
    await()
        .untilAsserted(
            () ->
                assertThat(failure(counters(mesh).forKey("hot-1").ask(Increment::new)))
                    .hasMessageContaining("throttle.limits.hot"));
    assertThat(get(counters(mesh).forKey("hot-2").ask(Increment::new)).value()).isEqualTo(1);
  }

  @Test
  void mirroredCallCarriesKey(MeshCluster mesh) throws Exception {
    ServiceClient<Counter.Command> entity =
        mesh.node(0).asService().client(MIRRORED).forKey("copy");
    // Each call is delivered twice, so the count eventually exceeds the number of calls.
    List<Count> replies = new ArrayList<>();
    await()
        .until(
            () -> {
              replies.add(get(entity.ask(Increment::new)));
              return replies.get(replies.size() - 1).value() > replies.size();
            });
  }

  @Test
  void entityCanBePassivatedByKey(MeshCluster mesh) throws Exception {
    Count before = get(counters(mesh).forKey("idle").ask(Increment::new));
    get(mesh.entities("counter").passivate("idle"));
    assertThat(get(counters(mesh).forKey("idle").ask(Increment::new)).incarnation())
        .isNotEqualTo(before.incarnation());
  }

  @Test
  void callsSucceedWhileEntitiesMove(MeshCluster mesh) throws Exception {
    var drained = mesh.node(1).drain().toCompletableFuture();
    for (int i = 0; !drained.isDone(); i++) {
      String key = "moving-" + i % 32;
      assertThat(get(counters(mesh).forKey(key).ask(Increment::new)).id()).isEqualTo(key);
    }
    mesh.drain(mesh.node(1));
  }

  @Test
  void explanationsAndTapShowKey(MeshCluster mesh) throws Exception {
    ServiceClient<Counter.Command> entity = counters(mesh).forKey("seen");
    Increment message = new Increment(mesh.node(0).system().ignoreRef());
    assertThat(entity.explain(message).route().rule()).startsWith("key seen is in partition");
    try (BufferedReader explained = admin(mesh, "services/counter/explain?entity-key=seen");
        BufferedReader plain = admin(mesh, "services/plain/explain?entity-key=seen");
        BufferedReader keys = admin(mesh, "services/counter/keys?key=seen")) {
      assertThat(String.join("", explained.lines().toList())).contains("key seen is in partition");
      assertThat(String.join("", plain.lines().toList())).contains("is not keyed");
      assertThat(String.join("", keys.lines().toList())).containsPattern("\"field\" ?: ?\"key\"");
    }
    try (BufferedReader tap = admin(mesh, "tap?service=counter")) {
      await()
          .until(
              () -> {
                get(entity.ask(Increment::new));
                return tap.ready() && tap.readLine().contains("\"entityKey\":\"seen\"");
              });
    }
  }

  private static BufferedReader admin(MeshCluster mesh, String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + mesh.node(0).adminPort() + "/mesh/v1/" + path);
    URLConnection connection = uri.toURL().openConnection();
    connection.setReadTimeout(20_000);
    return new BufferedReader(
        new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8));
  }

  @Test
  void serviceCannotAlsoBeHostedWithoutKeys(MeshCluster mesh) {
    assertThatThrownBy(() -> get(mesh.node(0).host(Counter.CONTRACT, () -> Counter.create(""))))
        .hasMessageContainingAll("different placement", "keyed by forKey()");
  }
}
