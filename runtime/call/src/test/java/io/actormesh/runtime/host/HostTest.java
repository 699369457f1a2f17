package io.actormesh.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.host.Probe.Check;
import io.actormesh.runtime.host.Probe.Command;
import io.actormesh.runtime.host.Probe.Note;
import io.actormesh.runtime.host.Probe.Say;
import io.actormesh.runtime.host.instance.HostedServiceStatus;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.link.OperationKey;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.telemetry.HardLimitUsage;
import io.actormesh.throttle.adaptive.LimitAlgorithm;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HostTest {

  private final HostFixture mesh = new HostFixture();
  private final List<String> seen = new CopyOnWriteArrayList<>();
  private final List<ActorRef<String>> held = new CopyOnWriteArrayList<>();
  private final CountDownLatch gate = new CountDownLatch(1);

  @AfterEach
  void close() {
    gate.countDown();
    mesh.close();
  }

  /**
   * Returns a behavior that echoes the text. For "hold", it stores the reply ref without replying.
   * For "block", it blocks until the gate opens.
   */
  private Behavior<Command> echo() {
    return Behaviors.receive(Command.class)
        .onMessage(Say.class, this::onSay)
        .onMessage(Check.class, this::onCheck)
        .onMessage(Note.class, this::onNote)
        .build();
  }

  private Behavior<Command> onSay(Say say) throws InterruptedException {
    seen.add(say.text());
    switch (say.text()) {
      case "hold" -> held.add(say.replyTo());
      case "block" -> {
        gate.await();
        say.replyTo().tell("unblocked");
      }
      case "twice" -> {
        say.replyTo().tell("first");
        say.replyTo().tell("second");
      }
      case "unhandled" -> {
        return Behaviors.unhandled();
      }
      case "long" -> say.replyTo().tell("x".repeat(100_000));
      default -> say.replyTo().tell(say.text());
    }
    return Behaviors.same();
  }

  private Behavior<Command> onCheck(Check check) {
    check
        .replyTo()
        .tell(
            check.text().equals("bad")
                ? StatusReply.error("no such thing")
                : StatusReply.success(check.text()));
    return Behaviors.same();
  }

  private Behavior<Command> onNote(Note note) throws InterruptedException {
    if (note.text().equals("block")) {
      gate.await();
    }
    seen.add("note " + note.text());
    return note.text().equals("unhandled") ? Behaviors.unhandled() : Behaviors.same();
  }

  @Test
  void repliesToRemoteCallAndReleasesPayload() {
    mesh.serve(this::echo);
    FakeCall call = mesh.call(mesh.say("hello"));
    assertThat(call.awaitReply()).isEqualTo("hello");
    assertThat(call.payload.refCnt()).isZero();
    await().untilAsserted(() -> assertThat(mesh.counters.replies).hasValue(1));
  }

  @Test
  void completedCallReportsQueueAndServiceTime() {
    mesh.serve(this::echo);
    FakeCall running = mesh.call(mesh.say("block"));
    FakeCall waiting = mesh.call(mesh.say("waiting"));
    await().until(() -> seen.contains("block"));
    await().until(() -> System.nanoTime() - waiting.arrivedNanos > 2_000_000);
    gate.countDown();
    assertThat(running.awaitReply()).isEqualTo("unblocked");
    assertThat(waiting.awaitReply()).isEqualTo("waiting");
    assertThat(running.servedMicros()).isPositive();
    assertThat(waiting.queuedMicros()).isGreaterThanOrEqualTo(2000);
    FakeCall unhandled = mesh.call(mesh.say("unhandled"));
    assertThat(unhandled.awaitRefusal()).isEqualTo(RefusalReason.UNHANDLED);
    assertThat(unhandled.servedMicros() + unhandled.queuedMicros()).isPositive();
  }

  @Test
  void localCallPassesMessageWithReplacedReplyRef() {
    mesh.serve(this::echo);
    var deadLetters = mesh.kit.system().<String>deadLetters();
    FakeCall call = mesh.call(FakeCall.local(HostFixture.key("say"), new Say("here", deadLetters)));
    assertThat(call.awaitReply()).isEqualTo("here");
  }

  @Test
  void statusReplyBecomesValueOrErrorText() {
    mesh.serve(this::echo);
    assertThat(mesh.call(mesh.check("fine")).awaitReply()).isEqualTo("fine");
    FakeCall.Result bad = mesh.call(mesh.check("bad")).await();
    assertThat(bad.kind()).isEqualTo("error");
    assertThat(bad.value()).isEqualTo("no such thing");
    var ignored = mesh.kit.system().<StatusReply<String>>deadLetters();
    FakeCall local = FakeCall.local(HostFixture.key("check"), new Check("bad", ignored));
    assertThat(mesh.call(local).await().value()).isEqualTo("no such thing");
  }

  @Test
  void oneWayCallIsAcceptedWhenQueuedAndRunsLater() {
    mesh.serve(this::echo);
    mesh.call(mesh.say("block"));
    FakeCall note = mesh.call(mesh.note("later").withTimeout(HostFixture.SHORT_DEADLINE));
    assertThat(note.await().kind()).isEqualTo("accepted");
    mesh.skipToDeadline(note);
    await().until(() -> mesh.nowNanos() - note.deadlineNanos > 20_000_000);
    gate.countDown();
    // The deadline of a one-way call applies only until the call is accepted.
    await().until(() -> seen.contains("note later"));
    assertThat(note.payload.refCnt()).isZero();
  }

  @Test
  void unhandledMessageFailsCallImmediately() {
    mesh.serve(this::echo);
    FakeCall call = mesh.call(mesh.say("unhandled"));
    assertThat(call.awaitRefusal()).isEqualTo(RefusalReason.UNHANDLED);
    await().until(() -> mesh.status().started() == 0);
    mesh.call(mesh.note("unhandled"));
    await().until(() -> mesh.counters.failureReasons.size() == 2);
  }

  @Test
  void duplicateReplyIsIgnoredAndCounted() {
    mesh.serve(this::echo);
    FakeCall call = mesh.call(mesh.say("twice"));
    assertThat(call.awaitReply()).isEqualTo("first");
    await().untilAsserted(() -> assertThat(mesh.counters.duplicateReplies).hasValue(1));
    assertThat(call.completions).hasValue(1);
  }

  @Test
  void unansweredCallFreesSlotSoonAfterDeadline() {
    mesh.with(new HostFixture.Policy().inFlight(1)).serve(this::echo);
    FakeCall stuck = mesh.call(mesh.say("hold").withTimeout(HostFixture.SHORT_DEADLINE));
    FakeCall next = mesh.call(mesh.say("next"));
    await().until(() -> !held.isEmpty());
    mesh.skipToDeadline(stuck);
    assertThat(stuck.awaitRefusal()).isEqualTo(RefusalReason.UNANSWERED);
    assertThat(next.awaitReply()).isEqualTo("next");
    await().untilAsserted(() -> assertThat(mesh.status().unanswered()).isEqualTo(1));
    held.get(0).tell("too late");
    await().untilAsserted(() -> assertThat(mesh.counters.lateReplies).hasValue(1));
    assertThat(stuck.completions).hasValue(1);
  }

  @Test
  void overdueCallOccupiesSlotUntilServiceReplies() {
    mesh.with(new HostFixture.Policy().inFlight(1)).serve(this::echo);
    FakeCall late = mesh.call(mesh.say("hold").withTimeout(HostFixture.SHORT_DEADLINE));
    await().until(() -> !held.isEmpty());
    mesh.skipToDeadline(late);
    assertThat(late.awaitRefusal()).isEqualTo(RefusalReason.UNANSWERED);
    FakeCall next = mesh.call(mesh.say("next").withTimeout(Duration.ofMillis(300)));
    assertThat(next.awaitRefusal()).isEqualTo(RefusalReason.OVERLOADED);

    held.get(0).tell("too late");

    assertThat(mesh.status().started()).isZero();
    assertThat(mesh.call(mesh.say("after")).awaitReply()).isEqualTo("after");
    assertThat(seen).containsExactly("hold", "after");
  }

  @Test
  void queuedCallIsRejectedBeforeDeadlineWithoutRunning() {
    mesh.serve(this::echo);
    FakeCall first = mesh.call(mesh.say("block"));
    FakeCall late = mesh.call(mesh.say("late").withTimeout(HostFixture.SHORT_DEADLINE));
    // The instance is still blocked, so the rejection must come from the deadline sweep.
    assertThat(late.awaitRefusal()).isEqualTo(RefusalReason.OVERLOADED);
    assertThat(late.await().value().toString())
        .contains("too little time remained")
        .containsPattern("retryAfterMillis=[1-9]");
    assertThat(late.payload.refCnt()).isZero();
    gate.countDown();
    assertThat(first.awaitReply()).isEqualTo("unblocked");
    assertThat(mesh.call(mesh.say("after")).awaitReply()).isEqualTo("after");
    assertThat(seen).containsExactly("block", "after");
  }

  @Test
  void expiredCallIsRejectedOnArrival() {
    mesh.serve(this::echo);
    FakeCall late = mesh.call(mesh.say("late").withTimeout(Duration.ofNanos(-1)));
    assertThat(late.awaitRefusal()).isEqualTo(RefusalReason.EXPIRED);
    assertThat(late.payload.refCnt()).isZero();
  }

  @Test
  void recalledCallDoesNotRunUnlessAlreadyStarted() {
    mesh.serve(this::echo);
    FakeCall started = mesh.call(mesh.say("block"));
    await().until(() -> seen.contains("block"));
    FakeCall waiting = mesh.call(mesh.say("waiting"));
    FakeCall recalledBefore = mesh.say("recalled before");
    recalledBefore.recall();
    mesh.call(recalledBefore);
    waiting.recall();
    started.recall();
    assertThat(waiting.awaitRefusal()).isEqualTo(RefusalReason.RECALLED);
    assertThat(recalledBefore.awaitRefusal()).isEqualTo(RefusalReason.RECALLED);
    assertThat(waiting.payload.refCnt()).isZero();
    gate.countDown();
    assertThat(started.awaitReply()).isEqualTo("unblocked");
    assertThat(mesh.call(mesh.say("after")).awaitReply()).isEqualTo("after");
    assertThat(seen).containsExactly("block", "after");
  }

  @Test
  void undecodableRequestIsRejectedWithoutRestart() {
    mesh.serve(this::echo);
    FakeCall garbage = mesh.call(mesh.say("garbage"));
    assertThat(garbage.awaitRefusal()).isEqualTo(RefusalReason.NOT_READABLE);
    assertThat(garbage.payload.refCnt()).isZero();
    assertThat(mesh.call(mesh.say("fine")).awaitReply()).isEqualTo("fine");
    assertThat(mesh.counters.replaced).hasValue(0);
  }

  @Test
  @SuppressWarnings({"unchecked", "rawtypes"})
  void unserializableReplyFailsCall() {
    mesh.serve(
        () ->
            Behaviors.receive(Command.class)
                .onMessage(
                    Say.class,
                    say -> {
                      Object reply = say.text().equals("wrong type") ? 42 : "unspeakable";
                      ((ActorRef) say.replyTo()).tell(reply);
                      return Behaviors.same();
                    })
                .onMessage(
                    Check.class,
                    check -> {
                      ((ActorRef) check.replyTo()).tell("no status");
                      return Behaviors.same();
                    })
                .build());
    assertThat(mesh.call(mesh.say("wrong type")).awaitRefusal())
        .isEqualTo(RefusalReason.REPLY_NOT_SERIALIZABLE);
    assertThat(mesh.call(mesh.say("other")).awaitRefusal())
        .isEqualTo(RefusalReason.REPLY_NOT_SERIALIZABLE);
    assertThat(mesh.call(mesh.check("status")).awaitRefusal())
        .isEqualTo(RefusalReason.REPLY_NOT_SERIALIZABLE);
  }

  @Test
  void rejectsRequestsAndRepliesOverMaxPayload() {
    mesh.serve(this::echo);
    assertThat(mesh.call(mesh.say("long")).awaitRefusal()).isEqualTo(RefusalReason.REPLY_TOO_LARGE);
    FakeCall large = mesh.call(mesh.say("x".repeat(100_000)));
    assertThat(large.awaitRefusal()).isEqualTo(RefusalReason.TOO_LARGE);
    assertThat(large.awaitLimit().name()).isEqualTo("max-payload");
    assertThat(large.payload.refCnt()).isZero();
  }

  @Test
  void fullQueueRejectsWithRetryAfter() {
    mesh.with(new HostFixture.Policy().queue(2).queueBytes(10)).serve(this::echo);
    mesh.call(mesh.say("block"));
    await().until(() -> seen.contains("block"));
    mesh.call(mesh.say("12345678"));
    FakeCall bytes = mesh.call(mesh.say("12345678"));
    assertThat(bytes.awaitRefusal()).isEqualTo(RefusalReason.BYTES_FULL);
    assertThat(bytes.awaitLimit()).isEqualTo(new LimitReached("throttle.queue-bytes", 10, false));
    mesh.call(mesh.say("1"));
    FakeCall full = mesh.call(mesh.say("2"));
    assertThat(full.awaitRefusal()).isEqualTo(RefusalReason.QUEUE_FULL);
    assertThat(full.awaitLimit()).isEqualTo(new LimitReached("throttle.queue", 2, false));
    assertThat(full.await().value().toString()).containsPattern("retryAfterMillis=\\d\\d");
    assertThat(full.await().load().queued()).isEqualTo(2);
    assertThat(full.payload.refCnt()).isZero();
    assertThat(mesh.status().queuedBytes()).isEqualTo(9);
    assertThat(mesh.status().hardLimits())
        .contains(
            new HardLimitUsage("throttle.queue", 2, 2),
            new HardLimitUsage("throttle.queue-bytes", 10, 9),
            new HardLimitUsage("throttle.instance-in-flight", 64, 1));
  }

  @Test
  void sheddableCallsCannotUseLastQuarterOfQueue() {
    mesh.with(new HostFixture.Policy().queue(4)).serve(this::echo);
    mesh.call(mesh.say("block"));
    await().until(() -> seen.contains("block"));
    for (int i = 0; i < 3; i++) {
      mesh.call(mesh.say("x").withPriority(Priority.SHEDDABLE));
    }
    FakeCall rejected = mesh.call(mesh.say("x").withPriority(Priority.SHEDDABLE));
    assertThat(rejected.awaitRefusal()).isEqualTo(RefusalReason.QUEUE_FULL);
    assertThat(rejected.awaitLimit()).isEqualTo(new LimitReached("throttle.queue", 3, false));
    FakeCall admitted = mesh.call(mesh.say("taken"));
    gate.countDown();
    assertThat(admitted.awaitReply()).isEqualTo("taken");
  }

  @Test
  void callsRunByPriorityThenInArrivalOrder() {
    mesh.serve(this::echo);
    mesh.call(mesh.say("block"));
    await().until(() -> seen.contains("block"));
    List<FakeCall> calls = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      calls.add(mesh.call(mesh.say("sheddable " + i).withPriority(Priority.SHEDDABLE)));
      calls.add(mesh.call(mesh.say("normal " + i).withPriority(Priority.NORMAL)));
      calls.add(mesh.call(mesh.say("critical " + i).withPriority(Priority.CRITICAL)));
    }
    gate.countDown();
    calls.forEach(FakeCall::awaitReply);
    assertThat(seen)
        .containsExactly(
            "block",
            "critical 0",
            "critical 1",
            "critical 2",
            "normal 0",
            "normal 1",
            "normal 2",
            "sheddable 0",
            "sheddable 1",
            "sheddable 2");
  }

  @Test
  void callerWithHigherWeightGetsLargerShare() {
    Map<String, Integer> weights = Map.of("gold", 100);
    mesh.with(new HostFixture.Policy().inFlight(1).queue(200).weights(weights)).serve(this::echo);
    // With equal weights, the last "gold" call would be at position 119 or 120. If a busy machine
    // stalls a call, the fair queue's quantum (based on the average run time) grows and distorts
    // the order, so the test retries.
    await().untilAsserted(() -> assertThat(lastGoldCallPosition()).isBetween(60, 100));
  }

  /**
   * Queues 60 calls from each of two callers and returns the position at which the last call of
   * "gold" was processed.
   */
  private int lastGoldCallPosition() {
    int before = seen.size();
    int holding = held.size();
    mesh.call(mesh.say("hold"));
    await().until(() -> held.size() > holding);
    List<FakeCall> calls = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      calls.add(mesh.call(from("usual")));
      calls.add(mesh.call(from("gold")));
    }
    held.get(holding).tell("go on");
    calls.forEach(FakeCall::awaitReply);
    return List.copyOf(seen).lastIndexOf("gold") - before;
  }

  private FakeCall from(String caller) {
    FakeCall call = mesh.say(caller);
    call.identity = caller;
    return call;
  }

  @Test
  void limitAlgorithmCanChangeAtRuntime() {
    mesh.serve(this::echo);
    assertThat(mesh.call(mesh.say("x")).awaitReply()).isEqualTo("x");
    assertThat(mesh.status().limits()).isEmpty();
    mesh.with(new HostFixture.Policy().algorithm(LimitAlgorithm.AIMD));
    // The AIMD limit starts at 20, and this load does not change it.
    await().until(() -> limitsAfterCalls().equals(Map.of(Priority.NORMAL, 20)));
    mesh.with(new HostFixture.Policy());
    await().until(() -> limitsAfterCalls().isEmpty());
  }

  /**
   * Makes 20 calls and returns the instance's concurrency limits. An adaptive limit is updated
   * after 20 calls, or after 2 seconds if there are fewer calls.
   */
  private Map<Priority, Integer> limitsAfterCalls() {
    for (int i = 0; i < 20; i++) {
      assertThat(mesh.call(mesh.say("x")).awaitReply()).isEqualTo("x");
    }
    return mesh.status().limits();
  }

  @Test
  void enforcesInFlightLimitAndEachReplyFreesSlot() {
    mesh.with(new HostFixture.Policy().inFlight(3)).serve(this::echo);
    List<FakeCall> calls = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      calls.add(mesh.call(mesh.say("hold")));
    }
    for (int replied = 0; replied < 10; replied++) {
      int expected = Math.min(10, replied + 3);
      await().until(() -> held.size() == expected);
      assertThat(mesh.status().started()).isLessThanOrEqualTo(3);
      held.get(replied).tell("done");
    }
    calls.forEach(call -> assertThat(call.awaitReply()).isEqualTo("done"));
  }

  @Test
  void inFlightLimitCanBeRaisedAtRuntime() {
    mesh.with(new HostFixture.Policy().inFlight(1)).serve(this::echo);
    mesh.call(mesh.say("hold"));
    await().until(() -> held.size() == 1);
    mesh.with(new HostFixture.Policy().inFlight(5));
    held.get(0).tell("done");
    List<FakeCall> calls = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      calls.add(mesh.call(mesh.say("hold").withTimeout(Duration.ofSeconds(1))));
    }
    await().until(() -> held.size() == 6);
    calls.forEach(call -> assertThat(call.awaitRefusal()).isEqualTo(RefusalReason.UNANSWERED));
  }

  @Test
  void everyResponseCarriesLoadReport() {
    mesh.serve(this::echo);
    mesh.call(mesh.say("hold"));
    mesh.call(mesh.say("hold"));
    FakeCall.Result result = mesh.call(mesh.say("x")).await();
    assertThat(result.load().inFlight()).isEqualTo(3);
    mesh.call(mesh.say("block"));
    await().until(() -> seen.contains("block"));
    FakeCall waiting = mesh.call(mesh.say("waits").withTimeout(Duration.ofMillis(100)));
    mesh.call(mesh.say("waits, too"));
    assertThat(waiting.await().load().queued()).isEqualTo(1);
    FakeCall recalled = mesh.call(mesh.say("waits as well"));
    await().until(() -> mesh.status().oldestQueued().toMillis() >= 20);
    recalled.recall();
    assertThat(recalled.await().load().queueAgeMicros()).isGreaterThanOrEqualTo(20_000);
  }

  @Test
  void rejectsAOneWayCallWithAnUnknownValueBeforeAcceptingIt() {
    mesh.serve(this::echo);
    String schema = HostFixture.key("note").schema().replace("{", "{a:boolean,");
    OperationKey key = new OperationKey("probe", "note", "text", schema, true);
    byte[] cbor = HexFormat.of().parseHex("a16161f5"); // {"a": true}

    FakeCall call = mesh.call(FakeCall.remote(key, Unpooled.wrappedBuffer(cbor)));

    assertThat(call.awaitRefusal()).isEqualTo(RefusalReason.INCOMPATIBLE);
    assertThat(call.payload.refCnt()).isZero();
  }

  @Test
  void rejectsUnknownServiceOperationAndCodec() {
    mesh.serve(this::echo);
    OperationKey say = HostFixture.key("say");
    record Case(OperationKey key, RefusalReason reason) {}
    var cases =
        List.of(
            new Case(
                new OperationKey("other", "say", "text", say.schema(), false),
                RefusalReason.UNKNOWN_SERVICE),
            new Case(
                new OperationKey("probe", "shout", "text", say.schema(), false),
                RefusalReason.UNKNOWN_OPERATION),
            new Case(
                new OperationKey("probe", "say", "morse", say.schema(), false),
                RefusalReason.INCOMPATIBLE),
            new Case(
                new OperationKey("probe", "say", "text", say.schema(), true),
                RefusalReason.INCOMPATIBLE),
            new Case(
                new OperationKey("probe", "tick", "text", say.schema(), false),
                RefusalReason.UNKNOWN_OPERATION));
    for (Case each : cases) {
      for (int round = 0; round < 2; round++) {
        FakeCall call = mesh.call(FakeCall.remote(each.key(), HostFixture.bytes("x")));
        assertThat(call.awaitRefusal()).as(each.toString()).isEqualTo(each.reason());
        assertThat(call.payload.refCnt()).isZero();
      }
    }
  }

  @Test
  void rejectsCallToUnknownInstance() {
    mesh.with(new HostFixture.Policy().instances(2)).serve(this::echo);
    assertThat(mesh.call(mesh.say("x").toInstance(1)).awaitReply()).isEqualTo("x");
    assertThat(mesh.call(mesh.say("x").toInstance(2)).awaitRefusal())
        .isEqualTo(RefusalReason.INSTANCE_GONE);
    assertThat(mesh.call(mesh.say("x").toInstance(-7)).awaitRefusal())
        .isEqualTo(RefusalReason.INSTANCE_GONE);
  }

  @Test
  void callToAnyInstancePicksLessBusyInstance() {
    mesh.with(new HostFixture.Policy().instances(2)).serve(this::echo);
    for (int i = 0; i < 4; i++) {
      mesh.call(mesh.say("hold").toInstance(0));
    }
    for (int i = 0; i < 4; i++) {
      mesh.call(mesh.say("hold"));
    }
    await().until(() -> held.size() == 8);
    assertThat(mesh.host.status().get(0).instances())
        .extracting(HostedServiceStatus.InstanceStatus::started)
        .containsExactly(4, 4);
  }

  @Test
  void suspendedServiceCompletesStartedCallsAndRejectsOthers() {
    mesh.with(new HostFixture.Policy().inFlight(1)).serve(this::echo);
    FakeCall running = mesh.call(mesh.say("block"));
    await().until(() -> seen.contains("block"));
    FakeCall waiting = mesh.call(mesh.say("later"));
    mesh.host.suspend("probe", "disk: full");
    assertThat(waiting.awaitRefusal()).isEqualTo(RefusalReason.INSTANCE_GONE);
    assertThat(mesh.call(mesh.say("new")).await().value())
        .isEqualTo(RefusalMessages.unhealthy("probe", "disk: full"));
    gate.countDown();
    assertThat(running.awaitReply()).isEqualTo("unblocked");

    mesh.host.resume("probe");
    assertThat(mesh.call(mesh.say("new")).awaitReply()).isEqualTo("new");
    // Suspending or resuming a service that is not hosted has no effect.
    mesh.host.suspend("nothing", "unhealthy");
    mesh.host.resume("nothing");
  }
}
