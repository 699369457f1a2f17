package io.actormesh.runtime.link;

import static io.actormesh.runtime.link.LongAwait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.failure.LimitReached;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Contract tests that every implementation of a link between two nodes must pass. */
abstract class LinkContract {

  /** Returns the server's call handler. */
  abstract TestInboundHandler serverHandler();

  /** Returns the caller's link to the server. */
  abstract Link link();

  abstract LinkTransport serverTransport();

  abstract LinkTransport clientTransport();

  abstract LinkPeer serverPeer();

  abstract void breakConnections();

  @Test
  void callReceivesReply() {
    TestCall call = send(TestCall.echo("hello"));
    awaitOutcome(call, "reply hello");
    assertThat(link().state()).isEqualTo(LinkState.UP);
  }

  @Test
  void handlerReceivesCallMetadata() {
    TraceContext trace = new TraceContext(1, 2, 3, (byte) 1, "vendor=x");
    serverHandler()
        .setBehavior(
            call ->
                TestInboundHandler.reply(
                    call,
                    call.key().operation()
                        + call.instance()
                        + call.attempt()
                        + call.caller()
                        + call.payloadBytes()
                        + call.local()
                        + (call.priority() == Priority.HIGH)
                        + trace.equals(call.trace())));
    awaitOutcome(send(TestCall.echo("four").traced(trace)), "reply say32tester4falsetruetrue");
  }

  @Test
  void handlerReceivesIdentity() {
    TraceContext trace = new TraceContext(1, 2, 3, (byte) 1, "vendor=x");
    serverHandler()
        .setBehavior(
            call -> TestInboundHandler.reply(call, call.identity() + " " + (call.trace() != null)));
    String identity = "Ä".repeat(40);
    awaitOutcome(send(TestCall.echo("x")), "reply null false");
    awaitOutcome(send(TestCall.echo("x").onBehalfOf("ann")), "reply ann false");
    awaitOutcome(
        send(TestCall.echo("x").onBehalfOf(identity).traced(trace)), "reply " + identity + " true");
  }

  @Test
  void baggageAndClientDoNotLeakBetweenCalls() {
    serverHandler()
        .setBehavior(
            call ->
                TestInboundHandler.reply(
                    call, call.values().client() + call.values().baggage().toString()));
    awaitOutcome(
        send(TestCall.echo("x").with("X-Tenant", "Ärzte").with("x-canary", "").forClient(-7)),
        "reply -7{x-canary=, x-tenant=Ärzte}");
    awaitOutcome(send(TestCall.echo("x").forClient(8)), "reply 8{}");
    awaitOutcome(send(TestCall.echo("x")), "reply 0{}");
  }

  @Test
  void entityKeyAppliesOnlyToItsOwnCall() {
    serverHandler()
        .setBehavior(call -> TestInboundHandler.reply(call, "key " + call.values().entityKey()));
    awaitOutcome(send(TestCall.echo("x").forKey("Käse 😀")), "reply key Käse 😀");
    awaitOutcome(send(TestCall.echo("x")), "reply key null");
  }

  @Test
  void deadlineIsPropagatedAsRemainingTime() {
    send(TestCall.echo("x", Duration.ofSeconds(20)));
    await().until(() -> !serverHandler().calls().isEmpty());
    InboundCall call = serverHandler().calls().get(0);
    assertThat(Duration.ofNanos(call.deadlineNanos() - call.arrivedNanos()))
        .isBetween(Duration.ofSeconds(1), Duration.ofSeconds(20));
  }

  @Test
  void applicationErrorIsDeliveredAsError() {
    serverHandler()
        .setBehavior(
            call -> assertThat(call.reply(call.takePayload(), true, LoadReport.NONE)).isTrue());
    awaitOutcome(send(TestCall.echo("sold out")), "error sold out");
  }

  @Test
  void refusalCarriesReasonAndLoadReport() {
    LoadReport load = new LoadReport(1, 2, 3, 4, 5);
    serverHandler().setBehavior(call -> refuse(call, RefusalReason.QUEUE_FULL, load));
    TestCall call = send(TestCall.echo("x"));
    awaitOutcome(call, "refused QUEUE_FULL");
    assertThat(call.load()).isEqualTo(load);
  }

