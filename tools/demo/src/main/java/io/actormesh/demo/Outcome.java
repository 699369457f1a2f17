package io.actormesh.demo;

import io.actormesh.demo.ShopRequest.Order;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a customer's request.
 *
 * @param client the number of the customer
 * @param ingress the node that the request was sent to
 * @param operation the service and operation that handle the request
 * @param order the order that the request places, or null for any other request
 * @param startNanos the time at which the customer sent the request
 * @param endNanos the time at which the customer received the response or gave up
 * @param kind the kind of outcome
 * @param code the error code of a failure, the warehouse of a placed order, or an empty string
 * @param started whether an instance had started to process a failed request ({@code no}, {@code
 *     maybe} or {@code yes}), or an empty string
 * @param detail the detail message of a failure
 */
record Outcome(
    int client,
    String ingress,
    String operation,
    @Nullable Order order,
    long startNanos,
    long endNanos,
    Kind kind,
    String code,
    String started,
    String detail) {

  /** The classification of an outcome. */
  enum Kind {
    /** The request succeeded. */
    SUCCEEDED,
    /**
     * The shop rejected the order as expected, because its total exceeds the limit for online
     * orders.
     */
    REJECTED,
    /** The request failed with an error code. */
    FAILED,
    /** The request failed without an error code. */
    NO_ERROR_CODE,
    /** The connection broke before the response arrived. */
    LOST,
    /**
     * No response arrived before the client's timeout, which is three times the request's deadline.
     */
    NO_RESPONSE
  }

  boolean failed() {
    return kind != Kind.SUCCEEDED && kind != Kind.REJECTED;
  }

  Duration latency() {
    return Duration.ofNanos(endNanos - startNanos);
  }
}
