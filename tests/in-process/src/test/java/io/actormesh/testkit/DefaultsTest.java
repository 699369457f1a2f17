package io.actormesh.testkit;

import static io.actormesh.testkit.OrdinaryActors.block;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.ContextStyles.Whoami;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the protections that an application gets without configuring them. */
@Tag("full")
class DefaultsTest {

  record Where(ActorRef<Integer> replyTo) {}

  record Fetch(int size, ActorRef<String> replyTo) {}

  record Echo(Draft draft, ActorRef<Boolean> replyTo) {}

  static final class Draft {
    String text = "";
    transient int cached;
  }

  private static final ServiceContract<Where> ACTOR = ServiceContract.of("actor", Where.class);
  private static final ServiceContract<Where> LOCAL = ServiceContract.of("local", Where.class);
  private static final ServiceContract<Where> FUNCTION =
      ServiceContract.of("function", Where.class);
  private static final ServiceContract<Where> SLOW = ServiceContract.of("slow", Where.class);
  private static final ServiceContract<Where> KEYED = ServiceContract.of("keyed", Where.class);
  private static final ServiceContract<Where> COUNTER = ServiceContract.of("counter", Where.class);
  private static final ServiceContract<Fetch> FILES = ServiceContract.of("files", Fetch.class);
  private static final ServiceContract<Echo> DRAFTS = ServiceContract.of("drafts", Echo.class);
  private static final ServiceContract<Whoami> FRONT = ServiceContract.of("front", Whoami.class);
  private static final ServiceContract<Whoami> STUBBED =
      ServiceContract.of("stubbed", Whoami.class);
  private static final ServiceContract<Whoami> BACKEND =
      ServiceContract.of("backend", Whoami.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** The identities of the calls that the backend has received. */
  private static final Queue<String> BACKEND_USERS = new ConcurrentLinkedQueue<>();

  /** The request that waits for the next one. */
  private static final AtomicReference<Whoami> DEFERRED = new AtomicReference<>();

  private static MeshCluster mesh;

  @BeforeAll
  static void start() {
    mesh =
        MeshCluster.builder()
            .nodes(3)
            .config(
                """
            actormesh.services {
              local.balance.locality.mode = even
              slow.deadline = 1 s
              keyed.access.default = deny
            }
            """)
            .each(DefaultsTest::node)
            .start();
  }

  @AfterAll
  static void stop() {
    mesh.close();
  }

  private static void node(MeshNodeBuilder node, int index) {
    node.host(ACTOR, () -> actor((Where where) -> where.replyTo().tell(index)))
        .host(LOCAL, () -> actor((Where where) -> where.replyTo().tell(index)))
        .hostWith(
            FUNCTION,
            clients ->
                clients
                    .handlers(FUNCTION)
                    .on(Where.class, Where::replyTo, (where, bound) -> index)
                    .build());
    if (index == 0) {
      node.hostWith(FRONT, clients -> actor(deferring(clients.client(BACKEND))))
          .host(COUNTER, DefaultsTest::counter)
          .host(BACKEND, () -> actor(DefaultsTest::recordUser))
          .host(
              SLOW,
              () ->
                  actor(
                      (Where where) -> {
                        block(50);
                        where.replyTo().tell(index);
                      }))
          .host(
              KEYED, Placement.keyed(), key -> actor((Where where) -> where.replyTo().tell(index)))
          .host(FILES, () -> actor((Fetch fetch) -> fetch.replyTo().tell("x".repeat(fetch.size()))))
          .host(DRAFTS, () -> actor((Echo echo) -> echo.replyTo().tell(echo.draft().cached > 0)));
    }
  }

  @Test
  void callsToAnActorAreSpreadAcrossAllNodes() {
    // The shares are not asserted, because they follow the latencies, which a busy machine skews.
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(calls(0, ACTOR)).contains(0, 1, 2));
  }

  @Test
  void callsToAnActorStayInTheirJvmIfThatIsDeclared() {
    awaitLocalCalls(0, LOCAL);
  }

  @Test
  void callsToAFunctionStayInTheirJvm() {
    awaitLocalCalls(0, FUNCTION);
    awaitLocalCalls(2, FUNCTION);
  }

  @Test
  void deferredUnboundCallFailsInsteadOfRunningAsAnotherUser() {
    assertBobsDeferredCallIsNotSent(user -> mesh.as(user).client(FRONT));
  }

  @Test
  void deferredUnboundCallFailsInAStubOfTheMesh() {
    mesh.stub(STUBBED, actor(deferring(mesh.node(0).client(BACKEND))));

    assertBobsDeferredCallIsNotSent(user -> mesh.as(user).client(STUBBED));
  }

  @Test
  void deferredUnboundCallFailsInAStubWithoutAMesh() {
    ServiceClient<Whoami> backend = MeshStubs.client(BACKEND, DefaultsTest::recordUser);
    ServiceClient<Whoami> front = MeshStubs.client(FRONT, deferring(backend));

    assertBobsDeferredCallIsNotSent(user -> front.forRequest(requestOf(user)));
  }

  private static void assertBobsDeferredCallIsNotSent(
      Function<String, ServiceClient<Whoami>> frontFor) {
    BACKEND_USERS.clear();
    DEFERRED.set(null);
    CompletableFuture<String> ofBob = frontFor.apply("bob").ask(Whoami::new);
    await().atMost(TIMEOUT).until(() -> DEFERRED.get() != null);

    CompletableFuture<String> ofAnn = frontFor.apply("ann").ask(Whoami::new);

    assertThatThrownBy(ofBob::join)
        .hasMessageContainingAll("to backend was not sent", "not bound to a request");
    assertThat(ofAnn.join()).isEqualTo("ann");
    assertThat(BACKEND_USERS).containsExactly("ann");
  }

