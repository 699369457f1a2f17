package io.actormesh.samples.storefront;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.samples.storefront.Checkout.PlaceOrder;
import io.actormesh.samples.storefront.Checkout.Receipt;
import io.actormesh.samples.storefront.Inventory.Reserved;
import io.actormesh.samples.storefront.Pricing.Price;
import io.actormesh.testkit.MeshStubs;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class CheckoutTest {

  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final List<Line> MUGS = List.of(new Line("mug", 2));

  private final TestProbe<StatusReply<Receipt>> customer = KIT.createTestProbe();
  private final List<String> stockCalls = new CopyOnWriteArrayList<>();
  private final List<String> history = new CopyOnWriteArrayList<>();

  @AfterAll
  static void shutDown() {
    KIT.shutdownTestKit();
  }

  @Test
  void repliesWithWarehouseAndPrice() {
    StatusReply<Receipt> reply =
        order(CompletableFuture.completedStage(new Price(1_800)), reserved());

    assertThat(reply.getValue()).isEqualTo(new Receipt("order-1", "north", 1_800));
    assertThat(stockCalls).containsExactly("reserve order-1");
    assertThat(history).containsExactly("order-1 RESERVED north", "order-1 PLACED 1800 cents");
  }

  @Test
  void returnsItemsToStockWhenPricingFails() {
    StatusReply<Receipt> reply = order(failed("Price not available"), reserved());

    assertThat(reply.getError()).hasMessage("Failed to calculate the price: Price not available");
    await()
        .untilAsserted(
            () -> assertThat(stockCalls).containsExactly("reserve order-1", "restock order-1"));
    assertThat(history)
        .containsExactly(
            "order-1 RESERVED north",
            "order-1 REFUSED Failed to calculate the price: Price not available");
  }

  @Test
  void returnsNothingToStockWhenReservationFails() {
    StatusReply<Receipt> reply = order(failed("never called"), failed("Insufficient stock"));

    assertThat(reply.getError()).hasMessage("Failed to reserve the items: Insufficient stock");
    assertThat(stockCalls).containsExactly("reserve order-1");
    assertThat(history)
        .containsExactly("order-1 REFUSED Failed to reserve the items: Insufficient stock");
  }

  private StatusReply<Receipt> order(
      CompletionStage<Price> price, CompletionStage<Reserved> reservation) {
    ServiceClients clients =
        MeshStubs.clients(
            MeshStubs.client(Inventory.CONTRACT, command -> onStockCall(command, reservation)),
            MeshStubs.client(
                Pricing.CONTRACT,
                quote -> MeshReplies.replyWithStatus(((Pricing.Quote) quote).replyTo(), price)),
            MeshStubs.client(Orders.CONTRACT, report -> onReport((Orders.Report) report)));
    KIT.spawn(Checkout.create(clients))
        .tell(new PlaceOrder("order-1", MUGS, Optional.empty(), customer.getRef()));
    return customer.receiveMessage();
  }

  private void onStockCall(Inventory.Command command, CompletionStage<Reserved> reservation) {
    if (command instanceof Inventory.Reserve reserve) {
      stockCalls.add("reserve " + reserve.orderId());
      MeshReplies.replyWithStatus(reserve.replyTo(), reservation);
    } else {
      stockCalls.add("restock " + ((Inventory.PutBack) command).orderId());
    }
  }

  /** Fails each report, which must not affect the order. */
  private void onReport(Orders.Report report) {
    history.add(report.id() + " " + report.step() + " " + report.note());
    report.replyTo().tell(StatusReply.error("The history is unavailable"));
  }

  private static CompletionStage<Reserved> reserved() {
    return CompletableFuture.completedStage(new Reserved("north"));
  }

  private static <T> CompletionStage<T> failed(String reason) {
    return CompletableFuture.failedStage(new StatusReply.ErrorMessage(reason));
  }
}
