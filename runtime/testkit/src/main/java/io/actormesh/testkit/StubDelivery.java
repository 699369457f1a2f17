package io.actormesh.testkit;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.StubbedCall;
import io.actormesh.runtime.context.StubbedRequests;
import io.actormesh.runtime.context.WorkScope;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Phase;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.pattern.Patterns;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;

/**
 * A call on its way to a stub.
 *
 * @param message the message, whose reply reference completes the call
 */
record StubDelivery<C>(StubbedCall<C> call, C message) {

  private static final Logger LOG = LoggerFactory.getLogger(StubDelivery.class);

  private static final ExecutionContext CALLING_THREAD =
      ExecutionContext.fromExecutor(Runnable::run);

  /** The time after the deadline for which a reply reference stays valid. */
  private static final Duration REPLY_MARGIN = Duration.ofSeconds(1);

  /** The maximum timeout of a reply reference, because Pekko's scheduler rejects long delays. */
  private static final Duration MAX_TIMEOUT = Duration.ofDays(1);

  /** Returns a stub that passes each call to the receiver, on the calling thread. */
  @SuppressWarnings("unchecked") // The protocol of the call is checked first.
  static <C> Consumer<StubbedCall<?>> to(
      ServiceContract<C> contract, Consumer<StubDelivery<C>> receiver) {
    return call -> {
      if (contract.protocol().isInstance(call.message())) {
        start((StubbedCall<C>) call, receiver);
      } else {
        String text =
            "The stub cannot receive %s (expected: a %s)"
                .formatted(call.message().getClass().getName(), contract.protocol().getName());
        call.fail(MeshFailure.of(FailureDetail.of(FailureCode.INCOMPATIBLE, "", "", text)));
      }
    };
  }

  private static <C> void start(StubbedCall<C> call, Consumer<StubDelivery<C>> receiver) {
    long remainingNanos = remainingNanos(call);
    if (remainingNanos <= 0) {
      call.expire(Phase.UNSENT);
      return;
    }
    Operation<C> operation = call.operation();
    C message =
        operation.oneWay()
            ? call.message()
            : operation.withReplyTo(
                call.message(), newReplyRef(call, Duration.ofNanos(remainingNanos)));
    if (call.awaitsHandler()) {
      // The timer has no effect on a completed call.
      var unused =
          expireAfter(call, Duration.ofNanos(Math.min(remainingNanos, MAX_TIMEOUT.toNanos())));
    }
    receiver.accept(new StubDelivery<>(call, message));
    call.onDelivered();
  }

  private static long remainingNanos(StubbedCall<?> call) {
    return call.context().deadlineNanos() - Timers.system().nowNanos();
  }

  /** Uses the reference of a Pekko ask, to which {@code MeshReplies} can also send a failure. */
  private static ActorRef<Object> newReplyRef(StubbedCall<?> call, Duration remaining) {
    Duration timeout = remaining.compareTo(MAX_TIMEOUT) < 0 ? remaining : MAX_TIMEOUT;
    List<ActorRef<Object>> created = new ArrayList<>();
    Future<Object> reply =
        Patterns.askWithReplyTo(
            Adapter.toClassic(StubSystem.INSTANCE.ignoreRef()),
            replyTo -> {
              created.add(Adapter.toTyped(replyTo));
              return Done.getInstance();
            },
            timeout.plus(REPLY_MARGIN).toMillis());
    Timers.Timer deadline = expireAfter(call, timeout);
    // The Java form of this future would run the callback on another thread.
    reply.onComplete(
        outcome -> {
          deadline.cancel();
          if (remainingNanos(call) <= 0) {
            call.expire(Phase.RUNNING);
          } else if (outcome.isSuccess()) {
            call.reply(outcome.get());
          } else {
            call.fail(outcome.failed().get());
          }
          return Done.getInstance();
        },
        CALLING_THREAD);
    StubbedRequests.add(created.get(0), call.context());
    return created.get(0);
  }

  private static Timers.Timer expireAfter(StubbedCall<?> call, Duration timeout) {
    // The timer thread is shared, so it must not run the callbacks of the caller.
    Executor callbacks = StubSystem.INSTANCE.executionContext();
    return Timers.system()
        .schedule(timeout, () -> callbacks.execute(() -> call.expire(Phase.RUNNING)));
  }

  /** Passes the message to a reference, such as a probe, whose handler the call cannot wait for. */
  void forwardTo(ActorRef<C> target) {
    target.tell(message);
    call.onHandled();
  }

  /** Runs a function as the whole handler of the call. */
  void handleWith(Consumer<C> function) {
    handle(function);
    call.onHandled();
  }

  /** Runs a handler in the context of the call. An exception fails the call. */
  void handle(Consumer<C> handler) {
    CallContext context = call.context();
    try {
      WorkScope.handling(() -> context, message).run(() -> handler.accept(message));
    } catch (RuntimeException e) {
      // Outside a delivery, the sender of a one-way message does not learn of the exception.
      if (e instanceof MeshFailure || call.awaitsHandler() || !call.operation().oneWay()) {
        call.fail(e);
      } else {
        LOG.error("The stub of {} threw an exception.", context.service(), e);
      }
    }
  }
}