  /**
   * Returns a handler that defers a request, and continues it with an unbound call in the handler
   * of the next request. The call for that next request is bound.
   */
  private static Consumer<Whoami> deferring(ServiceClient<Whoami> backend) {
    return request -> {
      Whoami earlier = DEFERRED.getAndSet(request);
      if (earlier != null) {
        MeshReplies.reply(
            earlier.replyTo(),
            CompletableFuture.completedFuture(backend)
                .thenCompose(unbound -> unbound.<String>ask(Whoami::new)));
        MeshReplies.reply(
            request.replyTo(), backend.onBehalfOf(request.replyTo()).<String>ask(Whoami::new));
      }
    };
  }

  private static void recordUser(Whoami call) {
    String user = MeshRequest.of(call.replyTo()).context().map(CallContext::identity).orElse("");
    BACKEND_USERS.add(user);
    call.replyTo().tell(user);
  }

  private static MeshRequest requestOf(String user) {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    return MeshRequest.ofContext(
        new CallContext(
            "shop", "order", "test", Priority.NORMAL, deadline, 1, null, user, Baggage.EMPTY));
  }

  @Test
  void blockingActorCountsConcurrentCallsWithoutDuplicates() {
    ServiceClient<Where> counter = client(1, COUNTER);

    var calls = Stream.generate(() -> counter.<Integer>ask(Where::new)).limit(200).toList();

    assertThat(calls)
        .map(CompletableFuture::join)
        .containsExactlyInAnyOrderElementsOf(IntStream.rangeClosed(1, 200).boxed().toList());
  }

  private static Behavior<Where> counter() {
    AtomicInteger count = new AtomicInteger();
    return actor(
        where -> {
          block(20);
          where.replyTo().tell(count.incrementAndGet());
        });
  }

  @Test
  void nodeWithAnEditionDoesNotStartAndAsksToRemoveIt() {
    assertThatThrownBy(
            () -> MeshCluster.builder().nodes(1).config("actormesh.edition = 2027.1").start())
        .hasMessageContainingAll("actormesh.edition", "unknown key", "Remove it");
  }

  @Test
  void overloadedActorNamesTheDeclarationsAndHarmsNoOtherService() {
    ServiceClient<Where> slow = client(0, SLOW);
    Set<String> failures = ConcurrentHashMap.newKeySet();
    var load = Executors.newSingleThreadScheduledExecutor();
    try {
      var unused =
          load.scheduleAtFixedRate(
              () -> {
                var ignored =
                    slow.ask(Where::new)
                        .exceptionally(failure -> failures.add(failure.getMessage()) ? 1 : 0);
              },
              0,
              10,
              TimeUnit.MILLISECONDS);

      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () ->
                  assertThat(failures)
                      .anyMatch(
                          text ->
                              text.contains("ServiceClients.handlers")
                                  && text.contains("actormesh.services.slow.instances")));
      assertThat(calls(0, ACTOR)).hasSize(300);
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () ->
                  assertThat(check(mesh.node(1)).findValuesAsText("fix"))
                      .anyMatch(fix -> fix.contains("ServiceClients.handlers")));
    } finally {
      load.shutdownNow();
    }
  }

  @Test
  void accessDefaultCoversEntityManagement() {
    assertThatThrownBy(
            mesh.node(1).asService().entities("keyed").passivate("k").toCompletableFuture()::join)
        .hasMessageContainingAll("MESH-FORBIDDEN", "operations = [\"entities.manage\"]");
  }

  @Test
  void erasingAnEntityWithoutARuleIsRefusedIfTheDefaultIsDeny() {
    for (MeshNode node : mesh.nodes()) {
      assertThatThrownBy(node.asService().entities("keyed").erase("k").toCompletableFuture()::join)
          .hasMessageContainingAll("MESH-FORBIDDEN", "operations = [\"entities.manage\"]");
    }
  }

  @Test
  void localReplyHasTheSizeLimitOfARemoteOne() {
    for (int index : List.of(0, 1)) {
      CompletableFuture<String> reply = client(index, FILES).ask(Fetch::new, 5 << 20);

      assertThatThrownBy(reply::join).hasMessageContaining("MESH-REPLY-TOO-LARGE");
    }
  }

  @Test
  void localMessageLosesATransientFieldLikeARemoteOne() {
    Draft draft = new Draft();
    draft.cached = 1;

    assertThat(client(0, DRAFTS).ask(Echo::new, draft).join()).isFalse();
    assertThat(client(1, DRAFTS).ask(Echo::new, draft).join()).isFalse();
  }

  private static void awaitLocalCalls(int index, ServiceContract<Where> contract) {
    await()
        .atMost(TIMEOUT)
        .until(() -> Collections.frequency(calls(index, contract), index) >= 255);
  }

  private static List<Integer> calls(int index, ServiceContract<Where> contract) {
    return Stream.generate(() -> client(index, contract).ask(Where::new).join())
        .limit(300)
        .toList();
  }

  private static <C> ServiceClient<C> client(int index, ServiceContract<C> contract) {
    return mesh.node(index).client(contract).asService();
  }

  private static JsonNode check(MeshNode node) throws IOException {
    URI uri = URI.create("http://127.0.0.1:" + node.adminPort() + "/mesh/v1/check");
    try (var body = uri.toURL().openStream()) {
      return new ObjectMapper().readTree(body);
    }
  }

  private static <M> Behavior<M> actor(Consumer<M> handler) {
    return Behaviors.receiveMessage(
        message -> {
          handler.accept(message);
          return Behaviors.same();
        });
  }
}
