package io.actormesh.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Source;

/** A service whose asynchronous operations wait until a test releases them. */
final class Workshop {
  sealed interface Command {}

  /** Returns the number of these calls that the current actor has received. */
  record Count(String key, ActorRef<Integer> replyTo) implements Command {}

  /** Replies with the value from a future. */
  record Direct(String key, int value, ActorRef<Integer> replyTo) implements Command {}

  /** Replies with 100 divided by the value, after two results that carry the reply reference. */
  record Piped(String key, int value, ActorRef<Integer> replyTo) implements Command {}

  /** Replies with the value after a result that carries an index into the actor's state. */
  record Indexed(String key, int value, ActorRef<Integer> replyTo) implements Command {}

  /** Replies like {@link Piped} after a response to a message adapter. */
  record Adapted(String key, int value, ActorRef<Integer> replyTo) implements Command {}

  private record Response(Piped request) {}

  record Fail(String key, boolean overflow, ActorRef<Integer> replyTo) implements Command {}

  record Watch(String key, ActorRef<Source<Integer, NotUsed>> replyTo) implements Command {}

  sealed interface Internal extends Command {}

  private record Step(Piped request, boolean last) implements Internal {}

  private record Result(int index, int value) implements Internal {}

  /** The results that wait for the test, in the order of their calls. */
  final Queue<CompletableFuture<Boolean>> waiting = new ConcurrentLinkedQueue<>();

  /** Completes the results that are waiting now. */
  void release() {
    for (int i = waiting.size(); i > 0; i--) {
      waiting.remove().complete(true);
    }
  }

  private CompletionStage<Boolean> later() {
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    waiting.add(result);
    return result;
  }

  Behavior<Command> create() {
    return Behaviors.setup(context -> Behaviors.receiveMessage(new Actor(context)::receive));
  }

  private final class Actor {
    private final ActorContext<Command> context;
    private final List<ActorRef<Integer>> indexed = new ArrayList<>();
    private final ActorRef<Response> adapter;
    private int count;

    Actor(ActorContext<Command> context) {
      this.context = context;
      this.adapter =
          context.messageAdapter(Response.class, response -> new Step(response.request(), true));
    }

    Behavior<Command> receive(Command message) {
      if (message instanceof Count call) {
        call.replyTo().tell(++count);
      } else if (message instanceof Direct call) {
        later().thenRun(() -> call.replyTo().tell(call.value()));
      } else if (message instanceof Piped call) {
        context.pipeToSelf(later(), (done, failure) -> new Step(call, false));
      } else if (message instanceof Adapted call) {
        later()
            .thenRun(
                () ->
                    adapter.tell(
                        new Response(new Piped(call.key(), call.value(), call.replyTo()))));
      } else if (message instanceof Step step) {
        proceed(step);
      } else if (message instanceof Indexed call) {
        int index = indexed.size();
        indexed.add(call.replyTo());
        context.pipeToSelf(later(), (done, failure) -> new Result(index, call.value()));
      } else if (message instanceof Result result) {
        indexed.get(result.index()).tell(result.value());
      } else if (message instanceof Watch call) {
        call.replyTo().tell(Source.single(1).concat(Source.never()));
      } else if (((Fail) message).overflow()) {
        throw new StackOverflowError("on purpose");
      } else {
        throw new IllegalStateException("on purpose");
      }
      return Behaviors.same();
    }

    private void proceed(Step step) {
      if (step.last()) {
        step.request().replyTo().tell(100 / step.request().value());
      } else {
        context.pipeToSelf(later(), (done, failure) -> new Step(step.request(), true));
      }
    }
  }
}
