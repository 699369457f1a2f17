package io.actormesh.testkit;

import static io.actormesh.testkit.OrdinaryActors.block;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.CapturedLogs;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a mesh in which the nodes have the latest edition, edition 2027 and no edition. */
@Tag("extended")
class EditionTest {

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
  private static final ServiceContract<Fetch> FILES = ServiceContract.of("files", Fetch.class);
  private static final ServiceContract<Echo> DRAFTS = ServiceContract.of("drafts", Echo.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static MeshCluster mesh;
  private static List<String> startLog;

  @BeforeAll
  static void start() {
    try (CapturedLogs logs =
        CapturedLogs.of("io.actormesh.runtime.node.NodeStart").withLevel(Level.INFO).start()) {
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
              .each(EditionTest::node)
              .start();
      startLog = logs.messages();
    }
  }

  @AfterAll
  static void stop() {
    mesh.close();
  }

  private static void node(MeshNodeBuilder node, int index) {
    if (index < 2) {
      node.config(
          ConfigFactory.parseString(
              index == 0 ? "actormesh.edition = 2027.1" : "actormesh.edition = 2027"));
    }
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
      node.host(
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
  void callsToAnActorAreSpreadAcrossAllEditions() {
    // The shares are not asserted, because they follow the latencies, which a busy machine skews.
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(calls(0, ACTOR)).contains(0, 1, 2));
  }

  @Test
  void callsStayInTheirJvmIfThatIsDeclaredOrTheNodeHasNoEdition() {
    awaitLocalCalls(0, LOCAL);
    awaitLocalCalls(2, ACTOR);
  }

  @Test
  void callsToAFunctionStayInTheirJvmInAnyEdition() {
    awaitLocalCalls(0, FUNCTION);
    awaitLocalCalls(2, FUNCTION);
  }

  @Test
  void onlyTheEditionRequiresABinding() {
    assertThatThrownBy(() -> mesh.node(0).client(ACTOR).ask(Where::new).join())
        .hasMessageContaining("context = explicit");
    assertThat(mesh.node(2).client(ACTOR).ask(Where::new).join()).isBetween(0, 2);
  }

  @Test
  void nodeWithoutAnEditionLogsOneLineAndTheCheckListsTheChanges() throws IOException {
    JsonNode check = check(mesh.node(0));

    assertThat(startLog).filteredOn(line -> line.contains("edition")).hasSize(1);
    assertThat(check.path("editions").findValues("nodes"))
        .noneMatch(nodes -> nodes.toString().contains('"' + mesh.node(0).name() + '"'));
    assertThat(check.path("editions"))
        .filteredOn(edition -> edition.path("changes").toString().contains("default.instances"))
        .singleElement()
        .satisfies(
            edition -> {
              assertThat(edition.path("edition").asText()).isEqualTo("2027.1");
              assertThat(edition.path("nodes"))
                  .extracting(JsonNode::asText)
                  .containsExactly(mesh.node(2).name());
              assertThat(edition.path("changes"))
                  .extracting(JsonNode::asText)
                  .contains("actormesh.services.default.instances from auto to 1");
            });
    assertThat(check.findValuesAsText("code")).doesNotContain("CHECK-CONFIGURATION");
  }

  @Tag("full")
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