  @Test
  void refusalCarriesNestedFlag() {
    for (boolean nested : List.of(true, false)) {
      Refusal refusal = new Refusal(RefusalReason.FAILED, "test rejection", 70, nested);
      serverHandler()
          .setBehavior(call -> assertThat(call.refuse(refusal, LoadReport.NONE)).isTrue());
      TestCall call = send(TestCall.echo("x"));
      awaitOutcome(call, "refused FAILED");
      assertThat(call.refusal()).isEqualTo(refusal);
    }
  }

  @Test
  void refusalCarriesExceededLimit() {
    for (boolean rate : List.of(true, false)) {
      Refusal refusal =
          new Refusal(RefusalReason.RATE_LIMIT, "test rejection", 70, false)
              .withLimit(new LimitReached("throttle.limits.x", 1L << 40, rate));
      serverHandler()
          .setBehavior(call -> assertThat(call.refuse(refusal, LoadReport.NONE)).isTrue());
      TestCall call = send(TestCall.echo("x"));
      awaitOutcome(call, "refused RATE_LIMIT");
      assertThat(call.refusal()).isEqualTo(refusal);
    }
  }

  @Test
  void replyAndRefusalCarryServerTimes() {
    serverHandler().setBehavior(LinkContract::recordTimesAndComplete);
    assertThat(List.of("x", "y".repeat(100_000), "refuse"))
        .allSatisfy(
            text -> {
              TestCall call = send(TestCall.echo(text));
              await().until(() -> call.outcomes().size() == 1);
              assertThat(call.queuedMicros()).isEqualTo(1500);
              assertThat(call.servedMicros()).isEqualTo(2_000_000);
            });
  }

  private static void recordTimesAndComplete(InboundCall call) {
    String text = TestInboundHandler.text(call);
    call.recordTimes(1_500_999, 2_000_000_000);
    if (text.equals("refuse")) {
      refuse(call, RefusalReason.FAILED, LoadReport.NONE);
    } else {
      TestInboundHandler.reply(call, text);
    }
  }

  @Test
  void oneWayCallCompletesWhenAccepted() {
    serverHandler().setBehavior(call -> assertThat(call.accept(LoadReport.NONE)).isTrue());
    List<TestCall> calls = IntStream.range(0, 50).mapToObj(i -> TestCall.oneWay("n" + i)).toList();
    calls.forEach(this::send);
    calls.forEach(call -> awaitOutcome(call, "accepted"));
  }

  @Test
  void onlyFirstCompletionTakesEffect() {
    AtomicInteger ignoredCompletions = new AtomicInteger();
    serverHandler()
        .setBehavior(
            call -> {
              String text = TestInboundHandler.text(call);
              TestInboundHandler.reply(call, text);
              if (!call.refuse(Refusal.of(RefusalReason.FAILED, "late"), LoadReport.NONE)
                  && !call.accept(LoadReport.NONE)) {
                ignoredCompletions.incrementAndGet();
              }
            });
    awaitOutcome(send(TestCall.echo("x")), "reply x");
    assertThat(ignoredCompletions).hasValue(1);
  }

  @Test
  void replyCanBeSentFromAnyThread() {
    serverHandler()
        .setBehavior(
            call -> {
              String text = TestInboundHandler.text(call);
              new Thread(() -> TestInboundHandler.reply(call, text)).start();
            });
    awaitOutcome(send(TestCall.echo("x")), "reply x");
  }

  @Test
  void callsFromConcurrentThreadsAllSucceed() throws InterruptedException {
    List<TestCall> calls = new CopyOnWriteArrayList<>();
    CountDownLatch sent = new CountDownLatch(4);
    for (int i = 0; i < 4; i++) {
      new Thread(
              () -> {
                IntStream.range(0, 250).forEach(n -> calls.add(send(TestCall.echo("c" + n))));
                sent.countDown();
              })
          .start();
    }
    sent.await();
    await().until(() -> allCompleted(calls));
    assertThat(calls).hasSize(1000).allMatch(call -> call.outcomes().get(0).startsWith("reply c"));
  }

  @Test
  void callsFromOneThreadArriveInOrder() {
    List<String> arrived = new CopyOnWriteArrayList<>();
    serverHandler()
        .setBehavior(
            call -> {
              arrived.add(TestInboundHandler.text(call));
              TestInboundHandler.reply(call, "ok");
            });
    List<String> sent = IntStream.range(0, 500).mapToObj(i -> "m" + i).toList();
    sent.forEach(text -> send(TestCall.echo(text)));
    await().until(() -> arrived.size() == 500);
    assertThat(arrived).isEqualTo(sent);
  }

