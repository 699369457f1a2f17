package io.actormesh.testkit;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/** The services of {@link ContextPropagationTest}: a front that calls a backend in many styles. */
final class ContextServices {

  /** The longest deadline of a request. A call without a parent has the default of 15 s. */
  static final Duration DEADLINE = Duration.ofSeconds(10);

  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(30);

  /** An executor that knows nothing of the mesh. */
  private static final Executor FOREIGN = task -> new Thread(task, "foreign").start();

  sealed interface Backend {}

  /** Replies with a description of the call's context. */
  record Inspect(ActorRef<String> replyTo) implements Backend {}

  record Check(boolean accept, ActorRef<StatusReply<String>> replyTo) implements Backend {}

  /** Replies when the test completes the gate with the given name. */
  record Hold(String gate, ActorRef<String> replyTo) implements Backend {}

  sealed interface Front {}

  /** Replies with the backend's view of a call that is made in the given style, and the MDC. */
  record Run(Style style, String id, ActorRef<String> replyTo) implements Front {}

  /** Runs the script with the given name in the handler. */
  record RunScript(String name, ActorRef<String> replyTo) implements Front {}

  /** Stays in the stash until the next {@link Unstash}. */
  record Stash(String id, ActorRef<String> replyTo) implements Front {}

  record Unstash(ActorRef<String> replyTo) implements Front {}

  private record Continue(String id, boolean failed) implements Front {}

  private record ContinueFor(ActorRef<String> replyTo) implements Front {}

  enum Style {
    HANDLER,
    THEN_COMPOSE,
    THEN_COMPOSE_ASYNC,
    FOREIGN_EXECUTOR,
    THEN_COMBINE,
    EXCEPTIONALLY_COMPOSE,
    ENTITY_QUERY,
    PIPED_REPLY,
    PIPED_FAILURE,
    PIPED_FOREIGN_FUTURE,
    ASK_REPLY,
    ASK_FAILURE,
    ASK_WITH_STATUS_REPLY,
    ASK_WITH_STATUS_ERROR;

    /**
     * Returns whether the MDC follows the request, which it does not through {@code context.ask}.
     */
    boolean keepsMdc() {
      return !name().startsWith("ASK_");
    }
  }

  /**
   * Code of a test that runs in the front's handler, with a client that is bound to its request.
   */
  interface Script {
    void run(ActorContext<Front> context, ServiceClient<Backend> backend, ActorRef<String> replyTo);
  }

  static final ServiceContract<Backend> BACKEND = ServiceContract.of("backend", Backend.class);
  static final ServiceContract<Front> STATELESS = ServiceContract.of("front", Front.class);
  static final ServiceContract<Front> KEYED = ServiceContract.of("keyed-front", Front.class);

  static final Map<String, Script> SCRIPTS = new ConcurrentHashMap<>();
  private static final Map<String, CompletableFuture<String>> GATES = new ConcurrentHashMap<>();

  private ContextServices() {}

  static CompletableFuture<String> gate(String name) {
    return GATES.computeIfAbsent(name, absent -> new CompletableFuture<>());
  }

  static Behavior<Backend> backend() {
    return Behaviors.receiveMessage(
        message -> {
          if (message instanceof Inspect inspect) {
            inspect
                .replyTo()
                .tell(describe(MeshRequest.of(inspect.replyTo()).context().orElseThrow()));
          } else if (message instanceof Check check) {
            check
                .replyTo()
                .tell(check.accept() ? StatusReply.success("") : StatusReply.error("no"));
          } else if (message instanceof Hold hold) {
            var unused = gate(hold.gate()).thenAccept(hold.replyTo()::tell);
          }
          return Behaviors.same();
        });
  }

  private static String describe(CallContext call) {
    return String.format(
        "identity=%s trace=%s priority=%s request=%s deadline=%s",
        call.identity(),
        call.trace() == null ? null : call.trace().traceId(),
        call.priority(),
        call.requestId(),
        call.deadlineNanos() - System.nanoTime() <= DEADLINE.toNanos() ? "inherited" : "own");
  }

  /** Returns the backend's view of a call through the client, and the current thread's MDC. */
  static CompletableFuture<String> inspect(ServiceClient<Backend> backend) {
    String logged = " mdc=" + MDC.get("requestId") + "/" + MDC.get("traceId");
    return backend.ask(Inspect::new).thenApply(seen -> seen + logged);
  }

  static void reply(CompletionStage<String> result, ActorRef<String> replyTo) {
    var unused =
        result.whenComplete(
            (value, failure) -> replyTo.tell(failure == null ? value : failure.toString()));
  }

  static Front continueFor(ActorRef<String> replyTo) {
    return new ContinueFor(replyTo);
  }

  static Behavior<Front> front(ServiceClients clients) {
    return Behaviors.setup(
        context ->
            Behaviors.withStash(
                100,
                stash ->
                    Behaviors.receiveMessage(new FrontActor(context, stash, clients)::receive)));
  }

