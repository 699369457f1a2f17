package io.actormesh.testkit;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.context.WorkScope;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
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
    ASK_WITH_STATUS_ERROR,
    ASK_IN_MESSAGE_FACTORY
  }

  /** Code of a test that runs in the front's handler. */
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
                .tell(describe(Optional.ofNullable(WorkScope.currentContext()).orElseThrow()));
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

  /** Returns the backend's view of a call from the current thread, and the thread's MDC. */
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
    private final ServiceClient<Backend> backend;
    private final Map<String, Run> pending = new HashMap<>();
    private boolean unstashing;

    FrontActor(ActorContext<Front> context, StashBuffer<Front> stash, ServiceClients clients) {
      this.context = context;
      this.stash = stash;
      this.clients = clients;
      this.backend = clients.client(BACKEND);
    }

    Behavior<Front> receive(Front message) {
      if (message instanceof Run run) {
        start(run);
      } else if (message instanceof RunScript script) {
        requireNonNull(SCRIPTS.remove(script.name())).run(context, backend, script.replyTo());
      } else if (message instanceof Continue next) {
        Run run = requireNonNull(pending.remove(next.id()));
        boolean expected = next.failed() == run.style().name().matches(".*(FAILURE|ERROR)");
        reply(inspect(backend).thenApply(seen -> expected ? seen : "" + next), run.replyTo());
      } else if (message instanceof ContinueFor next) {
        reply(inspect(backend), next.replyTo());
      } else if (message instanceof Stash stashed && unstashing) {
        reply(
            inspect(backend)
                .thenCombine(
                    inspect(backend.onBehalfOf(stashed.replyTo())), (a, b) -> a + "\n" + b),
            stashed.replyTo());
      } else if (message instanceof Stash stashed) {
        stash.stash(stashed);
        gate(stashed.id()).complete("");
      } else if (message instanceof Unstash unstash) {
        unstashing = true;
        Behavior<Front> next = stash.unstashAll(Behaviors.receiveMessage(this::receive));
        unstashing = false;
        reply(inspect(backend), unstash.replyTo());
        return next;
      }
      return Behaviors.same();
    }

    private CompletableFuture<String> check(boolean accept) {
      return backend.askWithStatus(replyTo -> new Check(accept, replyTo));
    }

    private void start(Run run) {
      Function<Object, CompletionStage<String>> next = ignored -> inspect(backend);
      ActorRef<String> replyTo = run.replyTo();
      switch (run.style()) {
        case HANDLER -> reply(inspect(backend), replyTo);
        case THEN_COMPOSE ->
            reply(check(true).thenCompose(ok -> check(true)).thenCompose(next), replyTo);
        case THEN_COMPOSE_ASYNC -> reply(check(true).thenComposeAsync(next), replyTo);
        case FOREIGN_EXECUTOR -> reply(check(true).thenComposeAsync(next, FOREIGN), replyTo);
        case THEN_COMBINE ->
            reply(
                check(true)
                    .thenCombine(foreign(), (first, second) -> List.of(inspect(backend)))
                    .thenCompose(result -> result.get(0)),
                replyTo);
        case EXCEPTIONALLY_COMPOSE ->
            reply(check(false).exceptionallyCompose(next::apply), replyTo);
        case ENTITY_QUERY ->
            reply(clients.entities(KEYED.name()).passivate("absent").thenCompose(next), replyTo);
        case PIPED_FOREIGN_FUTURE ->
            context.pipeToSelf(foreign(), (value, failure) -> new ContinueFor(replyTo));
        case ASK_IN_MESSAGE_FACTORY -> askInMessageFactory(run);
        default -> startWithoutReplyTo(run);
      }
    }

    private static CompletableFuture<String> foreign() {
      return CompletableFuture.supplyAsync(() -> "", FOREIGN);
    }

    /** Uses an ask whose reply the application reads directly, within a {@code context.ask}. */
    private void askInMessageFactory(Run run) {
      List<CompletionStage<String>> inner = new ArrayList<>();
      String logged = " mdc=" + MDC.get("requestId") + "/" + MDC.get("traceId");
      context.ask(
          String.class,
          backend.ref(),
          ASK_TIMEOUT,
          replyTo -> {
            inner.add(
                AskPattern.ask(
                    backend.ref(), Inspect::new, ASK_TIMEOUT, context.getSystem().scheduler()));
            return new Hold("never", replyTo);
          },
          (value, failure) -> null);
      reply(inner.get(0).thenApply(seen -> seen + logged), run.replyTo());
    }

    private void startWithoutReplyTo(Run run) {
      String id = run.id();
      pending.put(id, run);
      Style style = run.style();
      switch (style) {
        case PIPED_REPLY, PIPED_FAILURE ->
            context.pipeToSelf(
                check(style == Style.PIPED_REPLY), (value, failure) -> outcome(id, value, failure));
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
      // An envelope of the mesh has no message, and must not take the place of the failure.
      return new Continue(id, value == null && failure != null && failure.getMessage() != null);
    }
  }
}
