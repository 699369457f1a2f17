package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.Prices.GetPrice;
import io.actormesh.testkit.Prices.Refresh;
import io.actormesh.testkit.Prices.Reserve;
import io.actormesh.testkit.Prices.WhoAmI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests stubs and identities on a mesh. */
@Tag("full")
@MeshTest(
    nodes = 2,
    config =
        """
        actormesh.services.guarded.access.rules = [
          { allow = ["identity:ann"] }
          { deny = [anyone] }
        ]
        """)
class ServiceStubsTest {

  private static final ServiceContract<Prices.Command> CHECKOUT = Prices.contract("checkout");
  private static final ServiceContract<Prices.Command> KEYED = Prices.contract("keyed");
  private static final ServiceContract<Prices.Command> SINGLE = Prices.contract("single");
  private static final ServiceContract<Prices.Command> ABSENT = Prices.contract("absent");
  private static final ServiceContract<Prices.Command> GUARDED = Prices.contract("guarded");
  private static final ServiceContract<Prices.Command> FAILING = Prices.contract("failing");

  @EachNode
  static void node(MeshNodeBuilder node) {
    node.host(Prices.CONTRACT, () -> Prices.fixed(1))
        .hostWith(CHECKOUT, clients -> Prices.forwarding(clients.client(Prices.CONTRACT)))
        .host(KEYED, Placement.keyed(), key -> Prices.fixed(1))
        .host(SINGLE, Placement.single(), () -> Prices.fixed(1))
        .host(GUARDED, () -> Prices.fixed(1))
        .host(FAILING, () -> Prices.fixed(1))
        .expose(ABSENT, http -> http.post("/price", GetPrice.class));
  }

  @RepeatedTest(2)
  void stubReplacesServiceForExistingClientsUntilTheNextTest(MeshCluster mesh) throws Exception {
    ServiceClient<Prices.Command> checkout = mesh.client(CHECKOUT);
    assertThat(Prices.price(checkout)).isEqualTo(1);

    mesh.stub(Prices.CONTRACT, Prices.fixed(900));

    for (MeshNode node : mesh.nodes()) {
      assertThat(Prices.price(node.asService().client(CHECKOUT))).isEqualTo(900);
      assertThat(Prices.price(node.asService().client(Prices.CONTRACT))).isEqualTo(900);
    }
  }

  @Test
  void stubThatStopsIsStartedAgain(MeshCluster mesh) throws Exception {
    mesh.stub(
        ABSENT,
        Behaviors.receiveMessage(
            command -> {
              ((GetPrice) command).replyTo().tell(7L);
              return Behaviors.stopped();
            }));

    assertThat(Prices.price(mesh.client(ABSENT))).isEqualTo(7);
    assertThat(Prices.price(mesh.client(ABSENT))).isEqualTo(7);
  }

  @Test
  void stubThatFailsToStartFailsCallsWithTheCause(MeshCluster mesh) {
    mesh.stub(
        ABSENT,
        Behaviors.setup(
            context -> {
              throw new IllegalStateException("no price list");
            }));

    assertThatThrownBy(() -> Prices.price(mesh.client(ABSENT)))
        .hasMessageContaining("no price list");
  }

  @Test
  void failureOfANestedCallHasTheSameCodeWithAndWithoutAMesh(MeshCluster mesh) {
    Behavior<Prices.Command> overloaded =
        Behaviors.receiveMessage(
            command -> {
              throw MeshStubs.failure(FailureCode.OVERLOADED);
            });
    mesh.stub(Prices.CONTRACT, overloaded);
    mesh.stub(ABSENT, Prices.forwarding(mesh.client(Prices.CONTRACT)));

    for (ServiceContract<Prices.Command> caller : List.of(CHECKOUT, ABSENT)) {
      assertThatThrownBy(() -> mesh.client(caller).<String>ask(Prices.WhoAmI::new).join())
          .hasMessageContainingAll("MESH-SERVICE-FAILED", "MESH-OVERLOADED");
    }
  }

  @Test
  void probeReceivesNestedCall(MeshCluster mesh) throws Exception {
    TestProbe<Prices.Command> prices = mesh.stub(Prices.CONTRACT);

    CompletableFuture<Long> total = mesh.client(CHECKOUT).ask(r -> new GetPrice("mug", r));
    prices.expectMessageClass(GetPrice.class).replyTo().tell(900L);

    assertThat(total.get(30, SECONDS)).isEqualTo(900);
  }

