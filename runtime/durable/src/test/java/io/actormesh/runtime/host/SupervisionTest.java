package io.actormesh.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.config.KeyedSettings;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.keyed.KeyedActors;
import io.actormesh.runtime.keyed.PartitionOwnership;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.BackoffSupervisorStrategy;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests services whose behaviors have their own supervisor strategies. */
@Tag("full")
class SupervisionTest {

  private static final HostFixture MESH = new HostFixture();
  private static final AtomicInteger SERVICES = new AtomicInteger();
  private static final Duration DEADLINE = Duration.ofMinutes(5);

  enum Placement {
    STATELESS,
    SINGLETON,
    KEYED
  }

  sealed interface Command {}

  record Run(String id, String action, ActorRef<String> replyTo) implements Command {}

  record Note(String id, String action) implements Command {}

  sealed interface Internal extends Command {}

  /** A message that the actor sends to itself, which is not a call. */
  record Wrapped(Run command) implements Internal {}

  private final ServiceContract<Command> contract =
      ServiceContract.of("supervised-" + SERVICES.incrementAndGet(), Command.class);
  private final List<String> events = new CopyOnWriteArrayList<>();
  private final List<ActorRef<String>> held = new CopyOnWriteArrayList<>();
  private final CompletableFuture<String> result = new CompletableFuture<>();
  private final AtomicBoolean setupFails = new AtomicBoolean();

  @BeforeEach
  void clearCounters() {
    MESH.counters.failureReasons.clear();
  }

  @AfterAll
  static void close() {
    MESH.close();
  }

  @ParameterizedTest
  @EnumSource
  void restartFailsTheCallAndResetsTheState(Placement placement) {
    serve(placement, () -> supervised(SupervisorStrategy.restart()));
    for (int round = 0; round < 2; round++) {
      assertThat(run("count").awaitReply()).isEqualTo("1");
      assertFailed(run("throw"));
    }
    assertThat(events).containsExactly("setup", "PreRestart", "setup", "PreRestart", "setup");
  }

  @ParameterizedTest
  @EnumSource
  void resumeFailsTheCallAndKeepsTheState(Placement placement) {
    serve(placement, () -> supervised(SupervisorStrategy.resume()));
    assertThat(run("count").awaitReply()).isEqualTo("1");
    assertFailed(run("throw"));
    assertThat(run("count").awaitReply()).isEqualTo("2");
  }

  @Test
  void resumeLeavesEarlierCallsOpenUntilTheirDeadline() {
    serve(Placement.STATELESS, () -> supervised(SupervisorStrategy.resume()));
    FakeCall earlier = MESH.call(call("k", "hold").withTimeout(Duration.ofSeconds(1)));
    assertFailed(run("throw"));
    assertThat(earlier.awaitRefusal()).isNotEqualTo(RefusalReason.FAILED);
  }

  @ParameterizedTest
  @EnumSource
  void stopFailsAllStartedCalls(Placement placement) {
    serve(placement, () -> supervised(SupervisorStrategy.stop()));
    FakeCall earlier = run("hold");
    assertFailed(run("throw"));
    assertFailed(earlier);
    await().until(() -> run("count").await().value().equals("1"));
  }

  @ParameterizedTest
  @EnumSource
  void callsWaitForTheBackoffWithTheirContextAndDeadline(Placement placement) {
    serve(placement, () -> supervised(backoff().withStashCapacity(1)));
    assertThat(run("count").awaitReply()).isEqualTo("1");
    setupFails.set(true);
    assertFailed(run("throw"));
    FakeCall expired = MESH.call(call("k", "count").withTimeout(Duration.ofMillis(50)));
    List<String> users = IntStream.range(0, 10).mapToObj(i -> "user-" + i).toList();
    List<FakeCall> waiting = users.stream().map(this::whoAmI).toList();
    expired.awaitRefusal();
    setupFails.set(false);

    assertThat(waiting.stream().map(FakeCall::awaitReply)).isEqualTo(users);
    assertThat(run("count").awaitReply()).isEqualTo("1");
  }

