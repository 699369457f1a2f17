package io.actormesh.samples.storefront;

import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.samples.storefront.Orders.Reported;
import io.actormesh.samples.storefront.Orders.Step;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * The consumer that credits loyalty points for each placed order. An event can be delivered more
 * than once, but its points are credited exactly once: {@link Loyalty.Credit} is deduplicated, and
 * the mesh derives the call's idempotency key from the event.
 */
final class OrderRewards {

  static final EventConsumer<Reported> CONSUMER =
      EventConsumer.fromNow("order-rewards", Orders.CONTRACT, Reported.class);

  private static final int POINTS_PER_ORDER = 10;

  private OrderRewards() {}

  static CompletionStage<Done> handle(Event<Reported> event, ServiceClients clients) {
    Reported reported = event.value();
    if (reported.step() != Step.PLACED || reported.customer().isEmpty()) {
      return CompletableFuture.completedStage(Done.getInstance());
    }
    String customer = reported.customer().get();
    return clients
        .client(Loyalty.CONTRACT)
        .ask(replyTo -> new Loyalty.Credit(customer, POINTS_PER_ORDER, replyTo));
  }
}
