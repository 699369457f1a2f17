package io.actormesh.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.access.AccessGate;
import io.actormesh.runtime.call.OverloadPropagation;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.host.dispatch.HandlerWatchdog;
import io.actormesh.runtime.host.instance.HostEnvironment;
import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.host.instance.Instance;
import io.actormesh.runtime.host.instance.InstanceActor;
import io.actormesh.runtime.host.instance.OperationBinding;
import io.actormesh.runtime.host.instance.RunToken;
import io.actormesh.runtime.host.instance.ServiceContext;
import io.actormesh.runtime.host.instance.ServiceLifecycle;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.link.Sampler;
import io.actormesh.runtime.memory.MemoryBudget;
import io.actormesh.runtime.policy.PublishedPolicy;
import io.actormesh.runtime.telemetry.HostObserver;
import io.actormesh.throttle.Limiter.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests load shedding in virtual time, on an instance with a capacity of 100 calls per second. */
@NullUnmarked // The test passes null for unused dependencies.
class OverloadTest {

  private static final long MILLI = 1_000_000;

  private final HostFixture.Policy policy = new HostFixture.Policy().queue(1024);
  private final AtomicInteger shadowRejections = new AtomicInteger();
  private final Sampler sweeper = new Sampler(() -> Sampler.Next.WHEN_ARMED);
  private final TestInbox<RunToken> mailbox = TestInbox.create();
  private final OverloadPropagation.Operation overloadPropagation =
      new OverloadPropagation().of("probe", "say");
  private final OperationBinding<Probe.Command> say = say();
  private Instance<Probe.Command> instance;
  private InstanceActor actor;
  private long timeoutNanos = 15_000 * MILLI;
  private long now;
  private boolean keyed;

  private OperationBinding<Probe.Command> say() {
    var found = Probe.CONTRACT.operation("say").orElseThrow();
    return new OperationBinding<>(
        found, new TextCodec().of(found), overloadPropagation, AccessGate.OPEN.of("probe", "say"));
  }

  private void serve() {
    HostEnvironment host =
        new HostEnvironment(
            null,
            null,
            () -> now,
            sweeper,
            null,
            new HandlerWatchdog(() -> 0),
            null,
            (service, id) ->
                new HostObserver.InstanceObserver() {
                  @Override
                  public void onShadowRejected(Priority priority) {
                    shadowRejections.incrementAndGet();
                  }
                },
            name -> Optional.empty(),
            change -> {},
            new OverloadPropagation(),
            AccessGate.OPEN,
            null,
            new MemoryBudget("hosted-calls", Long.MAX_VALUE / 2, () -> 0, holder -> {}));
    instance =
        new Instance<>(
            0,
            new ServiceContext(
                "probe",
                "",
                new PublishedPolicy(policy.of("probe")),
                host,
                new ServiceLifecycle("probe", 1),
                ServiceContext.NO_LEASE,
                keyed));
    actor = new InstanceActor(mailbox.getRef());
    instance.lifecycle().onActorStarted(actor);
  }

  @AfterEach
  void stop() {
    sweeper.close();
  }

  private FakeCall call(Priority priority) {
    FakeCall call =
        FakeCall.remote(HostFixture.key("say"), HostFixture.bytes("x")).withPriority(priority);
    call.arrivedNanos = now;
    call.deadlineNanos = now + timeoutNanos;
    instance.admit(call, say);
    return call;
  }

  @ParameterizedTest
  @CsvSource({
    "true, 4, 15000, false",
    "true, 5, 15000, true",
    "true, 1, 400, true",
    "false, 1, 15000, true"
  })
  void onlyAFewCallsToEntitiesWithDistantDeadlinesSkipTheNextSweep(
      boolean entities, int calls, long timeoutMillis, boolean sweptAtNextTick) {
    keyed = entities;
    timeoutNanos = timeoutMillis * MILLI;
    serve();

    // On the sweeper's thread, no sweep can run before the state is read.
    CompletableFuture<Boolean> armed =
        CompletableFuture.supplyAsync(
            () -> {
              for (int i = 0; i < calls; i++) {
                call(Priority.NORMAL);
              }
              return sweeper.armed();
            },
            sweeper::schedule);

    assertThat(armed).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(sweptAtNextTick);
  }

  /**
   * Simulates the given number of seconds. Every 10 ms, one call arrives for each given priority
   * and the instance processes one call.
   */
  private List<FakeCall> run(int seconds, Priority... priorities) {
    List<FakeCall> calls = new ArrayList<>();
    for (int tick = 0; tick < seconds * 100; tick++) {
      for (Priority priority : priorities) {
        calls.add(call(priority));
      }
      if (mailbox.hasMessages()) {
        var unused = mailbox.receiveMessage();
        instance.scheduler().onTokenReceived();
        HostedCall<Probe.Command> claimed = instance.scheduler().claim(false);
        now += 10 * MILLI;
        if (claimed != null) {
          assertThat(claimed.message()).isNotNull();
          claimed.reply("done");
        }
        instance.scheduler().onTokenProcessed(claimed, actor);
      } else {
        now += 10 * MILLI;
      }
    }
    return calls;
  }