  @Test
  void largePayloadArrivesIntact() {
    TestCall call = send(TestCall.large(1_000_000));
    await().until(() -> !call.outcomes().isEmpty());
    assertThat(call.reply()).isEqualTo(call.message());
  }

  @Test
  void emptyPayloadIsDelivered() {
    awaitOutcome(send(TestCall.echo("")), "reply ");
  }

  @Test
  void callWithoutReplyTimesOutAndIsRecalled() {
    AtomicInteger recalled = new AtomicInteger();
    serverHandler()
        .setBehavior(
            call -> {
              TestInboundHandler.hold(call);
              call.onRecall(recalled::incrementAndGet);
            });
    warmUp();
    TestCall call = send(TestCall.echo("x", Duration.ofSeconds(1)));
    awaitOutcome(call, "DEADLINE may have run");
    assertThat(call.timePastDeadline()).isGreaterThanOrEqualTo(Duration.ZERO);
    await().untilAtomic(recalled, org.hamcrest.Matchers.is(1));
  }

  @Test
  void expiredCallIsNotSent() {
    warmUp();
    int before = serverHandler().calls().size();
    awaitOutcome(send(TestCall.echo("x", Duration.ofMillis(-1))), "DEADLINE not started");
    warmUp();
    assertThat(serverHandler().calls()).hasSize(before + 1);
  }

  @Test
  void handlerCompletesRecalledCall() {
    serverHandler()
        .setBehavior(
            call -> {
              TestInboundHandler.hold(call);
              call.onRecall(() -> refuse(call, RefusalReason.RECALLED, LoadReport.NONE));
            });
    TestCall call = send(TestCall.echo("x"));
    await().until(() -> !serverHandler().calls().isEmpty());
    link().recall(call);
    awaitOutcome(call, "refused RECALLED");
  }

  @Test
  void listenerAddedAfterRecallRunsImmediately() {
    List<InboundCall> pendingCalls = new CopyOnWriteArrayList<>();
    AtomicInteger first = new AtomicInteger();
    serverHandler()
        .setBehavior(
            call -> {
              TestInboundHandler.hold(call);
              call.onRecall(first::incrementAndGet);
              pendingCalls.add(call);
            });
    TestCall call = send(TestCall.echo("x"));
    await().until(() -> !pendingCalls.isEmpty());
    link().recall(call);
    await().untilAtomic(first, org.hamcrest.Matchers.is(1));
    AtomicInteger second = new AtomicInteger();
    pendingCalls.get(0).onRecall(second::incrementAndGet);
    assertThat(second).hasValue(1);
    TestInboundHandler.reply(pendingCalls.get(0), "anyway");
    awaitOutcome(call, "reply anyway");
  }

  @Test
  void brokenConnectionFailsAndRecallsInFlightCalls() {
    AtomicInteger recalled = new AtomicInteger();
    serverHandler()
        .setBehavior(
            call -> {
              TestInboundHandler.hold(call);
              call.onRecall(recalled::incrementAndGet);
            });
    List<TestCall> calls = IntStream.range(0, 20).mapToObj(i -> TestCall.echo("c")).toList();
    calls.forEach(this::send);
    await().until(() -> serverHandler().calls().size() == 20);
    breakConnections();
    calls.forEach(call -> awaitOutcome(call, "BROKEN may have run"));
    await().untilAtomic(recalled, org.hamcrest.Matchers.is(20));
  }

  @Test
  void reconnectsAfterConnectionBreaks() {
    warmUp();
    breakConnections();
    await()
        .until(
            () -> {
              TestCall call = send(TestCall.echo("again"));
              await().until(() -> !call.outcomes().isEmpty());
              return call.outcomes().get(0).equals("reply again");
            });
  }

  @Test
  void drainingNodeCompletesAcceptedCallsAndRejectsNewCalls() {
    List<InboundCall> pendingCalls = new CopyOnWriteArrayList<>();
    serverHandler()
        .setBehavior(
            call -> {
              TestInboundHandler.hold(call);
              pendingCalls.add(call);
            });
    TestCall accepted = send(TestCall.echo("x"));
    await().until(() -> pendingCalls.size() == 1);
    assertThat(serverTransport().drain()).succeedsWithin(Duration.ofSeconds(10));
    await().until(() -> link().state() == LinkState.DRAINING);
    awaitOutcome(send(TestCall.echo("new")), "CLOSED not started");
    TestInboundHandler.reply(pendingCalls.get(0), "done");
    awaitOutcome(accepted, "reply done");
  }

