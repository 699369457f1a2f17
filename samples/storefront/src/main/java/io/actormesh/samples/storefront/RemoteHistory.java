package io.actormesh.samples.storefront;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.samples.storefront.Orders.OrderStatus;
import io.actormesh.samples.storefront.Orders.Report;
import io.actormesh.samples.storefront.Orders.Step;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.Done;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records order steps by calling the {@link Orders} service through the mesh.
 *
 * @param orders the client of the order service
 */
record RemoteHistory(ServiceClient<Orders.Command> orders) {

  private static final Logger LOG = LoggerFactory.getLogger(RemoteHistory.class);

  /**
   * The deadline for recording a step. It is long because the order's entity may be moving to
   * another node.
   */
  private static final Duration WRITE_DEADLINE = Duration.ofSeconds(30);

  /**
   * The maximum time that checkout waits for a step to be recorded, so that a slow write does not
   * delay the reply to the customer.
   */
  private static final Duration CONFIRMATION_TIMEOUT = Duration.ofMillis(250);

  /** Records a step. The stage never fails, so the order proceeds without the record. */
  CompletionStage<Done> write(Checkout.PlaceOrder order, Step step, String note) {
    String orderId = order.orderId();
    return orders
        .detached(WRITE_DEADLINE)
        .<OrderStatus>askWithStatus(
            replyTo -> new Report(orderId, step, note, order.customer(), replyTo))
        .handle(
            (written, failure) -> {
              if (failure != null) {
                LOG.warn(
                    "Failed to record step {} of order {}: {}", step, orderId, Reasons.of(failure));
              }
              return Done.getInstance();
            })
        .toCompletableFuture()
        .completeOnTimeout(
            Done.getInstance(), CONFIRMATION_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }
}