  @ParameterizedTest
  @EnumSource
  void callsWaitForTheBackoffAfterAFailedFirstStart(Placement placement) {
    setupFails.set(true);
    serve(placement, () -> supervised(backoff()));
    FakeCall waiting = whoAmI("bob");
    await().until(() -> events.size() > 1);
    setupFails.set(false);
    assertThat(waiting.awaitReply()).isEqualTo("bob");
  }

  @Test
  void callsWaitWhileARestartStopsChildren() {
    serve(Placement.STATELESS, () -> supervised(SupervisorStrategy.restart()));
    run("spawn").awaitReply();
    FakeCall thrown = run("throw");
    FakeCall waiting = whoAmI("bob");
    assertFailed(thrown);
    assertThat(waiting.awaitReply()).isEqualTo("bob");
  }

  @ParameterizedTest
  @EnumSource
  void theHostReplacesAnActorThatExceedsItsRestartLimit(Placement placement) {
    List<SupervisorStrategy> strategies =
        List.of(SupervisorStrategy.restart().withLimit(1, DEADLINE), backoff().withMaxRestarts(1));
    AtomicInteger actors = new AtomicInteger();
    serve(placement, () -> supervised(strategies.get(actors.getAndIncrement() % 2)));
    for (int actor = 1; actor <= 2; actor++) {
      assertFailed(run("throw"));
      assertFailed(run("throw"));
      await().until(() -> run("count").await().value().equals("1"));
    }
    assertThat(actors).hasValue(3);
  }

  @Test
  void nestedSupervisorsEachHandleTheirOwnException() {
    serve(
        Placement.STATELESS,
        () ->
            Behaviors.supervise(supervised(SupervisorStrategy.resume()))
                .onFailure(UnsupportedOperationException.class, SupervisorStrategy.restart()));
    for (int round = 0; round < 2; round++) {
      assertThat(run("count").awaitReply()).isEqualTo("1");
      assertFailed(run("throw"));
      assertThat(run("count").awaitReply()).isEqualTo("2");
      assertThat(refusal(run("throw other")).detail()).contains("UnsupportedOperationException");
    }
  }

  @Test
  void supervisorsWorkInsideOtherDecorators() {
    serve(
        Placement.STATELESS,
        () ->
            Behaviors.withMdc(
                Command.class,
                Map.of("service", "test"),
                Behaviors.withTimers(
                    timers ->
                        Behaviors.withStash(
                            1,
                            stash ->
                                Behaviors.setup(
                                    context -> supervised(SupervisorStrategy.resume()))))));
    assertThat(run("count").awaitReply()).isEqualTo("1");
    assertFailed(run("throw"));
    assertThat(run("count").awaitReply()).isEqualTo("2");
  }

  @Test
  void aBehaviorCanBecomeSupervisedRepeatedlyWithoutGrowingItsStack() {
    serve(Placement.STATELESS, this::counter);
    run("supervise").awaitReply();
    Object depth = run("depth").awaitReply();
    for (int i = 0; i < 10; i++) {
      run("supervise").awaitReply();
    }
    assertThat(run("depth").awaitReply()).isEqualTo(depth);
    assertThat(run("count").awaitReply()).isEqualTo("1");
    assertFailed(run("throw"));
    assertThat(run("count").awaitReply()).isEqualTo("2");
  }

  @Test
  void anEmptyBehaviorIsNotMistakenForARestart() {
    serve(Placement.STATELESS, () -> supervised(backoff()));
    run("become empty").awaitReply();
    assertThat(run("count").awaitRefusal()).isEqualTo(RefusalReason.UNHANDLED);
  }

  @ParameterizedTest
  @EnumSource
  void aOneWayCallThatThrowsIsCountedAsFailed(Placement placement) {
    serve(placement, () -> supervised(SupervisorStrategy.resume()));
    MESH.call(FakeCall.local(HostFixture.key(contract, "note"), new Note("k", "throw")));
    run("count").awaitReply();
    assertThat(MESH.counters.failureReasons).contains(RefusalReason.FAILED);
  }

