package io.actormesh.testkit;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.Auction.Command;
import io.actormesh.testkit.Auction.Echo;
import io.actormesh.testkit.Auction.Enter;
import io.actormesh.testkit.Auction.Follow;
import io.actormesh.testkit.Auction.Followers;
import io.actormesh.testkit.Auction.Leave;
import io.actormesh.testkit.Auction.Lot;
import io.actormesh.testkit.Auction.News;
import io.actormesh.testkit.Auction.Paddle;
import io.actormesh.testkit.Auction.Raise;
import io.actormesh.testkit.Auction.Raised;
import io.actormesh.testkit.Auction.Rank;
import io.actormesh.testkit.Auction.Ranking;
import io.actormesh.testkit.Auction.Seat;
import io.actormesh.testkit.Auction.Unfollow;
import io.actormesh.testkit.Auction.Unsupported;
import io.actormesh.testkit.Auction.Welcome;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests references and collections in messages, from a caller on the hosting node (0) and from
 * callers on other nodes. No serialization is configured.
 */
@MeshTest(nodes = 3, config = "actormesh.services.kryo.codec = kryo")
@Tag("extended")
class ActorReferencesTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Map<String, ServiceContract<Command>> CONTRACTS =
      Map.of("cbor", Auction.contract("cbor"), "kryo", Auction.contract("kryo"));

  private static final Queue<ActorRef<Event>> SUBSCRIBERS = new ConcurrentLinkedQueue<>();

  sealed interface Event {}

  record Created(String name) implements Event {}

  record Deleted(String name) implements Event {}

  sealed interface Relay {}

  record Subscribe(ActorRef<Event> target, ActorRef<Done> replyTo) implements Relay {}

  sealed interface Notifier {}

  record NotifyCreated(ActorRef<Created> target, ActorRef<Done> replyTo) implements Notifier {}

  record NotifyDeleted(ActorRef<Event> target, ActorRef<Done> replyTo) implements Notifier {}

  private static ServiceContract<Relay> relayContract(String suffix) {
    return ServiceContract.of("relay-" + suffix, Relay.class);
  }

  private static ServiceContract<Notifier> notifierContract(String suffix) {
    return ServiceContract.of("notifier-" + suffix, Notifier.class);
  }

  private static Behavior<Relay> relay() {
    return Behaviors.receiveMessage(
        message -> {
          Subscribe subscribe = (Subscribe) message;
          SUBSCRIBERS.add(subscribe.target());
          subscribe.replyTo().tell(Done.done());
          return Behaviors.same();
        });
  }

  private static Behavior<Notifier> notifier() {
    return Behaviors.receiveMessage(
        message -> {
          if (message instanceof NotifyCreated created) {
            created.target().tell(new Created("a"));
            created.replyTo().tell(Done.done());
          } else if (message instanceof NotifyDeleted deleted) {
            deleted.target().tell(new Deleted("a"));
            deleted.replyTo().tell(Done.done());
          }
          return Behaviors.same();
        });
  }

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    for (String suffix : List.of("known", "unknown")) {
      if (index == 1) {
        node.host(relayContract(suffix), ActorReferencesTest::relay);
      } else if (index == 2) {
        node.host(notifierContract(suffix), ActorReferencesTest::notifier);
      }
    }
    if (index == 0) {
      CONTRACTS.values().forEach(contract -> node.host(contract, Auction::create).expose(contract));
    }
  }

  static List<Arguments> callers() {
    return List.of(Arguments.of("cbor", 0), Arguments.of("cbor", 1), Arguments.of("kryo", 1));
  }

  @ParameterizedTest
  @MethodSource("callers")
  void subscriberReceivesEveryMessageAndChildCanBeAskedAndWatched(
      String service, int caller, MeshCluster mesh) throws Exception {
    ActorSystem<?> system = mesh.node(caller).system();
    TestProbe<News> follower = TestProbe.create(system);

    Seat seat =
        client(mesh, caller, service)
            .<Seat>ask(replyTo -> new Enter("Ann", follower.ref(), replyTo))
            .get();

    follower.expectMessage(TIMEOUT, Welcome.INSTANCE);
    for (int amount = 1; amount <= 3; amount++) {
      assertThat(raise(seat, amount, system).get()).isEqualTo(new Raised("Ann", amount));
      follower.expectMessage(TIMEOUT, new Raised("Ann", amount));
    }
    assertThatThrownBy(() -> raise(seat, 0, system).get()).hasMessageContaining("too low");
    seat.paddle().tell(Leave.INSTANCE);
    follower.expectTerminated(seat.paddle(), TIMEOUT);
    follower.stop();
  }

  @ParameterizedTest
  @MethodSource("callers")
  void referencesKeepEqualityAndReportTermination(String service, int caller, MeshCluster mesh)
      throws Exception {
    ServiceClient<Command> client = client(mesh, caller, service);
    TestProbe<News> leaving = TestProbe.create(mesh.node(caller).system());
    TestProbe<News> stopping = TestProbe.create(mesh.node(caller).system());
    client.tell(new Follow(leaving.ref())).get();
    client.tell(new Follow(stopping.ref())).get();
    assertThat(followers(client)).contains(leaving.ref(), stopping.ref());

    client.tell(new Unfollow(leaving.ref())).get();
    stopping.stop();

    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> assertThat(followers(client)).doesNotContain(leaving.ref(), stopping.ref()));
  }

  @Test
  void referenceStillWorksOnThirdNode(MeshCluster mesh) throws Exception {
    TestProbe<News> follower = TestProbe.create(mesh.node(1).system());
    client(mesh, 1, "cbor").tell(new Follow(follower.ref())).get();
    follower.expectMessage(TIMEOUT, Welcome.INSTANCE);

    followers(client(mesh, 2, "cbor")).forEach(each -> each.tell(new Raised("Bob", 9)));

    follower.expectMessage(TIMEOUT, new Raised("Bob", 9));
    follower.stop();
  }

  /** Node 0 owns the actor, node 1 forwards its reference, and node 2 sends the messages. */
  @ParameterizedTest
  @ValueSource(strings = {"known", "unknown"})
  void forwardedReferenceWorksWithAndWithoutNarrowing(String original, MeshCluster mesh)
      throws Exception {
    TestProbe<Event> owner = TestProbe.create(mesh.node(0).system());
    ServiceContract<Notifier> notifier = notifierContract(original);
    ServiceClient<Notifier> forwarder =
        mesh.node(1).asService().client(notifier).withDeadline(TIMEOUT);
    if (original.equals("known")) {
      var unused = mesh.node(2).asService().client(relayContract(original));
    }
    mesh.node(0)
        .asService()
        .client(relayContract(original))
        .withDeadline(TIMEOUT)
        .<Done>ask(replyTo -> new Subscribe(owner.ref(), replyTo))
        .get();
    ActorRef<Event> received = SUBSCRIBERS.remove();

    forwarder.<Done>ask(replyTo -> new NotifyDeleted(received, replyTo)).get();
    owner.expectMessage(TIMEOUT, new Deleted("a"));

    if (original.equals("unknown")) {
      var unused = mesh.node(0).asService().client(notifier);
    }
    forwarder.<Done>ask(replyTo -> new NotifyCreated(received.narrow(), replyTo)).get();
    owner.expectMessage(TIMEOUT, new Created("a"));
    owner.stop();
  }

  @ParameterizedTest
  @MethodSource("callers")
  void receiverOwnsMutableCollections(String service, int caller, MeshCluster mesh)
      throws Exception {
    ServiceClient<Command> client = client(mesh, caller, service);
    List<Integer> mutable = new ArrayList<>(List.of(2, 1));
    List<Lot> lots = List.of(new Lot(mutable), new Lot(List.of(4, 3)), new Lot(List.of()));

    Ranking ranking = client.<Ranking>ask(replyTo -> new Rank(lots, replyTo)).get();
    Lot streamed =
        client
            .<Source<Lot, NotUsed>>ask(replyTo -> new Echo(Source.single(lots.get(1)), replyTo))
            .get()
            .runWith(Sink.head(), mesh.node(caller).system())
            .toCompletableFuture()
            .get();

    Collections.reverse(ranking.lots());
    streamed.bids().add(5);
    assertThat(ranking.lots())
        .extracting(Lot::bids)
        .containsExactly(List.of(), List.of(3, 4), List.of(1, 2));
    assertThat(streamed.bids()).containsExactly(3, 4, 5);
    assertThat(mutable).containsExactly(2, 1);
  }

  @Test
  void operationsWithReferencesAreNotExposed(MeshCluster mesh) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(mesh.uri(mesh.node(0), "/cbor/followers"))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();

    assertThat(
            HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .statusCode())
        .isEqualTo(404);
    assertThatThrownBy(
            () ->
                MeshNode.builder()
                    .expose(Auction.contract("a"), http -> http.post("/seats", Enter.class)))
        .hasMessageContainingAll("Enter", "ActorRef");
  }

  @Test
  void unhandledClassMessageFailsItsCall(MeshCluster mesh) {
    assertThatThrownBy(() -> client(mesh, 1, "cbor").<Done>ask(Unsupported::new).get())
        .hasMessageContaining("handle");
  }

  private static ServiceClient<Command> client(MeshCluster mesh, int node, String service) {
    return mesh.node(node)
        .asService()
        .client(requireNonNull(CONTRACTS.get(service)))
        .withDeadline(TIMEOUT);
  }

  private static Set<ActorRef<News>> followers(ServiceClient<Command> client) throws Exception {
    return client.<Set<ActorRef<News>>>ask(Followers::new).get();
  }

  private static CompletableFuture<Raised> raise(Seat seat, int amount, ActorSystem<?> system) {
    return AskPattern.<Paddle, Raised>askWithStatus(
            seat.paddle(), replyTo -> new Raise(amount, replyTo), TIMEOUT, system.scheduler())
        .toCompletableFuture();
  }
}
