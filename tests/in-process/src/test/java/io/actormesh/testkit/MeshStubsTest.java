package io.actormesh.testkit;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.client.MeshFuture;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.Overloaded;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.testkit.Prices.GetPrice;
import io.actormesh.testkit.Prices.Refresh;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Tests stubbed clients without a mesh. */
class MeshStubsTest {

  private static final ActorTestKit KIT = ActorTestKit.create();

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @Test
  void probeReceivesRequestAndReplies() throws Exception {
    TestProbe<Prices.Command> probe = KIT.createTestProbe();
    ServiceClient<Prices.Command> prices = MeshStubs.client(Prices.CONTRACT, probe.ref());

    CompletableFuture<Long> price = prices.asService().ask(r -> new GetPrice("mug", r));
    probe.expectMessageClass(GetPrice.class).replyTo().tell(900L);

    assertThat(price.get(30, SECONDS)).isEqualTo(900);
  }

  @Test
  void behaviorTestKitSeesCallsAndRepliesSynchronously() {
    TestInbox<Prices.Command> inbox = TestInbox.create();
    TestInbox<Long> caller = TestInbox.create();
    var kit =
        BehaviorTestKit.create(
            Prices.forwarding(MeshStubs.client(Prices.CONTRACT, inbox.getRef())));

    kit.run(new GetPrice("mug", caller.getRef()));
    ((GetPrice) inbox.receiveMessage()).replyTo().tell(900L);

    caller.expectMessage(900L);
  }

  @Test
  void referenceRepliesToTestInbox() {
    TestInbox<Long> caller = TestInbox.create();
    var prices =
        MeshStubs.client(Prices.CONTRACT, message -> Prices.handle(message, 900)).asService();

    prices.ref().tell(new GetPrice("mug", caller.getRef()));

    caller.expectMessage(900L);
  }

  @Test
  void stubChoosesTheFailureCode() {
    AtomicReference<FailureCode> next = new AtomicReference<>();
    ServiceClient<Prices.Command> prices =
        MeshStubs.client(
                Prices.CONTRACT,
                message -> {
                  throw MeshStubs.failure(requireNonNull(next.get()));
                })
            .asService();

    for (FailureCode code : FailureCode.values()) {
      next.set(code);
      assertThatThrownBy(() -> Prices.price(prices))
          .cause()
          .hasSameClassAs(MeshStubs.failure(code))
          .hasMessageStartingWith(code.code() + ": prices/");
      assertThat(prices.tell(new Refresh(1))).isCompletedExceptionally();
    }
  }

  @Test
  void referenceKeepsTheOrderOfMessagesAndRelaysReplies() {
    TestProbe<Prices.Command> probe = KIT.createTestProbe();
    TestProbe<Long> caller = KIT.createTestProbe();
    ActorRef<Prices.Command> prices =
        MeshStubs.client(Prices.CONTRACT, probe.ref()).asService().ref();

    List<Refresh> sent = IntStream.range(0, 200).mapToObj(Refresh::new).toList();
    sent.forEach(prices::tell);
    prices.tell(new GetPrice("mug", caller.ref()));

    assertThat(probe.receiveSeveralMessages(200)).isEqualTo(sent);
    probe.expectMessageClass(GetPrice.class).replyTo().tell(900L);
    caller.expectMessage(900L);
  }

  @Test
  void keyedClientPassesTheKeyAndRequiresAValidOne() throws Exception {
    ServiceClient<Prices.Command> prices =
        MeshStubs.keyedClient(
                Prices.CONTRACT, (key, message) -> Prices.handle(message, key.length()))
            .asService();

    assertThat(Prices.price(prices.forKey("north"))).isEqualTo(5);
    assertThatThrownBy(() -> Prices.price(prices)).hasMessageContaining("MESH-BAD-REQUEST");
    assertThatThrownBy(() -> Prices.price(prices.forKey("")))
        .hasMessageContaining("MESH-BAD-REQUEST");
  }

  @Test
  void probeFailsTheCallThroughItsReplyReference() {
    TestProbe<Prices.Command> probe = KIT.createTestProbe();
    CompletableFuture<Long> price =
        MeshStubs.client(Prices.CONTRACT, probe.ref()).asService().ask(r -> new GetPrice("mug", r));

    MeshReplies.fail(
        probe.expectMessageClass(GetPrice.class).replyTo(),
        MeshStubs.failure(FailureCode.RATE_LIMIT));

    assertThatThrownBy(() -> price.get(30, SECONDS)).hasMessageContaining("MESH-RATE-LIMIT");
  }

  @Test
  void futuresForMocksAreComplete() {
    MeshFuture<Long> reply = MeshStubs.completedFuture(900L);
    MeshFuture<Long> failure = MeshStubs.failedFuture(MeshStubs.failure(FailureCode.OVERLOADED));

    assertThat(reply.thenApplyAsync(cents -> cents + 1).join()).isEqualTo(901);
    assertThatThrownBy(failure::join).hasCauseInstanceOf(Overloaded.class);
  }
}
