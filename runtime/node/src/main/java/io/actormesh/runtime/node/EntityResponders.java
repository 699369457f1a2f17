package io.actormesh.runtime.node;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.state.EntityFunctions.Responder;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/** The ways in which a {@link DurableEntity} ends a call. A failure affects only its own call. */
final class EntityResponders {

  private record Replying(ActorRef<Object> replyTo, Consumer<Throwable> onFailure)
      implements Responder {
    @Override
    public void complete(@Nullable Object reply) {
      replyTo.tell(requireNonNull(reply));
    }

    @Override
    public void fail(Throwable failure) {
      onFailure.accept(failure);
    }
  }

  private record OneWay(CompletableFuture<Boolean> outcome) implements Responder {
    @Override
    public void complete(@Nullable Object reply) {
      outcome.complete(true);
    }

    @Override
    public void fail(Throwable failure) {
      outcome.completeExceptionally(failure);
    }
  }

  private record Deferred<R>(ActorRef<R> replyTo, Supplier<CompletionStage<R>> work)
      implements Responder {
    @Override
    public void complete(@Nullable Object unusedReply) {
      MeshReplies.reply(
          replyTo, CompletableFuture.completedFuture(work).thenCompose(Supplier::get));
    }

    @Override
    public void fail(Throwable failure) {
      MeshReplies.fail(replyTo, failure);
    }
  }

  private EntityResponders() {}

  /** Returns a responder that starts some work after the decision, and replies with its result. */
  static <R> Responder deferred(ActorRef<R> replyTo, Supplier<CompletionStage<R>> work) {
    return new Deferred<>(replyTo, work);
  }

  static Responder plain(ActorRef<?> replyTo) {
    return new Replying(replyTo.unsafeUpcast(), failure -> MeshReplies.fail(replyTo, failure));
  }

  static <R> Responder status(ActorRef<StatusReply<R>> replyTo) {
    return new Replying(
        replyTo.unsafeUpcast(),
        failure ->
            MeshReplies.replyWithStatus(replyTo, CompletableFuture.<R>failedFuture(failure)));
  }

  /**
   * Returns the responder of a one-way message. The entity's thread must be handling that message.
   */
  static Responder oneWay(String target, Object message) {
    CompletableFuture<Boolean> outcome = new CompletableFuture<>();
    FunctionCalls.keepOpen(target, FunctionCalls.callOf(message), () -> outcome);
    return new OneWay(outcome);
  }
}
