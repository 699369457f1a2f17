package io.actormesh.runtime.contract;

import java.time.Duration;

/** The checks of an operation that is declared with {@link OperationBuilder#deduplicated}. */
final class DeduplicationRules {

  private static final Duration MIN_RETENTION = Duration.ofSeconds(1);
  private static final Duration MAX_RETENTION = Duration.ofDays(3650);

  private DeduplicationRules() {}

  static void check(Operation<?> operation, ContractFindings findings) {
    Duration retention = operation.idempotencyKeyRetention().orElse(null);
    String where = operation.messageType().getSimpleName();
    if (operation.forwardsIdempotencyKey() && (retention != null || operation.streamsArgument())) {
      findings.add(
          where,
          "an operation that is deduplicated or has a streamed argument cannot forward its idempotency key",
          "remove forwardIdempotencyKey()");
    }
    if (retention == null) {
      if (operation.requiresIdempotencyKey()) {
        findings.add(
            where,
            "the operation requires an idempotency key, but is not deduplicated",
            "add deduplicated(retention), or remove requireIdempotencyKey()");
      }
      return;
    }

    if (retention.compareTo(MIN_RETENTION) < 0 || retention.compareTo(MAX_RETENTION) > 0) {
      findings.add(
          where,
          "the retention " + retention + " of the deduplicated operation is out of range",
          "use a retention from 1 second to 3650 days");
    }
    if (operation.oneWay()) {
      findings.add(
          where,
          "a one-way operation cannot be deduplicated, because its call completes before its"
              + " events are persisted",
          "add a component ActorRef<Done> replyTo, and reply after persisting");
    }
    if (operation.streamsArgument() || operation.streamsReply()) {
      findings.add(
          where,
          "an operation with a stream cannot be deduplicated, because a stream cannot be stored",
          "remove deduplicated(...), or use a List instead of the Source");
    }
    if (operation.usesReferences()) {
      findings.add(
          where,
          "an operation with an ActorRef other than its reply reference cannot be deduplicated",
          "remove deduplicated(...), or remove the reference from the message and the reply");
    }
  }
}