  @Test
  void stubReplacesKeyedServiceAndSingleton(MeshCluster mesh) throws Exception {
    mesh.stubKeyed(KEYED, key -> Prices.fixed(key.length()));
    mesh.stub(SINGLE, Prices.fixed(900));

    assertThat(Prices.price(mesh.client(KEYED).forKey("north"))).isEqualTo(5);
    assertThat(Prices.price(mesh.client(KEYED).forKey("east"))).isEqualTo(4);
    assertThat(Prices.price(mesh.client(SINGLE))).isEqualTo(900);
    assertThatThrownBy(() -> Prices.price(mesh.client(SINGLE).forKey("east")))
        .hasMessageContaining("is not keyed");

    mesh.removeStubs();

    assertThat(Prices.price(mesh.client(KEYED).forKey("north"))).isEqualTo(1);
    assertThat(Prices.price(mesh.client(SINGLE))).isEqualTo(1);
  }

  @Test
  void requestsToTheReferenceOfAnEntityDoNotWaitForEarlierReplies(MeshCluster mesh) {
    TestProbe<Prices.Command> probe = mesh.stub(KEYED);
    ActorRef<Prices.Command> entity =
        mesh.client(KEYED).forKey("north").withDeadline(Duration.ofMinutes(1)).ref();

    entity.tell(new GetPrice("a", mesh.node(0).system().ignoreRef()));
    entity.tell(new GetPrice("b", mesh.node(0).system().ignoreRef()));

    List<GetPrice> received =
        List.of(probe.expectMessageClass(GetPrice.class), probe.expectMessageClass(GetPrice.class));
    received.forEach(request -> request.replyTo().tell(900L));
    assertThat(received).extracting(GetPrice::sku).containsExactly("a", "b");
  }

  @Test
  void stubOfUnhostedServiceServesTheIngressOfALaterNode(MeshCluster mesh) throws Exception {
    mesh.stub(ABSENT, Prices.fixed(900));

    HttpRequest request =
        HttpRequest.newBuilder(mesh.uri(mesh.start(), "/price"))
            .timeout(Duration.ofSeconds(30))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString("{\"sku\":\"mug\"}"))
            .build();

    assertThat(
            HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body())
        .isEqualTo("900");
  }

  @Test
  void stubsHaveTheOutcomesOfTheRealService(MeshCluster mesh) throws Exception {
    List<String> real = outcomes(mesh.client(FAILING));

    mesh.stub(FAILING, Prices.fixed(1));

    assertThat(outcomes(mesh.client(FAILING))).isEqualTo(real);
    assertThat(
            outcomes(MeshStubs.client(FAILING, message -> Prices.handle(message, 1)).asService()))
        .isEqualTo(real);
    assertThat(Prices.outcome(mesh.client(FAILING).<Long>ask(r -> new GetPrice("unhandled", r))))
        .contains("MESH-UNHANDLED");
  }

  private static List<String> outcomes(ServiceClient<Prices.Command> client) throws Exception {
    List<String> all = new ArrayList<>();
    for (String sku : List.of("mug", "lamp", "boat")) {
      all.add(Prices.outcome(client.<Long>askWithStatus(r -> new Reserve(sku, r))));
      all.add(Prices.outcome(client.<StatusReply<Long>>ask(r -> new Reserve(sku, r))));
    }
    all.add(Prices.outcome(client.tell(new Refresh(1))));
    CompletableFuture<Long> silent =
        client.withDeadline(Duration.ofMillis(200)).ask(r -> new GetPrice("silent", r));
    // Whether the real service has started the call by then depends on the machine's load.
    assertThat(Prices.outcome(silent)).startsWith("DeadlineExceeded MESH-DEADLINE");
    all.add(Prices.outcome(client.<Long>ask(r -> new GetPrice("throw", r))));
    return all;
  }

  @Test
  void identityReachesAccessRulesAndNestedCalls(MeshCluster mesh) throws Exception {
    ServiceClient<Prices.Command> asAnn = mesh.as("ann").client(GUARDED);

    assertThat(Prices.price(asAnn)).isEqualTo(1);
    assertThatThrownBy(() -> Prices.price(mesh.as("bob").client(GUARDED)))
        .hasMessageContaining("MESH-FORBIDDEN");
    assertThatThrownBy(() -> Prices.price(mesh.client(GUARDED)))
        .hasMessageContaining("MESH-FORBIDDEN");
    assertThat(mesh.as("bob").client(CHECKOUT).<String>ask(WhoAmI::new).get(30, SECONDS))
        .isEqualTo("bob");
    assertThatThrownBy(() -> mesh.as(" ")).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void referenceAndStubKeepTheIdentity(MeshCluster mesh) {
    mesh.stub(ABSENT, Prices.fixed(1));
    TestProbe<String> caller = TestProbe.create(mesh.node(0).system());
    ActorRef<Prices.Command> asAnn = mesh.as("ann").client(ABSENT).ref();

    asAnn.tell(new WhoAmI(caller.ref()));

    caller.expectMessage("ann");
    assertThat(asAnn).isNotEqualTo(mesh.client(ABSENT).ref());
  }
}
