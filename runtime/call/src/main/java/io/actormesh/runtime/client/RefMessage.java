package io.actormesh.runtime.client;

import io.actormesh.router.cluster.ServiceRoute;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Phase;
import io.actormesh.runtime.failure.Started;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A message that was sent to a client's actor reference. Each transmission is a copy of a call that
 * was created on the sending thread, and therefore has the sender's context.
 */
final class RefMessage<C> implements BufferedMessage {

  /**
   * The default timeout of a one-way message, which has to outlast a failover or a slow handler.
   */
  private static final Duration ONE_WAY_TIMEOUT = Duration.ofMinutes(5);

  /**
   * The temporary failures. A rate limit is not among them, because a user who exceeds it would
   * delay the messages of all other users.
   */
  private static final Set<FailureCode> TEMPORARY =
      EnumSet.of(
          FailureCode.QUEUE_FULL,
          FailureCode.OVERLOADED,
          FailureCode.NO_CREDIT,
          FailureCode.CALLER_LIMIT,
          FailureCode.MOVING_LIMIT,
          FailureCode.DRAINING,
          FailureCode.NO_ROUTE,
          FailureCode.ENDPOINT_LOST);

  private final Call<C> template;
  private final C message;
  private final CallDefaults defaults;
  private final CallCompletionListener<C> listener;
  private final ServiceRoute route;
  private final boolean oneWay;

  /**
   * Creates a message.
   *
   * @param template a call that has not started and that completes with {@code listener}
   * @param listener receives the final outcome
   */
  RefMessage(
      Call<C> template, C message, CallDefaults defaults, CallCompletionListener<C> listener) {
    this.template = template;
    this.message = message;
    this.defaults = defaults;
    this.listener = listener;
    this.route = template.target.route();
    this.oneWay = template.target.operation().oneWay();
  }

  /** Adds this message to the buffer, unless it neither waits for others nor holds others back. */
  void submit(TellBuffer buffer) {
    if (template.invalid != null || (!awaitsDelivery() && !buffer.hasMessages(target()))) {
      template.start();
    } else {
      buffer.add(this);
    }
  }

  /** Returns false for a request to a stateless service, which is not retried by the buffer. */
  private boolean awaitsDelivery() {
    return oneWay || route.isStateful();
  }

  @Override
  public Target target() {
    String key = Objects.toString(template.resolveEntityKey(), null);
    return new Target(defaults.owner(), template.target.key().service(), key);
  }

  @Override
  public Mode mode() {
    if (!mayBeStateful()) {
      return Mode.UNORDERED;
    }
    // The retry of a call that may have run must not follow later messages. A stream cannot be
    // resent.
    return template.policy.idempotent()
            || template.idempotency != null
            || template.argument != null
            || !awaitsDelivery()
        ? Mode.ALONE
        : Mode.WINDOWED;
  }

  private boolean mayBeStateful() {
    return route.endpoints().endpoints().isEmpty() || route.isStateful();
  }

  @Override
  public long deadlineNanos(long startNanos) {
    // The parent call does not wait for a one-way message, except in the delivery of an event.
    boolean awaited = !oneWay || template.delivery != null;
    Duration timeout = defaults.deadline();
    if (timeout == null) {
      Duration configured = template.policy.deadline();
      timeout = awaited || configured.compareTo(ONE_WAY_TIMEOUT) > 0 ? configured : ONE_WAY_TIMEOUT;
    }
    long deadline = startNanos + timeout.toNanos();
    CallContext parent = awaited && !defaults.detached() ? template.parentContext : null;
    return parent != null && parent.deadlineNanos() - deadline < 0
        ? parent.deadlineNanos()
        : deadline;
  }

  @Override
  public void send(Turn turn, long nowNanos, long deadlineNanos) {
    boolean awaitsDelivery = awaitsDelivery();
    boolean ordered = turn.order().previous() != 0 || (awaitsDelivery && mayBeStateful());
    Call<C> call =
        template.copy(
            message,
            ordered ? template.given.withOrder(turn.order()) : template.given,
            nowNanos,
            deadlineNanos,
            (completed, outcome) -> {
              if (!(awaitsDelivery && trySendAgain(turn, outcome.failure()))) {
                turn.end(
                    wasDelivered(outcome.failure()) ? receiptOf(completed) : Receipt.UNCONFIRMED);
                listener.onCompleted(completed, outcome);
              }
            });
    if (ordered) {
      call.onDelivered = () -> turn.end(receiptOf(call));
    }
    try {
      call.start();
    } catch (RuntimeException e) {
      call.fail(FailureCode.INTERNAL, Started.MAYBE, "Failed to send the message: " + e, null);
    }
    if (!awaitsDelivery) {
      turn.end(Receipt.UNCONFIRMED);
    }
  }

  private static boolean trySendAgain(Turn turn, @Nullable MeshFailure failure) {
    if (failure == null || failure.started() != Started.NO) {
      return false;
    }
    return turn.order().previous() != 0
        ? turn.requeue()
        : TEMPORARY.contains(failure.code()) && turn.retry();
  }

  private static Receipt receiptOf(Call<?> delivered) {
    CallAttempt<?> attempt = delivered.current;
    return attempt != null && attempt.isKeptInOrder()
        ? Receipt.DELIVERED_IN_ORDER
        : Receipt.DELIVERED;
  }

  private static boolean wasDelivered(@Nullable MeshFailure failure) {
    return failure == null
        || (failure.started() == Started.YES && failure.code() != FailureCode.DEADLINE);
  }

  @Override
  public void drop(Drop reason, long nowNanos) {
    Call<C> call =
        template.copy(message, template.given, template.startedNanos, nowNanos, listener);
    // The call path rejects an invalid call, and records the failure in metrics, traces and taps.
    call.invalid =
        switch (reason) {
          case TARGET_FULL -> overflow(call, "the target", TellBuffer.MAX_PER_TARGET);
          case NODE_FULL -> overflow(call, "this node", TellBuffer.MAX_PER_NODE);
          case EXPIRED ->
              new DeadlineExceeded(
                  detail(
                      call,
                      FailureCode.DEADLINE,
                      "The deadline expired while the message waited behind earlier messages."),
                  Phase.UNSENT);
          case STOPPED ->
              MeshFailure.of(
                  detail(
                      call,
                      FailureCode.DRAINING,
                      "This node stopped before the message was delivered."));
        };
    call.start();
  }

  private static MeshFailure overflow(Call<?> call, String scope, int capacity) {
    String text =
        "The ActorRef buffer of "
            + scope
            + " is full (at most "
            + capacity
            + " messages). Send more slowly, or wait for a reply between batches.";
    return MeshFailure.of(detail(call, FailureCode.CALLER_LIMIT, text));
  }

  private static FailureDetail detail(Call<?> call, FailureCode code, String text) {
    return call.detail(code, Started.NO, text, null);
  }
}