  @Test
  void closeWaitsForAcceptedCalls() {
    List<InboundCall> pendingCalls = new CopyOnWriteArrayList<>();
    serverHandler()
        .setBehavior(
            call -> {
              TestInboundHandler.hold(call);
              pendingCalls.add(call);
            });
    TestCall accepted = send(TestCall.echo("x"));
    await().until(() -> pendingCalls.size() == 1);
    var closed = serverTransport().close(Duration.ofSeconds(30));
    await().until(() -> !link().state().usable());
    assertThat(closed.toCompletableFuture()).isNotDone();
    TestInboundHandler.reply(pendingCalls.get(0), "done");
    awaitOutcome(accepted, "reply done");
    assertThat(closed).succeedsWithin(Duration.ofSeconds(10));
  }

  @Test
  void forgettingPeerFailsCallsAndClosesLink() {
    serverHandler().setBehavior(TestInboundHandler::hold);
    TestCall call = send(TestCall.echo("x"));
    await().until(() -> !serverHandler().calls().isEmpty());
    Link old = link();
    clientTransport().forget(serverPeer());
    awaitOutcome(call, "CLOSED may have run");
    await().until(() -> old.state() == LinkState.CLOSED);
    TestCall late = TestCall.echo("late");
    old.send(late);
    awaitOutcome(late, "CLOSED not started");
  }

  @Test
  void linkIsReusedUntilPeerIsForgotten() {
    Link first = link();
    assertThat(clientTransport().to(serverPeer())).isSameAs(first);
    clientTransport().forget(serverPeer());
    assertThat(clientTransport().to(serverPeer())).isNotSameAs(first);
  }

  @Test
  void oversizedRequestIsRejectedAndLinkRemainsUsable() {
    TestCall call = send(TestCall.large(LinkLimits.DEFAULT.maxPayloadBytes() + 1));
    awaitOutcome(call, "refused TOO_LARGE");
    warmUp();
  }

  @Test
  void oversizedReplyIsRejectedAndLinkRemainsUsable() {
    serverHandler()
        .setBehavior(
            call -> {
              TestInboundHandler.hold(call);
              int size = LinkLimits.DEFAULT.maxPayloadBytes() + 1;
              var unused =
                  call.reply(call.allocator().buffer(size).writeZero(size), false, LoadReport.NONE);
            });
    awaitOutcome(send(TestCall.echo("x")), "refused REPLY_TOO_LARGE");
    serverHandler().setBehavior(TestInboundHandler::echo);
    warmUp();
  }

  @Test
  void callCanBeRejectedWithoutTakingPayload() {
    serverHandler().setBehavior(call -> refuse(call, RefusalReason.DRAINING, LoadReport.NONE));
    List<TestCall> calls = new ArrayList<>();
    IntStream.range(0, 10).forEach(i -> calls.add(send(TestCall.echo("x"))));
    calls.add(send(TestCall.large(100_000)));
    await().until(() -> allCompleted(calls));
    assertThat(calls).allMatch(call -> call.outcomes().contains("refused DRAINING"));
  }

  TestCall send(TestCall call) {
    link().send(call);
    return call;
  }

  /**
   * Sends a one-way call and waits for it to complete. This method accepts the call on the server
   * if the handler has left it pending.
   */
  void warmUp() {
    TestInboundHandler handler = serverHandler();
    List<InboundCall> acceptedCalls = new CopyOnWriteArrayList<>();
    TestCall call = TestCall.oneWay("warm up");
    link().send(call);
    await()
        .until(
            () -> {
              handler.calls().stream()
                  .filter(arrived -> arrived.key().oneWay() && !acceptedCalls.contains(arrived))
                  .forEach(
                      arrived -> {
                        acceptedCalls.add(arrived);
                        var unused = arrived.accept(LoadReport.NONE);
                      });
              return !call.outcomes().isEmpty();
            });
  }

  static void awaitOutcome(TestCall call, String outcome) {
    await().untilAsserted(() -> assertThat(call.outcomes()).containsExactly(outcome));
  }

  static boolean allCompleted(List<TestCall> calls) {
    return calls.stream().noneMatch(call -> call.outcomes().isEmpty());
  }

  private static void refuse(InboundCall call, RefusalReason reason, LoadReport load) {
    assertThat(call.refuse(Refusal.of(reason, "test rejection"), load)).isTrue();
  }
}
