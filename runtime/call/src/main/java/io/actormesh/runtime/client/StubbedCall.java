package io.actormesh.runtime.client;

import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Phase;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.grpc.DeclaredErrors;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.host.refusal.RelayedFailures;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.Done;
import org.apache.pekko.pattern.StatusReply;
import org.jetbrains.annotations.ApiStatus;

/**
 * A call to a stub. It converts the stub's replies and exceptions into the outcomes that the caller
 * of a hosted service receives. The first outcome completes the call. Thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class StubbedCall<C> {

  private final Call<C> call;

  StubbedCall(Call<C> call) {
    this.call = call;
  }

  /** Fails the call and returns false if a client would not send it to a hosted service. */
  boolean admit() {
    call.preparePick(call.startedNanos);
    if (call.idempotency != null && call.idempotency.rejectIfInvalid()) {
      return false;
    }
    String key = call.entityKey();
    Optional<String> problem =
        call.target
            .route()
            .validateKey(call)
            .or(() -> key == null ? Optional.empty() : HeldPartitions.validateKey("key", key));
    problem.ifPresent(this::failForKey);
    return problem.isEmpty();
  }

  public Operation<C> operation() {
    return call.target.operation();
  }

  /** Returns the message, whose reply reference is a placeholder. */
  public C message() {
    return call.message;
  }

  /** Returns the entity key. If the call has none, fails the call and returns empty. */
  public Optional<String> requireKey() {
    Optional<String> key = Optional.ofNullable(call.resolveEntityKey()).map(Object::toString);
    if (key.isEmpty()) {
      failForKey("the call has no key (expected: a client that forKey has returned)");
    }
    return key;
  }

  private void failForKey(String problem) {
    call.fail(FailureCode.BAD_REQUEST, Started.NO, "Invalid entity key: " + problem + ".", null);
  }

  /** Returns the context that the handler of a hosted service would have. */
  public CallContext context() {
    return new CallContext(
        call.target.key().service(),
        call.operation(),
        call.caller,
        call.priority,
        call.deadlineNanos,
        call.earlierAttempts + 1,
        call.trace,
        call.identity,
        call.baggage,
        call.given.inherited(),
        null);
  }

  /** Returns whether this is a one-way call of a delivery, which waits for the stub's handler. */
  public boolean awaitsHandler() {
    return operation().oneWay() && call.delivery != null;
  }

  /** Completes a one-way call whose handler has returned, unless the call has failed. */
  public void onHandled() {
    if (awaitsHandler()) {
      call.succeed(Done.getInstance());
    }
  }

  /**
   * Completes a one-way call outside a delivery, or lets an actor reference send its next message.
   */
  public void onDelivered() {
    Runnable next = call.onDelivered;
    if (operation().oneWay() && !awaitsHandler()) {
      call.succeed(Done.getInstance());
    } else if (next != null && !call.isCompleted()) {
      next.run();
    }
  }

  /** Completes the call with a message that was sent to its reply reference. */
  public void reply(Object reply) {
    Refusal relayed = RelayedFailures.toRefusal(reply, call.delivery != null);
    if (relayed != null) {
      refuse(relayed);
    } else if (!(reply instanceof StatusReply<?> status)) {
      call.succeed(reply);
    } else if (status.isSuccess()) {
      call.succeed(status.getValue());
    } else {
      reject(status.getError());
    }
  }

  /**
   * Fails the call. Unlike a hosted service, a stub can choose the code, with a failure that does
   * not come from another call.
   */
  public void fail(Throwable error) {
    Throwable cause = RelayedFailures.unwrap(error);
    if (RelayedFailures.isRejection(cause)
        || operation().errors().values().stream().anyMatch(t -> t.rawType() == cause.getClass())) {
      reject(cause);
    } else if (cause instanceof MeshFailure chosen && chosen.detail().operation().isEmpty()) {
      Duration retryAfter = chosen.retryAfter().orElse(null);
      call.fail(chosen.code(), chosen.started(), chosen.detail().message(), retryAfter);
    } else {
      refuse(RelayedFailures.ofException(cause, call.delivery != null));
    }
  }

  /** Fails the call because the stub's behavior has not handled the message. */
  public void failUnhandled() {
    refuse(RefusalMessages.unhandled(call.operation()));
  }

  /** Fails the call because its deadline has expired in the given phase. */
  public void expire(Phase phase) {
    boolean unsent = phase == Phase.UNSENT;
    String text =
        unsent
            ? "The deadline expired before the call was sent."
            : "The stub did not reply before the deadline.";
    if (!call.isCompleted()) {
      call.fail(
          new DeadlineExceeded(
              call.detail(FailureCode.DEADLINE, unsent ? Started.NO : Started.YES, text, null),
              phase));
    }
  }

  private void reject(Throwable error) {
    try {
      String text =
          DeclaredErrors.textOf(
              operation().errors(), RelayedFailures.toErrorReply(error).getError());
      call.fail(FailureCode.REJECTED, Started.YES, text, null);
    } catch (CodecException e) {
      refuse(Refusal.of(RefusalReason.REPLY_NOT_SERIALIZABLE, String.valueOf(e.getMessage())));
    }
  }

  private void refuse(Refusal refusal) {
    call.fail(AttemptFailure.of(refusal).toFailure(call));
  }
}