  private static long answered(List<FakeCall> calls) {
    return calls.stream().filter(OverloadTest::answered).count();
  }

  private static long expired(List<FakeCall> calls) {
    return calls.stream()
        .filter(call -> call.end.isDone() && !answered(call))
        .filter(call -> call.awaitRefusal() == RefusalReason.EXPIRED)
        .count();
  }

  private static boolean answered(FakeCall call) {
    return call.end.isDone() && call.await().kind().equals("reply");
  }

  @Test
  void shedsExcessLoadAndKeepsQueueShort() {
    serve();
    var unused = run(5, Priority.NORMAL, Priority.NORMAL, Priority.NORMAL);
    List<FakeCall> calls = run(5, Priority.NORMAL, Priority.NORMAL, Priority.NORMAL);
    assertThat(answered(calls)).isBetween(480L, 500L);
    assertThat(instance.status().queued()).isLessThan(15);
    FakeCall rejected = call(Priority.NORMAL);
    while (!rejected.end.isDone()) {
      rejected = call(Priority.NORMAL);
    }
    assertThat(rejected.awaitRefusal()).isEqualTo(RefusalReason.OVERLOADED);
    assertThat(rejected.await().value().toString())
        .contains("the instance is overloaded")
        .containsPattern("retryAfterMillis=[1-9]");
    assertThat(rejected.awaitLimit().name()).isEqualTo("overload");
    assertThat(rejected.awaitLimit().value()).isBetween(1L, 15L);
    assertThat(rejected.await().load().overloadLevel()).isPositive();
    assertThat(rejected.payload.refCnt()).isZero();
  }

  @Test
  void shedsCallsQueuedBeforeOverloadWasDetected() {
    serve();
    List<FakeCall> calls =
        run(1, Collections.nCopies(10, Priority.NORMAL).toArray(new Priority[0]));
    assertThat(instance.status().queued()).isLessThan(25);
    List<FakeCall> rejected = calls.stream().filter(c -> c.end.isDone() && !answered(c)).toList();
    assertThat(rejected).hasSizeGreaterThan(800);
    assertThat(rejected).allMatch(c -> c.awaitRefusal() == RefusalReason.OVERLOADED);
    assertThat(rejected).allMatch(c -> c.awaitLimit().name().equals("overload"));
    assertThat(rejected).allMatch(c -> c.payload.refCnt() == 0);
  }

  @Test
  void keepsThroughputWhenDeadlinesAreShort() {
    timeoutNanos = 200 * MILLI;
    serve();
    List<FakeCall> calls = run(1, Collections.nCopies(5, Priority.NORMAL).toArray(new Priority[0]));
    assertThat(answered(calls)).isGreaterThan(95);
  }

  @Test
  void rejectsQueuedCallsBeforeTheyExpire() {
    timeoutNanos = 200 * MILLI;
    serve();
    List<FakeCall> calls = run(3, Priority.NORMAL, Priority.NORMAL, Priority.SHEDDABLE);
    assertThat(answered(calls)).isGreaterThan(290);
    assertThat(expired(calls)).isZero();
  }

  @Test
  void highPriorityCallsAreUnaffectedBySheddableOverload() {
    serve();
    Priority low = Priority.SHEDDABLE;
    var unused = run(5, low, low, low, low, low);
    List<FakeCall> urgent = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      urgent.add(call(Priority.HIGH));
      unused = run(1, low, low, low);
    }
    assertThat(answered(urgent)).isEqualTo(100);
  }

  @Test
  void propagatesDownstreamOverloadAfterFailure() {
    serve();
    overloadPropagation.onDownstreamOverload(300, now);
    List<FakeCall> successful = run(1, Priority.NORMAL);
    assertThat(successful).allMatch(call -> call.await().load().overloadLevel() == 0);
    overloadPropagation.onDownstreamOverload(300, now);
    FakeCall failing = call(Priority.NORMAL);
    instance.scheduler().onTokenReceived();
    HostedCall<Probe.Command> claimed = instance.scheduler().claim(false);
    claimed.fail(RefusalMessages.failed(new IllegalStateException("no stock")), Outcome.SUCCESS);
    instance.scheduler().onTokenProcessed(claimed, actor);
    assertThat(failing.await().load().overloadLevel()).isEqualTo(300);
    assertThat(run(1, Priority.NORMAL).get(0).await().load().overloadLevel()).isEqualTo(300);
  }

  @Test
  void shadowModeRejectsNothingUntilQueueIsFull() {
    policy.shadow = true;
    serve();
    List<FakeCall> calls = run(4, Priority.NORMAL, Priority.NORMAL, Priority.NORMAL);
    assertThat(calls).filteredOn(call -> call.end.isDone()).hasSize((int) answered(calls));
    assertThat(shadowRejections.get()).isPositive();
  }

  @Test
  void servesNewestCallFirstIfConfigured() {
    policy.newestFirst = true;
    serve();
    List<FakeCall> calls = run(1, Priority.NORMAL, Priority.NORMAL, Priority.NORMAL);
    List<FakeCall> latest = calls.subList(calls.size() - 30, calls.size());
    assertThat(answered(latest)).isGreaterThan(5);
  }
}
