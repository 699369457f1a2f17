package io.actormesh.samples.storefront;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.samples.storefront.Orders.Command;
import io.actormesh.samples.storefront.Orders.Follow;
import io.actormesh.samples.storefront.Orders.OrderStatus;
import io.actormesh.samples.storefront.Orders.Report;
import io.actormesh.samples.storefront.Orders.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.testkit.javadsl.EventSourcedBehaviorTestKit;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Tests the order entity with an in-memory journal, without a mesh. */
class OrdersTest {

  private static final ActorTestKit KIT = ActorTestKit.create(EventSourcedBehaviorTestKit.config());
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final TestProbe<StatusReply<OrderStatus>> reporter = KIT.createTestProbe();
  private final TestProbe<StatusReply<Source<OrderStatus, NotUsed>>> follower =
      KIT.createTestProbe();

  private String id;
  private ActorRef<Command> order;

  @BeforeEach
  void place(TestInfo test) {
    id = test.getTestMethod().orElseThrow().getName();
    order = KIT.spawn(Orders.create(id));
  }

  @AfterAll
  static void shutDown() {
    KIT.shutdownTestKit();
  }

  @Test
  void followerReceivesPastAndFutureStatusesUntilOrderFinishes() throws Exception {
    report(Step.RESERVED, "north");
    SinkQueueWithCancel<OrderStatus> statuses = queue(follow(Optional.empty()));
    assertThat(next(statuses)).contains(new OrderStatus(1, Step.RESERVED, "north"));

    report(Step.PLACED, "9 cents, ünd\nmore");
    assertThat(next(statuses)).contains(new OrderStatus(2, Step.PLACED, "9 cents, ünd\nmore"));
    report(Step.DELIVERED, "");

    assertThat(next(statuses)).contains(new OrderStatus(3, Step.DELIVERED, ""));
    assertThat(next(statuses)).isEmpty();
  }

  @Test
  void followerResumesAfterEntityRestart() {
    report(Step.RESERVED, "north");
    report(Step.REFUSED, "Price not available");
    KIT.stop(order);
    order = KIT.spawn(Orders.create(id));

    assertThat(all(follow(Optional.of(1))))
        .containsExactly(new OrderStatus(2, Step.REFUSED, "Price not available"));
    assertThat(all(follow(Optional.of(2)))).isEmpty();
    assertThat(all(follow(Optional.of(99)))).isEmpty();
  }

  @Test
  void duplicateReportIsRecordedOnce() {
    report(Step.RESERVED, "north");
    OrderStatus first = report(Step.SCANNED, "depot 1").getValue();

    assertThat(report(Step.SCANNED, "depot 1").getValue()).isEqualTo(first);
    assertThat(report(Step.SCANNED, "depot 2").getValue().number()).isEqualTo(3);
  }

  @Test
  void rejectsReportForFinishedOrUnknownOrder() {
    String unknown = "Order not found: " + id;
    assertThat(report(Step.PACKED, "").getError()).hasMessage(unknown);
    order.tell(new Follow(id, Optional.empty(), follower.ref()));
    assertThat(follower.receiveMessage().getError()).hasMessage(unknown);

    report(Step.REFUSED, "Price not available");

    assertThat(report(Step.PACKED, "").getError())
        .hasMessage("Order " + id + " has already been delivered or rejected");
  }

  private StatusReply<OrderStatus> report(Step step, String note) {
    order.tell(new Report(id, step, note, Optional.empty(), reporter.ref()));
    return reporter.receiveMessage();
  }

  private Source<OrderStatus, NotUsed> follow(Optional<Integer> after) {
    order.tell(new Follow(id, after, follower.ref()));
    return follower.receiveMessage().getValue();
  }

  private static SinkQueueWithCancel<OrderStatus> queue(Source<OrderStatus, NotUsed> statuses) {
    return statuses.toMat(Sink.queue(), Keep.right()).run(KIT.system());
  }

  private static Optional<OrderStatus> next(SinkQueueWithCancel<OrderStatus> statuses) {
    return statuses.pull().toCompletableFuture().orTimeout(20, SECONDS).join();
  }

  private static List<OrderStatus> all(Source<OrderStatus, NotUsed> statuses) {
    return statuses
        .completionTimeout(TIMEOUT)
        .runWith(Sink.seq(), KIT.system())
        .toCompletableFuture()
        .join();
  }
}
