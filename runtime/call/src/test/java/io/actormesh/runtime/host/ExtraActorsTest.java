package io.actormesh.runtime.host;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.host.dispatch.RunningHandler;
import io.actormesh.runtime.host.instance.ConcurrentBehavior;
import io.actormesh.runtime.link.RefusalReason;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ExtensibleBehavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that an instance gains actors while its functions wait, and that an actor stays alone. */
class ExtraActorsTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration LONG = Duration.ofHours(1);

  private final AtomicLong skippedNanos = new AtomicLong();
  private final HostFixture fixture =
      new HostFixture(HostFixture.CONFIG, () -> Ticker.system().nowNanos() + skippedNanos.get());
  private final Semaphore database = new Semaphore(0, true);
  private final AtomicInteger started = new AtomicInteger();
  private final Set<String> stopped = ConcurrentHashMap.newKeySet();

  /** Functions that reply with the name of the actor that runs them. */
  private final class Functions extends ExtensibleBehavior<Probe.Command>
      implements ConcurrentBehavior {
    @Override
    public Behavior<Probe.Command> receive(
        TypedActorContext<Probe.Command> context, Probe.Command command) {
      return handle((Probe.Say) command, nameOf(context));
    }

    @Override
    public Behavior<Probe.Command> receiveSignal(
        TypedActorContext<Probe.Command> context, Signal signal) {
      if (signal instanceof PostStop) {
        stopped.add(nameOf(context));
      }
      return Behaviors.same();
    }

    @Override
    public boolean tryHandle(Object message) {
      throw new AssertionError("Only nested calls run outside of an actor.");
    }

    private static String nameOf(TypedActorContext<?> context) {
      return context.asJava().getSelf().path().name();
    }
  }

  @AfterEach
  void stop() {
    database.release(1000);
    fixture.close();
  }

  @Test
  void anExtraActorServesABacklogWhileAFunctionIsBlocked() {
    serveWarm(Functions::new);
    FakeCall blocked = block("block");

    List<Object> actors = backlog().stream().<Object>map(FakeCall::awaitReply).toList();

    database.release();
    assertThat(actors).doesNotContain(blocked.awaitReply());
  }

  @Test
  void eachWaitingFunctionHasItsOwnActorAndAllStopWithTheService() {
    serveWarm(Functions::new);
    List<FakeCall> blocked = Stream.generate(() -> ask("block")).limit(10).toList();
    awaitBlocked(10);

    database.release(10);
    assertThat(blocked).extracting(FakeCall::awaitReply).doesNotHaveDuplicates();
    fixture.host.withdraw("probe", TIMEOUT).toCompletableFuture().orTimeout(30, SECONDS).join();
    assertThat(blocked).extracting(FakeCall::awaitReply).isSubsetOf(stopped);
  }

  @Test
  void anExtraActorThatThrowsFailsOnlyItsOwnCall() {
    serveWarm(Functions::new);
    FakeCall blocked = block("block");
    backlog().forEach(FakeCall::awaitReply);

    assertThat(ask("throw").awaitRefusal()).isEqualTo(RefusalReason.FAILED);
    Object successor = ask("who").awaitReply();

    database.release();
    assertThat(blocked.awaitReply()).isNotEqualTo(successor);
  }

  @Test
  void theCallOfAnExtraActorSurvivesTheFailureOfTheOwnActor() {
    serveWarm(Functions::new);
    FakeCall failing = block("block and throw");
    FakeCall inExtraActor = block("block");

    database.release();
    assertThat(failing.awaitRefusal()).isEqualTo(RefusalReason.FAILED);
    database.release();

    assertThat(inExtraActor.awaitReply()).asString().contains("extra");
  }

  @Test
  void anActorStaysAloneEvenIfItIsStuck() {
    serveWarm(this::behavior);
    fixture.call(fixture.say("block").withTimeout(Duration.ofSeconds(5)));
    awaitBlocked(1);
    List<FakeCall> waiting = backlog();

    RunningHandler stuck = advanceUntilStuck();

    assertThat(stuck.operation()).isEqualTo("say");
    assertThat(stuck.stack().toString()).contains("ExtraActorsTest");
    assertThat(waiting)
        .extracting(FakeCall::awaitRefusal)
        .containsOnly(RefusalReason.INSTANCE_GONE);
    database.release();
    await().atMost(TIMEOUT).until(() -> "actor 1".equals(ask("who").await().value()));
    assertThat(started).hasValue(1);
  }

  @Test
  void aStuckSingletonNeverGetsATwin() {
    fixture
        .host
        .hostSingleton(Probe.CONTRACT, this::behavior, () -> true)
        .toCompletableFuture()
        .join();
    warmUp();
    fixture.call(fixture.say("block").withTimeout(Duration.ofSeconds(5)));
    awaitBlocked(1);
    FakeCall waiting = ask("who");

    assertThat(advanceUntilStuck().handler().isExclusive()).isTrue();
    advance(Duration.ofSeconds(10));

    database.release();
    assertThat(waiting.awaitReply()).isEqualTo("actor 1");
    assertThat(started).hasValue(1);
  }

  private List<FakeCall> backlog() {
    return Stream.generate(() -> ask("who")).limit(6).toList();
  }

  private void serveWarm(Supplier<Behavior<Probe.Command>> behavior) {
    fixture.serve(behavior);
    warmUp();
  }

  private void warmUp() {
    for (int i = 0; i < 40; i++) {
      var unused = ask("who").awaitReply();
    }
  }

  private FakeCall block(String text) {
    int before = database.getQueueLength();
    FakeCall call = ask(text);
    awaitBlocked(before + 1);
    return call;
  }

  private void awaitBlocked(int handlers) {
    await()
        .pollInterval(Duration.ofMillis(5))
        .atMost(TIMEOUT)
        .until(() -> database.getQueueLength() == handlers);
  }

  private FakeCall ask(String text) {
    return fixture.call(fixture.say(text).withTimeout(LONG));
  }

  /** Advances the clock in the steps at which a node samples its handlers. */
  private void advance(Duration time) {
    long step = Duration.ofMillis(200).toNanos();
    for (long passed = 0; passed < time.toNanos(); passed += step) {
      skippedNanos.addAndGet(step);
      fixture.dispatchers.watchdog().sample();
    }
  }

  private RunningHandler advanceUntilStuck() {
    for (int step = 0; step < 100; step++) {
      advance(Duration.ofMillis(200));
      for (RunningHandler handler : fixture.dispatchers.watchdog().running()) {
        if (handler.isStuck()) {
          return handler;
        }
      }
    }
    throw new AssertionError("No handler is stuck.");
  }

  private Behavior<Probe.Command> behavior() {
    String name = "actor " + started.incrementAndGet();
    return Behaviors.receiveMessage(command -> handle((Probe.Say) command, name));
  }

  private Behavior<Probe.Command> handle(Probe.Say say, String name) {
    if (say.text().startsWith("block")) {
      database.acquireUninterruptibly();
    }
    if (say.text().endsWith("throw")) {
      throw new IllegalStateException("expected");
    }
    say.replyTo().tell(name);
    return Behaviors.same();
  }
}
