package io.actormesh.samples.demo;

import io.actormesh.samples.demo.ShopRequest.Order;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How a request ended.
 *
 * @param client the number of the customer
 * @param ingress the node that the request was sent to
 * @param operation the service and operation behind it
 * @param order the order to be placed; null for every other request
 * @param startNanos when the customer sent it
 * @param endNanos when the customer had the answer, or gave up
 * @param ending how it ended
 * @param code the stable code of a failure; the warehouse of a placed order; else empty
 * @param started what the failure says of whether work was begun: {@code no}, {@code maybe}, {@code
 *     yes}; else empty
 * @param detail what else was said about a failure
 */
record Outcome(
    int client,
    String ingress,
    String operation,
    @Nullable Order order,
    long startNanos,
    long endNanos,
    Ending ending,
    String code,
    String started,
    String detail) {

  /** How a request can end. */
  enum Ending {
    /** Successfully. */
    ANSWERED,
    /** Refused by the shop as it should be: pianos are not sold online. */
    REFUSED,
    /** With a failure that carries a stable code. */
    FAILED,
    /** With a failure that has no stable code. */
    UNTYPED,
    /** The connection broke before the answer. */
    LOST,
    /** No response arrived, not even long after the deadline. */
    UNANSWERED
  }

  boolean failed() {
    return ending != Ending.ANSWERED && ending != Ending.REFUSED;
  }

  Duration took() {
    return Duration.ofNanos(endNanos - startNanos);
  }
}
