package io.actormesh.testkit;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.MeshReplies;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.apache.pekko.pattern.Patterns;
import org.jspecify.annotations.Nullable;

/** A service that makes one nested call for each request, in the ways in which real code does. */
final class ContextStyles {
  enum Style {
    DIRECT,
    CHAIN,
    SHARED_FUTURE,
    LIST,
    QUEUE,
    LIBRARY_CACHE,
    BOUND_FIRST_CALL,
    STASH,
    ALL_OF,
    RETRY,
    OWN_THREAD,
    ACTOR_REF
  }

  /** The number of requests that wait for shared work. */
  static final int BATCH = 8;

  record Whoami(ActorRef<String> replyTo) {}

  sealed interface Command {}

  /** Replies with the identity that the backend has seen. */
  record Run(Style style, ActorRef<String> replyTo) implements Command {}

  static final ServiceContract<Whoami> BACKEND = ServiceContract.of("backend", Whoami.class);

  private final ActorContext<Object> context;
  private final StashBuffer<Object> stash;
  private final ServiceClient<Whoami> backend;
  private final boolean binds;
  private final Queue<Run> waiting = new ArrayDeque<>();
  private @Nullable CompletionStage<String> shared;

  private ContextStyles(
      ActorContext<Object> context,
      StashBuffer<Object> stash,
      ServiceClient<Whoami> backend,
      boolean binds) {
    this.context = context;
    this.stash = stash;
    this.backend = backend;
    this.binds = binds;
  }

  static Behavior<Whoami> backend() {
    return Behaviors.receiveMessage(
        call -> {
          call.replyTo()
              .tell(MeshRequest.of(call.replyTo()).context().map(CallContext::identity).orElse(""));
          return Behaviors.same();
        });
  }

  static Behavior<Command> front(ServiceClient<Whoami> backend, boolean binds) {
    return Behaviors.<Object>setup(
            context ->
                Behaviors.withStash(
                    BATCH,
                    stash ->
                        Behaviors.receiveMessage(
                            new ContextStyles(context, stash, backend, binds)::receive)))
        .narrow();
  }

  private Behavior<Object> receive(Object message) {
    if (message instanceof Run run) {
      start(run);
    } else {
      ((Runnable) message).run();
    }
    return Behaviors.same();
  }

  private void start(Run run) {
    switch (run.style()) {
      case DIRECT -> answer(run);
      case CHAIN -> answerAfter(call(run), run);
      case SHARED_FUTURE -> {
        shared = shared == null ? load() : shared;
        answerAfter(shared, run);
      }
      case ALL_OF -> {
        CompletableFuture<String> gate = new CompletableFuture<>();
        answerAfter(CompletableFuture.allOf(call(run), gate), run);
        gate.complete("");
      }
      case RETRY ->
          MeshReplies.reply(
              run.replyTo(),
              Patterns.after(Duration.ofMillis(1), context.getSystem(), () -> call(run)));
      case OWN_THREAD -> new Thread(() -> answer(run)).start();
      case ACTOR_REF -> clientFor(run).ref().tell(new Whoami(run.replyTo()));
      default -> {
        waiting.add(run);
        if (waiting.size() == BATCH) {
          release(run.style());
        }
      }
    }
  }

  private void release(Style style) {
    Queue<Run> batch = new ArrayDeque<>(waiting);
    waiting.clear();
    switch (style) {
      case LIST ->
          context.pipeToSelf(
              load(), (value, failure) -> (Runnable) () -> batch.forEach(this::answer));
      case QUEUE -> startNext(batch);
      // Reactor, RxJava and Guava run all waiters of a value in the callback that delivers it.
      case LIBRARY_CACHE -> {
        var unused = load().thenRun(() -> batch.forEach(this::answer));
      }
      case BOUND_FIRST_CALL ->
          batch.forEach(
              run -> answerAfter(backend.onBehalfOf(run.replyTo()).ask(Whoami::new), run));
      default -> {
        batch.forEach(stash::stash);
        var unused =
            stash.unstashAll(
                Behaviors.receiveMessage(
                    run -> {
                      answer((Run) run);
                      return Behaviors.same();
                    }));
      }
    }
  }

  private void startNext(Queue<Run> jobs) {
    Run job = jobs.poll();
    if (job != null) {
      CompletionStage<String> result = call(job);
      MeshReplies.reply(job.replyTo(), result);
      context.pipeToSelf(result, (value, failure) -> (Runnable) () -> startNext(jobs));
    }
  }

  private void answer(Run run) {
    MeshReplies.reply(run.replyTo(), call(run));
  }

  private void answerAfter(CompletionStage<?> first, Run run) {
    MeshReplies.reply(run.replyTo(), first.thenCompose(value -> call(run)));
  }

  private CompletableFuture<String> load() {
    return backend.asService().ask(Whoami::new);
  }

  private CompletableFuture<String> call(Run run) {
    return clientFor(run).ask(Whoami::new);
  }

  private ServiceClient<Whoami> clientFor(Run run) {
    return binds ? backend.onBehalfOf(run.replyTo()) : backend;
  }
}
