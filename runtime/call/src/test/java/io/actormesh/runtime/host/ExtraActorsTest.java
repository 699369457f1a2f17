package io.actormesh.runtime.host;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.host.dispatch.RunningHandler;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the actors that a stateless instance gains while its handlers wait. */
class ExtraActorsTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration LONG = Duration.ofHours(1);

  private final AtomicLong skippedNanos = new AtomicLong();
  private final HostFixture fixture =
      new HostFixture(HostFixture.CONFIG, () -> Ticker.system().nowNanos() + skippedNanos.get())
          .with(new HostFixture.Policy());
  private final Semaphore database = new Semaphore(0, true);
  private final AtomicInteger started = new AtomicInteger();
  private final AtomicInteger stopped = new AtomicInteger();
  private volatile boolean startFails;

  @AfterEach
  void stop() {
    database.release(1000);
    fixture.close();
  }

  @Test
  void anExtraActorServesABacklogUntilTheBlockedHandlerReturns() {
    serveWarm();
    FakeCall blocked = block();

    assertThat(backlog()).extracting(FakeCall::awaitReply).doesNotContain("actor 1");

    database.release();
    assertThat(blocked.awaitReply()).isEqualTo("actor 1");
    await().atMost(TIMEOUT).until(() -> ask("who").awaitReply().equals("actor 1"));
  }

  @Test
  void eachWaitingHandlerHasItsOwnActorAndAllStopWithTheService() {
    serveWarm();
    List<FakeCall> blocked = Stream.generate(() -> ask("block")).limit(10).toList();
    awaitBlocked(10);

    database.release(10);
    assertThat(blocked).extracting(FakeCall::awaitReply).doesNotHaveDuplicates();
    fixture.host.withdraw("probe", TIMEOUT).toCompletableFuture().orTimeout(30, SECONDS).join();
    assertThat(stopped).hasValue(started.get());
  }

  @Test
  void anExtraActorThatThrowsOrStopsFailsOnlyItsOwnCalls() {
    serveWarm();
    FakeCall blocked = block();
    backlog().forEach(FakeCall::awaitReply);

    assertThat(ask("throw").awaitRefusal()).isEqualTo(RefusalReason.FAILED);
    assertThat(ask("stop").awaitRefusal()).isEqualTo(RefusalReason.STOPPED);
    assertThat(ask("who").awaitReply()).isNotEqualTo("actor 1");

    database.release();
    assertThat(blocked.awaitReply()).isEqualTo("actor 1");
  }

  @Test
  void theCallOfAnExtraActorSurvivesTheStopOfTheOwnActor() {
    serveWarm();
    FakeCall stopping = ask("block and stop");
    awaitBlocked(1);
    backlog().forEach(FakeCall::awaitReply);
    FakeCall inExtraActor = block();

    database.release();
    assertThat(stopping.awaitRefusal()).isEqualTo(RefusalReason.STOPPED);
    database.release();

    assertThat(inExtraActor.awaitReply()).isNotEqualTo("actor 1");
  }

  @Test
  void aQuietServiceKeepsOneActorUntilACallMayTimeOut() {
    serveWarm();
    fixture.call(fixture.say("block").withTimeout(Duration.ofSeconds(10)));
    awaitBlocked(1);
    FakeCall waiting = ask("who");

    advance(Duration.ofSeconds(4));
    await().during(Duration.ofMillis(600)).until(() -> started.get() == 1);
    skippedNanos.addAndGet(LONG.toNanos() / 2);

    // Advancing the clock before this reply could time out the start of the extra actor.
    assertThat(waiting.awaitReply()).isEqualTo("actor 2");
    RunningHandler stuck = advanceUntilStuck();
    assertThat(stuck.operation()).isEqualTo("say");
    assertThat(stuck.stack().toString()).contains("ExtraActorsTest");
  }

  @Test
  void aStuckInstanceWhoseExtraActorCannotStartRejectsCallsUntilItRecovers() {
    fixture.serve(this::behavior);
    startFails = true;
    fixture.call(fixture.say("block").withTimeout(Duration.ofSeconds(5)));
    awaitBlocked(1);
    var unused = advanceUntilStuck();

    assertThat(backlog())
        .extracting(FakeCall::awaitRefusal)
        .containsOnly(RefusalReason.INSTANCE_GONE);

    database.release();
    await().atMost(TIMEOUT).until(() -> "actor 1".equals(ask("who").await().value()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"instances = 1", "execution = event-loop"})
  void aDeclaredSingleActorStaysAloneEvenIfItIsStuck(String setting) {
    var policies =
        ConfiguredPolicies.load(
            ConfigFactory.parseString("actormesh.services.probe." + setting)
                .withFallback(HostFixture.CONFIG));
    fixture.policy("probe").publish(policies.current("probe"));
    serveWarm();
    fixture.call(fixture.say("block").withTimeout(Duration.ofSeconds(5)));
    awaitBlocked(1);
    List<FakeCall> waiting = backlog();

    var unused = advanceUntilStuck();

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

  private void serveWarm() {
    fixture.serve(this::behavior);
    warmUp();
  }

  private void warmUp() {
    for (int i = 0; i < 40; i++) {
      var unused = ask("who").awaitReply();
    }
  }

  private FakeCall block() {
    int before = database.getQueueLength();
    FakeCall call = ask("block");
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
    if (startFails) {
      throw new IllegalStateException("expected");
    }
    String name = "actor " + started.incrementAndGet();
    return Behaviors.receive(Probe.Command.class)
        .onMessage(Probe.Say.class, say -> handle(say, name))
        .onSignal(
            PostStop.class,
            signal -> {
              stopped.incrementAndGet();
              return Behaviors.same();
            })
        .build();
  }

  private Behavior<Probe.Command> handle(Probe.Say say, String name) {
    switch (say.text()) {
      case "block" -> database.acquireUninterruptibly();
      case "block and stop" -> {
        database.acquireUninterruptibly();
        return Behaviors.stopped();
      }
      case "throw" -> throw new IllegalStateException("expected");
      case "stop" -> {
        return Behaviors.stopped();
      }
      default -> {}
    }
    say.replyTo().tell(name);
    return Behaviors.same();
  }
}