  private static final class FrontActor {
    private final ActorContext<Front> context;
    private final StashBuffer<Front> stash;
    private final ServiceClients clients;
    private final Map<String, Run> pending = new HashMap<>();
    private boolean unstashing;

    FrontActor(ActorContext<Front> context, StashBuffer<Front> stash, ServiceClients clients) {
      this.context = context;
      this.stash = stash;
      this.clients = clients;
    }

    Behavior<Front> receive(Front message) {
      if (message instanceof Run run) {
        start(run);
      } else if (message instanceof RunScript script) {
        requireNonNull(SCRIPTS.remove(script.name()))
            .run(context, backendFor(script.replyTo()), script.replyTo());
      } else if (message instanceof Continue next) {
        Run run = requireNonNull(pending.remove(next.id()));
        boolean expected = next.failed() == run.style().name().matches(".*(FAILURE|ERROR)");
        reply(
            inspect(backendFor(run.replyTo())).thenApply(seen -> expected ? seen : "" + next),
            run.replyTo());
      } else if (message instanceof ContinueFor next) {
        reply(inspect(backendFor(next.replyTo())), next.replyTo());
      } else if (message instanceof Stash stashed && unstashing) {
        reply(inspect(backendFor(stashed.replyTo())), stashed.replyTo());
      } else if (message instanceof Stash stashed) {
        stash.stash(stashed);
        gate(stashed.id()).complete("");
      } else if (message instanceof Unstash unstash) {
        unstashing = true;
        Behavior<Front> next = stash.unstashAll(Behaviors.receiveMessage(this::receive));
        unstashing = false;
        reply(inspect(backendFor(unstash.replyTo())), unstash.replyTo());
        return next;
      }
      return Behaviors.same();
    }

    private ServiceClient<Backend> backendFor(ActorRef<String> replyTo) {
      return clients.client(BACKEND).onBehalfOf(replyTo);
    }

    private static CompletableFuture<String> check(ServiceClient<Backend> backend, boolean accept) {
      return backend.askWithStatus(replyTo -> new Check(accept, replyTo));
    }

    private void start(Run run) {
      ServiceClient<Backend> backend = backendFor(run.replyTo());
      Function<Object, CompletionStage<String>> next = ignored -> inspect(backend);
      ActorRef<String> replyTo = run.replyTo();
      switch (run.style()) {
        case HANDLER -> reply(inspect(backend), replyTo);
        case THEN_COMPOSE ->
            reply(
                check(backend, true).thenCompose(ok -> check(backend, true)).thenCompose(next),
                replyTo);
        case THEN_COMPOSE_ASYNC -> reply(check(backend, true).thenComposeAsync(next), replyTo);
        case FOREIGN_EXECUTOR ->
            reply(check(backend, true).thenComposeAsync(next, FOREIGN), replyTo);
        case THEN_COMBINE ->
            reply(
                check(backend, true)
                    .thenCombine(foreign(), (first, second) -> List.of(inspect(backend)))
                    .thenCompose(result -> result.get(0)),
                replyTo);
        case EXCEPTIONALLY_COMPOSE ->
            reply(check(backend, false).exceptionallyCompose(next::apply), replyTo);
        case ENTITY_QUERY ->
            reply(
                clients
                    .onBehalfOf(replyTo)
                    .entities(KEYED.name())
                    .passivate("absent")
                    .thenCompose(next),
                replyTo);
        case PIPED_FOREIGN_FUTURE ->
            context.pipeToSelf(foreign(), (value, failure) -> new ContinueFor(replyTo));
        default -> startWithoutReplyTo(run, backend);
      }
    }

    private static CompletableFuture<String> foreign() {
      return CompletableFuture.supplyAsync(() -> "", FOREIGN);
    }

    private void startWithoutReplyTo(Run run, ServiceClient<Backend> backend) {
      String id = run.id();
      pending.put(id, run);
      Style style = run.style();
      switch (style) {
        case PIPED_REPLY, PIPED_FAILURE ->
            context.pipeToSelf(
                check(backend, style == Style.PIPED_REPLY),
                (value, failure) -> outcome(id, value, failure));
        case ASK_REPLY, ASK_FAILURE ->
            context.ask(
                String.class,
                (style == Style.ASK_REPLY ? backend : backend.withDeadline(Duration.ofMillis(1)))
                    .ref(),
                ASK_TIMEOUT,
                replyTo ->
                    style == Style.ASK_REPLY ? new Inspect(replyTo) : new Hold("never", replyTo),
                (value, failure) -> outcome(id, value, failure));
        default ->
            context.askWithStatus(
                String.class,
                backend.ref(),
                ASK_TIMEOUT,
                replyTo -> new Check(style == Style.ASK_WITH_STATUS_REPLY, replyTo),
                (value, failure) -> outcome(id, value, failure));
      }
    }

    private static Front outcome(String id, @Nullable String value, @Nullable Throwable failure) {
      return new Continue(id, value == null && failure != null);
    }
  }
}
