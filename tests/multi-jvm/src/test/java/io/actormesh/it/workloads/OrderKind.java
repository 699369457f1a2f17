package io.actormesh.it.workloads;

import io.actormesh.it.workloads.WorkflowWorkload.Services;
import java.util.List;

/** The kinds of orders. Each selects a behavior of the customer or of the {@link Partner}. */
enum OrderKind {
  /** The customer approves the order after the charge. */
  SHIPPED,
  /** The charge takes effect, but its first two attempts get 503. */
  FLAKY,
  /** The shipment takes effect but gets 504, and its first retry gets 409. */
  IN_PROGRESS,
  /** The first attempt of the charge gets 401. */
  UNAUTHORIZED_ONCE,
  /** The partner does not handle the charge until the approval has been accepted. */
  APPROVED_EARLY,
  /** The charge gets 402. */
  DECLINED,
  /** The shipment gets 422. */
  NOT_SHIPPABLE,
  /** The charge takes effect, but every attempt gets 503. */
  DOWN,
  /** The customer never approves the order. */
  NOT_APPROVED,
  /** The customer cancels the order after the reservation. */
  CANCELED;

  private static final List<String> DELIVERED = List.of("reserve", "charge", "ship");
  private static final List<String> RELEASED = List.of("reserve", "release");
  private static final List<String> REFUNDED = List.of("reserve", "charge", "refund", "release");
  private static final List<String> VOIDED = List.of("reserve", "refund", "release");

  static OrderKind of(String id) {
    return valueOf(id.substring(0, id.indexOf('-')));
  }

  /** Returns the workflow of an order. Only orders that must time out have short limits. */
  static String workflowOf(String id) {
    if (id.contains(Services.PATIENT_ORDERS)) {
      return Services.PATIENT_ORDERS;
    }
    return of(id) == DOWN || of(id) == NOT_APPROVED ? Services.URGENT_ORDERS : Services.ORDERS;
  }

  String finalPhase() {
    return validEffects().contains(DELIVERED) ? "COMPLETED" : "COMPENSATED";
  }

  /** Returns the sequences of effects that the partner may have recorded for a finished order. */
  List<List<String>> validEffects() {
    return switch (this) {
      case SHIPPED, FLAKY, IN_PROGRESS, UNAUTHORIZED_ONCE, APPROVED_EARLY -> List.of(DELIVERED);
      // A crash can hide an attempt of the charge, which the workflow then voids.
      case DECLINED -> List.of(RELEASED, VOIDED);
      case NOT_SHIPPABLE -> List.of(REFUNDED);
      // The limit of the charge can expire before its first attempt reaches the partner, or during
      // an outage of the database before that attempt begins.
      case DOWN, NOT_APPROVED -> List.of(REFUNDED, VOIDED, RELEASED);
      // A cancellation also ends the retries of a charge that has not reached the partner.
      case CANCELED -> List.of(RELEASED, REFUNDED, VOIDED);
    };
  }
}
