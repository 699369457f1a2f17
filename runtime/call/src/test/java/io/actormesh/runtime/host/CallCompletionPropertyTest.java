package io.actormesh.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.access.AccessGate;
import io.actormesh.runtime.call.OverloadPropagation;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.host.dispatch.HandlerWatchdog;
import io.actormesh.runtime.host.instance.CallState;
import io.actormesh.runtime.host.instance.HostEnvironment;
import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.host.instance.HostedServiceStatus.InstanceStatus;
import io.actormesh.runtime.host.instance.Instance;
import io.actormesh.runtime.host.instance.InstanceActor;
import io.actormesh.runtime.host.instance.RunToken;
import io.actormesh.runtime.host.instance.ServiceContext;
import io.actormesh.runtime.host.instance.ServiceLifecycle;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.link.Sampler;
import io.actormesh.runtime.memory.MemoryBudget;
import io.actormesh.runtime.policy.PublishedPolicy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CyclicBarrier;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;

/**
 * Checks that, for any order of events, every call completes exactly once, runs at most once and
 * leaks no buffer.
 */
@NullUnmarked // The test passes null for unused dependencies.
class CallCompletionPropertyTest {

  private static final int QUEUE = 5;
  private static final int IN_FLIGHT = 2;

  enum Step {
    ADMIT,
    ADMIT_URGENT,
    ADMIT_ONE_WAY,
    RUN,
    RUN_AGAIN,
    REPLY,
    REPLY_AGAIN,
    RECALL_OLDEST,
    RECALL_NEWEST,
    ADVANCE_TOWARD_DEADLINE,
    ADVANCE_PAST_GRACE_PERIOD,
    REJECT_QUEUED,
    FAIL_AND_RESTART,
  }

  /** A single instance whose actor, clock and callers are controlled by the test. */
  private static final class Simulation {
    private long now;
    private final HostFixture.Counters counters = new HostFixture.Counters();
    private final Sampler sweeper = new Sampler(() -> Sampler.Next.WHEN_ARMED);
    private final ServiceContext context;
    private final Instance<Probe.Command> instance;
    private InstanceActor actor;
    private final List<FakeCall> admitted = new ArrayList<>();
    private final List<HostedCall<Probe.Command>> claimed = new ArrayList<>();
    private final Deque<HostedCall<Probe.Command>> started = new ArrayDeque<>();
    private TestInbox<RunToken> mailbox;

    Simulation() {
      HostEnvironment host =
          new HostEnvironment(
              null,
              null,
              () -> now,
              sweeper,
              null,
              new HandlerWatchdog(() -> 0),
              null,
              (service, id) -> counters,
              name -> Optional.empty(),
              change -> {},
              new OverloadPropagation(),
              AccessGate.OPEN,
              null,
              new MemoryBudget("hosted-calls", Long.MAX_VALUE / 2, () -> 0, holder -> {}));
      context =
          new ServiceContext(
              "probe",
              "",
              new PublishedPolicy(
                  new HostFixture.Policy().queue(QUEUE).inFlight(IN_FLIGHT).of("probe")),
              host,
              new ServiceLifecycle("probe", 1),
              ServiceContext.NO_LEASE,
              false);
      instance = new Instance<>(0, context);
      restart();
    }

    void restart() {
      mailbox = TestInbox.create();
      actor = new InstanceActor(mailbox.getRef());
      instance.lifecycle().onActorStarted(actor);
    }

    void admit(String operation, Priority priority) {
      FakeCall call =
          FakeCall.remote(HostFixture.key(operation), HostFixture.bytes("x"))
              .withPriority(priority);
      call.arrivedNanos = now;
      call.deadlineNanos = now + 100;
      admitted.add(call);
      instance.admit(call, HostFixture.binding(operation));
    }

    void step(Step step) {
      switch (step) {
        case ADMIT -> admit("say", Priority.NORMAL);
        case ADMIT_URGENT -> admit("say", Priority.CRITICAL);
        case ADMIT_ONE_WAY -> admit("note", Priority.NORMAL);
        case RUN, RUN_AGAIN -> run();
        case REPLY -> reply();
        case REPLY_AGAIN -> claimed.stream().filter(c -> !c.oneWay()).forEach(this::replyAgain);
        case RECALL_OLDEST -> admitted.stream().limit(1).forEach(FakeCall::recall);
        case RECALL_NEWEST ->
            admitted.stream().skip(Math.max(0, admitted.size() - 1)).forEach(FakeCall::recall);
        case ADVANCE_TOWARD_DEADLINE -> {
          now += 60;
          boolean unused = instance.scheduler().sweep(now);
        }
        case ADVANCE_PAST_GRACE_PERIOD -> {
          now += Duration.ofSeconds(2).toNanos();
          boolean unused = instance.scheduler().sweep(now);
        }
        case REJECT_QUEUED -> instance.rejectQueued(RefusalMessages.draining("probe"));
        case FAIL_AND_RESTART -> {
          instance
              .lifecycle()
              .onActorTerminated(RefusalMessages.failed(new IllegalStateException("test")));
          started.clear();
          restart();
        }
      }
    }

