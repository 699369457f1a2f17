package io.actormesh.runtime.host;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.host.instance.ExceptionLog;
import io.actormesh.runtime.host.instance.ReplyRef;
import io.actormesh.runtime.host.refusal.RelayedFailures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.Status;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/**
 * Methods that answer a call from a future, or fail it. They work with every reply type, can be
 * called from any thread, and do not block.
 *
 * <pre>{@code
 * MeshReplies.reply(request.replyTo(), catalog.ask(replyTo -> new Find(request.sku(), replyTo)));
 * }</pre>
 *
 * <p>The caller receives a failure immediately. Its type depends on the exception, without any
 * enclosing {@code CompletionException} or {@code ExecutionException}:
 *
 * <ul>
 *   <li>A rejection reaches the caller as {@link io.actormesh.runtime.failure.Rejected}. This is
 *       the rejection of a nested call, a {@code StatusReply.ErrorMessage}, or an exception that
 *       the contract declares.
 *   <li>An invalid key or a violated constraint in a nested call reaches the caller as {@code
 *       MESH-BAD-REQUEST}.
 *   <li>Any other failure of a nested call reaches the caller as {@link
 *       io.actormesh.runtime.failure.ServiceFailed}. The mesh neither retries the call nor counts
 *       it against this instance. The HTTP status is 503 for an outage and 504 for a timeout.
 *   <li>Any other exception is logged, and also reaches the caller as {@code ServiceFailed}. The
 *       actor keeps running.
 * </ul>
 *
 * <p>The reply reference may have been forwarded to another node, or belong to a Pekko {@code ask},
 * which then fails. On another node, a nested rejection keeps only its message, and a declared
 * error counts as any other exception. An ordinary actor, such as a message adapter or a {@code
 * TestProbe}, receives only messages of its protocol: {@link #replyWithStatus} sends it {@code
 * StatusReply.error}, and the other methods log the failure.
 */
public final class MeshReplies {

  private static final ExceptionLog UNDELIVERED = new ExceptionLog(Ticker.system());

  private MeshReplies() {}

  /**
   * Replies with the result of a stage when it completes. Fails the call if the stage fails, is
   * canceled, or completes with null.
   */
  public static <T> void reply(ActorRef<T> replyTo, CompletionStage<? extends T> result) {
    announce(requireNonNull(replyTo, "replyTo"), result);
    var unused =
        result.whenComplete(
            (value, failure) -> {
              if (value == null) {
                fail(replyTo, causeOf(failure));
              } else {
                replyTo.tell(value);
              }
            });
  }

  /** Replies like {@link #reply}, and wraps the result in {@code StatusReply.success}. */
  public static <T> void replyWithStatus(
      ActorRef<StatusReply<T>> replyTo, CompletionStage<? extends T> result) {
    announce(requireNonNull(replyTo, "replyTo"), result);
    var unused =
        result.whenComplete(
            (value, failure) -> {
              if (value != null) {
                replyTo.tell(StatusReply.success(value));
              } else if (ReplyRef.acceptsFailure(replyTo)) {
                fail(replyTo, causeOf(failure));
              } else {
                replyTo.tell(RelayedFailures.toErrorReply(causeOf(failure)));
              }
            });
  }

  /** Fails a call. Has no effect on a call that has already been answered or has timed out. */
  public static void fail(ActorRef<?> replyTo, Throwable failure) {
    Throwable cause = RelayedFailures.unwrap(requireNonNull(failure, "failure"));
    if (ReplyRef.acceptsFailure(replyTo)) {
      Throwable sent = ReplyRef.isRemote(replyTo) ? RelayedFailures.forRemote(cause) : cause;
      Adapter.toClassic(replyTo).tell(new Status.Failure(sent), null);
    } else {
      UNDELIVERED.log(
          "Failed to send a failure to "
              + replyTo.path()
              + " (expected: the replyTo of a call or an ask). To notify an actor, use"
              + " replyWithStatus or a message of its protocol",
          cause);
    }
  }

  private static void announce(ActorRef<?> replyTo, CompletionStage<?> result) {
    if (ReplyRef.toClassic(replyTo) instanceof ReplyRef local
        && result instanceof CompletableFuture<?> future) {
      // A minimal stage is a CompletableFuture too, but only its copy supports isDone().
      local.call().setPendingReply(future.toCompletableFuture());
    }
  }

  private static Throwable causeOf(@Nullable Throwable failure) {
    return failure == null
        ? new NullPointerException(
            "The future completed with null (expected: a reply, or Done if there is no value)")
        : failure;
  }
}