  @Test
  void aReplyThatPrecedesTheExceptionStands() {
    serve(Placement.STATELESS, () -> supervised(SupervisorStrategy.restart()));
    assertThat(run("reply and throw").awaitReply()).isEqualTo("replied");
    run("count").awaitReply();
    assertThat(MESH.counters.failureReasons).doesNotContain(RefusalReason.FAILED);
  }

  @ParameterizedTest
  @EnumSource
  void earlierCallsCanStillBeAnsweredAfterARestart(Placement placement) {
    serve(placement, () -> supervised(SupervisorStrategy.restart()));
    FakeCall unanswered = MESH.call(call("k", "hold").withTimeout(Duration.ofSeconds(1)));
    FakeCall piped = run("pipe");
    assertFailed(run("throw"));
    assertThat(unanswered.awaitRefusal()).isNotEqualTo(RefusalReason.FAILED);
    result.complete("count");
    assertThat(piped.awaitReply()).isEqualTo("1");
  }

  @Test
  void aRestartDoesNotAffectOtherKeys() {
    serve(Placement.KEYED, () -> supervised(SupervisorStrategy.restart()));
    FakeCall other = MESH.call(call("other", "hold"));
    await().until(() -> held.size() == 1);
    assertFailed(run("throw"));
    held.get(0).tell("answered");
    assertThat(other.awaitReply()).isEqualTo("answered");
  }

  @Test
  void aFailedInternalMessageFailsTheCallWhoseReplyReferenceItCarries() {
    serve(Placement.STATELESS, () -> supervised(SupervisorStrategy.resume()));
    FakeCall earlier = run("hold");
    result.complete("throw");
    assertFailed(run("pipe"));
    held.get(0).tell("answered");
    assertThat(earlier.awaitReply()).isEqualTo("answered");
  }

  @Test
  void aFailedSignalRestartsTheBehavior() {
    serve(
        Placement.STATELESS,
        () -> Behaviors.supervise(counter()).onFailure(SupervisorStrategy.restart()));
    FakeCall watching = MESH.call(call("k", "watch").withTimeout(Duration.ofSeconds(2)));
    await().untilAsserted(() -> assertThat(events).containsExactly("setup", "PreRestart", "setup"));
    assertThat(run("count").awaitReply()).isEqualTo("1");
    MESH.skipToDeadline(watching);
    watching.awaitRefusal();
  }

  @ParameterizedTest
  @EnumSource(names = {"STATELESS", "KEYED"})
  void aFailedUnstashedMessageFailsItsCallWithTheOriginalException(Placement placement) {
    serve(placement, () -> supervised(SupervisorStrategy.resume()));
    FakeCall stashed = run("stash");
    assertThat(run("unstash").awaitReply()).isEqualTo("unstashing");
    assertFailed(stashed);
    assertThat(run("count").awaitReply()).isEqualTo("1");
  }

  @Test
  void aFailedUnstashedMessageOfAnUnsupervisedActorNamesTheOriginalException() {
    serve(Placement.STATELESS, this::counter);
    FakeCall stashed = run("stash");
    run("unstash").awaitReply();
    assertFailed(stashed);
  }

  private static BackoffSupervisorStrategy backoff() {
    return SupervisorStrategy.restartWithBackoff(Duration.ofMillis(20), Duration.ofMillis(50), 0)
        .withResetBackoffAfter(DEADLINE);
  }

  private Behavior<Command> supervised(SupervisorStrategy strategy) {
    return Behaviors.supervise(counter())
        .onFailure(IllegalStateException.class, strategy.withLoggingEnabled(false));
  }

  private Behavior<Command> counter() {
    return Behaviors.setup(
        context -> {
          events.add("setup");
          if (setupFails.get()) {
            throw new IllegalStateException("setup failed");
          }
          return Behaviors.withStash(10, stash -> new Counter(context, stash).behavior());
        });
  }