    void run() {
      if (!mailbox.hasMessages()) {
        return;
      }
      mailbox.receiveMessage();
      instance.scheduler().onTokenReceived();
      HostedCall<Probe.Command> call = instance.scheduler().claim(false);
      if (call != null) {
        assertThat(claimed).doesNotContain(call);
        claimed.add(call);
        assertThat(call.message()).isNotNull();
        if (call.oneWay()) {
          call.completeOneWay();
        } else {
          started.add(call);
        }
      }
      instance.scheduler().onTokenProcessed(call, actor);
    }

    void reply() {
      if (!started.isEmpty()) {
        started.poll().reply("done");
      }
    }

    void replyAgain(HostedCall<Probe.Command> call) {
      if (call.ended()) {
        call.reply("again");
      }
    }

    /**
     * Returns the number of {@link RunToken} messages in the mailbox. A TestInbox cannot be
     * inspected without draining it, so the messages are enqueued again.
     */
    private int tokens() {
      List<RunToken> all = mailbox.getAllReceived();
      all.forEach(token -> mailbox.getRef().tell(token));
      return all.size();
    }

    void check() {
      InstanceStatus status = instance.status();
      long held = admitted.stream().filter(call -> call.payload.refCnt() > 0).count();
      assertThat(status.queued()).isEqualTo((int) held).isLessThanOrEqualTo(QUEUE);
      long running = started.stream().filter(CallCompletionPropertyTest::occupiesSlot).count();
      assertThat(status.started()).isEqualTo((int) running).isLessThanOrEqualTo(IN_FLIGHT);
      if (held > 0 && running < IN_FLIGHT) {
        assertThat(mailbox.hasMessages())
            .as("the mailbox holds a token for the queued calls")
            .isTrue();
      }
      assertThat(tokens()).isLessThanOrEqualTo(QUEUE);
      admitted.forEach(call -> assertThat(call.completions.get()).isLessThanOrEqualTo(1));
    }

    void finish() {
      for (int i = 0; i < 100; i++) {
        run();
        reply();
      }
      instance
          .lifecycle()
          .onActorTerminated(RefusalMessages.failed(new IllegalStateException("end")));
      assertThat(instance.isIdle()).isTrue();
      admitted.forEach(call -> assertThat(call.end).isDone());
      admitted.forEach(call -> assertThat(call.payload.refCnt()).isZero());
      sweeper.close();
    }
  }

  @Property(tries = 2000, seed = "1")
  void everyCallCompletesOnceAndNoTokenIsLost(@ForAll @Size(max = 60) List<Step> steps) {
    Simulation simulation = new Simulation();
    for (Step step : steps) {
      simulation.step(step);
      simulation.check();
    }
    simulation.finish();
  }

  @Test
  void exactlyOneOfRunRecallAndDrainWinsRace() throws Exception {
    for (int round = 0; round < 300; round++) {
      Simulation simulation = new Simulation();
      simulation.admit("say", Priority.NORMAL);
      CyclicBarrier barrier = new CyclicBarrier(3);
      Thread recaller = racer(barrier, () -> simulation.admitted.get(0).recall());
      Thread drainer =
          racer(barrier, () -> simulation.instance.rejectQueued(RefusalMessages.draining("probe")));
      barrier.await();
      simulation.run();
      recaller.join();
      drainer.join();
      simulation.reply();
      FakeCall call = simulation.admitted.get(0);
      assertThat(call.completions).hasValue(1);
      assertThat(call.payload.refCnt()).isZero();
      boolean ran = call.await().kind().equals("reply");
      assertThat(simulation.claimed).hasSize(ran ? 1 : 0);
      assertThat(simulation.instance.isIdle()).isTrue();
      assertThat(simulation.instance.status().queued()).isZero();
      assertThat(simulation.instance.status().started()).isZero();
      if (!ran) {
        assertThat(call.awaitRefusal()).isIn(RefusalReason.RECALLED, RefusalReason.DRAINING);
      }
      simulation.sweeper.close();
    }
  }

  /** Returns whether the call counts toward the in-flight limit, which includes overdue calls. */
  private static boolean occupiesSlot(HostedCall<?> call) {
    return call.state() == CallState.STARTED || call.state() == CallState.OVERDUE;
  }

  private static Thread racer(CyclicBarrier barrier, Runnable action) {
    Thread thread =
        new Thread(
            () -> {
              try {
                barrier.await();
              } catch (Exception e) {
                throw new IllegalStateException(e);
              }
              action.run();
            });
    thread.start();
    return thread;
  }

  @Test
  void expiredCallsBehindStuckHandlerAreBounded() {
    Simulation simulation = new Simulation();
    int rejected = 0;
    for (int i = 0; i < 500; i++) {
      simulation.admit("say", Priority.NORMAL);
      simulation.now += Duration.ofMillis(1).toNanos();
      boolean unused = simulation.instance.scheduler().sweep(simulation.now);
      RefusalReason reason = simulation.admitted.get(i).awaitRefusal();
      assertThat(reason)
          .isIn(RefusalReason.OVERLOADED, RefusalReason.EXPIRED, RefusalReason.QUEUE_FULL);
      rejected += reason == RefusalReason.QUEUE_FULL ? 1 : 0;
    }
    assertThat(rejected).isGreaterThan(400);
    // Processing a single RunToken removes all expired calls from the queue.
    simulation.run();
    simulation.admit("say", Priority.NORMAL);
    simulation.run();
    simulation.reply();
    assertThat(simulation.admitted.get(500).awaitReply()).isEqualTo("done");
    simulation.sweeper.close();
  }
}
