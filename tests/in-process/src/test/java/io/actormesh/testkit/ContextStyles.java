package io.actormesh.testkit;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.MeshReplies;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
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
    REACTOR_CACHE,
    RXJAVA_CACHE,
    GUAVA_FUTURE,
    GUAVA_SEQUENCER,
    KOTLIN_MUTEX,
    CAFFEINE,
    CAFFEINE_GET_ALL,
    DATA_LOADER,
    STASH,
    ALL_OF,
    PEKKO_RETRY,
    RESILIENCE4J_RETRY,
    JDK_HTTP,
    REACTOR_NETTY,
    LETTUCE,
    SUPPLY_ASYNC,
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
  private final AsyncClients others;
  private final boolean binds;
  private final Queue<Run> waiting = new ArrayDeque<>();
  private @Nullable CompletionStage<String> shared;
  private SharedValue sharedValue = Runnable::run;
  private CompletableFuture<String> batchComplete = new CompletableFuture<>();

  private ContextStyles(
      ActorContext<Object> context,
      StashBuffer<Object> stash,
      ServiceClient<Whoami> backend,
      AsyncClients others,
      boolean binds) {
    this.context = context;
    this.stash = stash;
    this.backend = backend;
    this.others = others;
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

  static Behavior<Command> front(
      ServiceClient<Whoami> backend, AsyncClients others, boolean binds) {
    return Behaviors.<Object>setup(
            context ->
                Behaviors.withStash(
                    BATCH,
                    stash ->
                        Behaviors.receiveMessage(
                            new ContextStyles(context, stash, backend, others, binds)::receive)))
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
      case REACTOR_CACHE -> share(run, SharedValue::reactor);
      case RXJAVA_CACHE -> share(run, SharedValue::rxJava);
      case GUAVA_FUTURE -> share(run, SharedValue::guavaFuture);
      case GUAVA_SEQUENCER -> share(run, SharedValue::guavaSequencer);
      case KOTLIN_MUTEX -> share(run, SharedValue::kotlinMutex);
      case CAFFEINE -> share(run, SharedValue::caffeine);
      case CAFFEINE_GET_ALL -> share(run, SharedValue::caffeineGetAll);
      case DATA_LOADER -> share(run, SharedValue::dataLoader);
      case PEKKO_RETRY ->
          MeshReplies.reply(
              run.replyTo(),
              Patterns.retry(failingOnce(run)::get, 1, Duration.ofMillis(1), context.getSystem()));
      case RESILIENCE4J_RETRY ->
          MeshReplies.reply(run.replyTo(), others.resilience4jRetry(failingOnce(run)));
      case JDK_HTTP -> answerAfter(others.jdkHttp(), run);
      case REACTOR_NETTY -> answerAfter(others.reactorNetty(), run);
      case LETTUCE -> answerAfter(others.lettuce(), run);
      case SUPPLY_ASYNC -> answerAfter(CompletableFuture.supplyAsync(() -> ""), run);
      case OWN_THREAD -> startThread(() -> answer(run));
      case ACTOR_REF -> clientFor(run).ref().tell(new Whoami(run.replyTo()));
      default -> {
        waiting.add(run);
        if (waiting.size() == BATCH) {
          release(run.style());
        }
      }
    }
  }

  /** Lets the first request of a batch start a load, which ends once all requests wait for it. */
  private void share(Run run, Function<CompletableFuture<String>, SharedValue> library) {
    if (waiting.isEmpty()) {
      batchComplete = new CompletableFuture<>();
      sharedValue = library.apply(load().thenCombineAsync(batchComplete, String::concat));
    }
    sharedValue.whenLoaded(() -> answer(run));
    waiting.add(run);
    if (waiting.size() == BATCH) {
      waiting.clear();
      batchComplete.complete("");
    }
  }

  private Supplier<CompletionStage<String>> failingOnce(Run run) {
    AtomicBoolean failed = new AtomicBoolean();
    return () ->
        failed.getAndSet(true)
            ? call(run)
            : CompletableFuture.failedFuture(new IOException("first attempt"));
  }

  /** Starts a virtual thread, or a platform thread before Java 21. */
  private static void startThread(Runnable task) {
    try {
      Thread.class.getMethod("startVirtualThread", Runnable.class).invoke(null, task);
    } catch (ReflectiveOperationException e) {
      new Thread(task).start();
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