  private final class Counter {
    private final ActorContext<Command> context;
    private final StashBuffer<Command> stash;
    private int count;

    Counter(ActorContext<Command> context, StashBuffer<Command> stash) {
      this.context = context;
      this.stash = stash;
    }

    Behavior<Command> behavior() {
      return Behaviors.receive(Command.class)
          .onMessage(Run.class, run -> handle(run.action(), run.replyTo()))
          .onMessage(Note.class, note -> handle(note.action(), context.getSystem().ignoreRef()))
          .onMessage(Wrapped.class, it -> handle(it.command().action(), it.command().replyTo()))
          .onSignal(
              PreRestart.class,
              signal -> {
                events.add("PreRestart");
                return Behaviors.same();
              })
          .build();
    }

    private Behavior<Command> handle(String action, ActorRef<String> replyTo) {
      switch (action) {
        case "count" -> replyTo.tell(String.valueOf(++count));
        case "who" ->
            replyTo.tell(
                MeshRequest.of(replyTo).context().map(CallContext::caller).orElse("nobody"));
        case "depth" -> replyTo.tell(String.valueOf(Thread.currentThread().getStackTrace().length));
        case "hold" -> held.add(replyTo);
        case "stash" -> stash.stash(new Run("k", "throw", replyTo));
        case "throw" -> throw new IllegalStateException("broken");
        case "throw other" -> throw new UnsupportedOperationException();
        case "pipe" ->
            context.pipeToSelf(result, (next, e) -> new Wrapped(new Run("k", next, replyTo)));
        case "watch" -> context.watch(context.spawnAnonymous(Behaviors.stopped()));
        case "reply and throw" -> {
          replyTo.tell("replied");
          throw new IllegalStateException("broken");
        }
        case "spawn" -> replyTo.tell(context.spawnAnonymous(Behaviors.empty()).toString());
        case "unstash" -> {
          replyTo.tell("unstashing");
          return stash.unstashAll(behavior());
        }
        case "supervise" -> {
          replyTo.tell("supervised");
          return supervised(SupervisorStrategy.resume());
        }
        case "become empty" -> {
          replyTo.tell("empty");
          return Behaviors.empty();
        }
        default -> throw new AssertionError(action);
      }
      return Behaviors.same();
    }
  }

  private void serve(Placement placement, Supplier<Behavior<Command>> behavior) {
    CompletionStage<HostedService> hosted =
        switch (placement) {
          case STATELESS -> MESH.host.host(contract, behavior);
          case SINGLETON -> MESH.host.hostSingleton(contract, behavior, () -> true);
          case KEYED ->
              KeyedActors.host(MESH.host, contract, ownership(), key -> behavior.get(), null);
        };
    hosted.toCompletableFuture().orTimeout(20, TimeUnit.SECONDS).join();
  }

  private static PartitionOwnership ownership() {
    PartitionOwnership ownership =
        new PartitionOwnership(
            "id", new KeyedSettings(1, DEADLINE, 100, 100), () -> true, false, Timers.system());
    ownership.hold(0);
    return ownership;
  }

  private FakeCall call(String key, String action) {
    Run message = new Run(key, action, MESH.kit.system().deadLetters());
    return FakeCall.local(HostFixture.key(contract, "run"), message).withTimeout(DEADLINE);
  }

  private FakeCall run(String action) {
    return MESH.call(call("k", action));
  }

  private FakeCall whoAmI(String caller) {
    FakeCall call = call("k", "who");
    call.caller = caller;
    return MESH.call(call);
  }

  private static Refusal refusal(FakeCall call) {
    assertThat(call.awaitRefusal()).isEqualTo(RefusalReason.FAILED);
    return (Refusal) call.await().value();
  }

  private static void assertFailed(FakeCall call) {
    assertThat(refusal(call).detail()).isEqualTo("java.lang.IllegalStateException: broken");
  }
}
