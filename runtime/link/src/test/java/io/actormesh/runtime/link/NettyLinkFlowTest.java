package io.actormesh.runtime.link;

import static io.actormesh.runtime.link.LinkContract.awaitOutcome;
import static io.actormesh.runtime.link.LongAwait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.failure.LimitReached;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests flow control, chunking of large payloads and the queue of waiting calls. */
class NettyLinkFlowTest {

  private NettyNode server = new NettyNode("server", 11);
  private NettyNode client = new NettyNode("client", 12);

  @AfterEach
  void close() {
    client.close();
    server.close();
  }

  @Test
  void callsWaitUntilCreditIsAvailable() {
    restart(LinkLimits.DEFAULT.withCredits(4, 1 << 20, 100), LinkLimits.DEFAULT);
    List<InboundCall> pendingCalls = holdAllCalls();
    List<TestCall> calls = send(10);
    await().until(() -> pendingCalls.size() == 4);
    assertThat(calls).allMatch(call -> call.outcomes().isEmpty());
    for (int i = 0; i < 10; i++) {
      int next = i;
      await().until(() -> pendingCalls.size() > next);
      TestInboundHandler.reply(pendingCalls.get(i), "done");
    }
    calls.forEach(call -> awaitOutcome(call, "reply done"));
  }

  @Test
  void callFailsAsNotStartedWhenWaitQueueIsFull() {
    restart(
        LinkLimits.DEFAULT.withCredits(2, 1 << 20, 100),
        LinkLimits.DEFAULT.withCredits(10, 1 << 20, 3));
    List<InboundCall> pendingCalls = holdAllCalls();
    List<TestCall> inFlight = send(2);
    await().until(() -> pendingCalls.size() == 2);
    List<TestCall> waiting = send(3);
    TestCall tooMany = send(1).get(0);
    awaitOutcome(tooMany, "NO_CREDIT not started");
    assertThat(tooMany.limit()).isEqualTo(new LimitReached("link.credit.calls", 2, false));
    server.handler.setBehavior(TestInboundHandler::echo);
    pendingCalls.forEach(call -> TestInboundHandler.reply(call, "done"));
    inFlight.forEach(call -> awaitOutcome(call, "reply done"));
    waiting.forEach(call -> awaitOutcome(call, "reply x"));
  }

  @Test
  void callWaitingForCreditTimesOutAsNotStarted() {
    restart(LinkLimits.DEFAULT.withCredits(1, 1 << 20, 100), LinkLimits.DEFAULT);
    List<InboundCall> pendingCalls = holdAllCalls();
    send(1);
    await().until(() -> pendingCalls.size() == 1);
    TestCall late = TestCall.echo("x", java.time.Duration.ofMillis(100));
    link().send(late);
    awaitOutcome(late, "DEADLINE not started");
  }

  @Test
  void byteCreditLimitsInFlightCalls() {
    restart(LinkLimits.DEFAULT.withCredits(1000, 50_000, 100), LinkLimits.DEFAULT);
    List<InboundCall> pendingCalls = holdAllCalls();
    List<TestCall> calls = new ArrayList<>();
    IntStream.range(0, 3).forEach(i -> calls.add(TestCall.large(30_000)));
    calls.forEach(link()::send);
    await().until(() -> pendingCalls.size() == 2);
    assertThat(calls).allMatch(call -> call.outcomes().isEmpty());
    TestInboundHandler.reply(pendingCalls.get(0), "one");
    await().until(() -> pendingCalls.size() == 3);
  }

  @Test
  void payloadLargerThanByteCreditIsSent() {
    restart(LinkLimits.DEFAULT.withCredits(10, 1000, 100), LinkLimits.DEFAULT);
    List<TestCall> calls = new ArrayList<>();
    IntStream.range(0, 5).forEach(i -> calls.add(TestCall.large(100_000)));
    calls.forEach(link()::send);
    calls.forEach(call -> awaitOutcome(call, "reply 100000 bytes"));
  }

  @Test
  void smallCallsOvertakeLargeOnes() {
    List<String> arrived = new CopyOnWriteArrayList<>();
    server.handler.setBehavior(
        call -> {
          arrived.add(call.payloadBytes() > 100 ? "large" : "small");
          TestInboundHandler.echo(call);
        });
    List<TestCall> calls = List.of(TestCall.large(8_000_000), TestCall.echo("small"));
    calls.forEach(link()::send);
    awaitOutcome(calls.get(0), "reply 8000000 bytes");
    awaitOutcome(calls.get(1), "reply small");
    assertThat(arrived).containsExactly("small", "large");
    assertThat(calls.get(0).reply()).isEqualTo(calls.get(0).message());
  }

  @Test
  void manyLargePayloadsInterleave() {
    List<TestCall> calls =
        IntStream.range(0, 12).mapToObj(i -> TestCall.large(200_000 + i * 33_333)).toList();
    calls.forEach(link()::send);
    await().until(() -> LinkContract.allCompleted(calls));
    assertThat(calls).allMatch(call -> java.util.Arrays.equals(call.reply(), call.message()));
  }

  @Test
  void reassemblyLimitRejectsOnlyExcessPayloads() {
    LinkLimits limits = smallReassemblyLimits();
    restart(limits, LinkLimits.DEFAULT);
    List<TestCall> calls = IntStream.range(0, 4).mapToObj(i -> TestCall.large(900_000)).toList();
    calls.forEach(link()::send);
    await().until(() -> LinkContract.allCompleted(calls));
    assertThat(calls)
        .allMatch(
            call ->
                call.outcomes().equals(List.of("reply 900000 bytes"))
                    || call.outcomes().equals(List.of("refused BYTES_FULL")));
    awaitOutcome(calls.get(0), "reply 900000 bytes");
  }

  @Test
  void largeCallCanBeRecalledDuringTransfer() {
    try (TcpProxy proxy = new TcpProxy(server.transport().boundPort())) {
      Link link = client.transport().to(server.peerAt(proxy.port()));
      await().until(() -> link.state() == LinkState.UP);
      proxy.blackHole(true);
      TestCall call = TestCall.large(8_000_000);
      TestCall second = TestCall.large(8_000_000);
      link.send(call);
      link.send(second);
      link.recall(second);
      proxy.blackHole(false);
      awaitOutcome(call, "reply 8000000 bytes");
      await().until(() -> !second.outcomes().isEmpty());
      assertThat(second.outcomes().get(0)).isIn("refused RECALLED", "reply 8000000 bytes");
    }
  }

  @Test
  void supportsMultipleConnectionsPerPeer() {
    client.close();
    client = new NettyNode("client", 12, s -> s.withConnections(3), MembershipGate.allowAll());
    List<TestCall> calls =
        IntStream.range(0, 60).mapToObj(i -> TestCall.echo("x").from("caller" + i)).toList();
    calls.forEach(link()::send);
    calls.forEach(call -> awaitOutcome(call, "reply x"));
    await().until(() -> link().state() == LinkState.UP);
  }

  private static LinkLimits smallReassemblyLimits() {
    LinkLimits defaults = LinkLimits.DEFAULT;
    return new LinkLimits(
        1_000_000,
        defaults.chunkBytes(),
        1_000_000,
        defaults.creditCalls(),
        defaults.creditBytes(),
        defaults.waitingCalls(),
        defaults.lowWatermark(),
        defaults.highWatermark(),
        defaults.unsentReplyBytes());
  }

  private void restart(LinkLimits serverLimits, LinkLimits clientLimits) {
    close();
    server =
        new NettyNode("server", 11, s -> s.withLimits(serverLimits), MembershipGate.allowAll());
    client =
        new NettyNode("client", 12, s -> s.withLimits(clientLimits), MembershipGate.allowAll());
  }

  private List<InboundCall> holdAllCalls() {
    List<InboundCall> pendingCalls = new CopyOnWriteArrayList<>();
    server.handler.setBehavior(
        call -> {
          TestInboundHandler.hold(call);
          pendingCalls.add(call);
        });
    return pendingCalls;
  }

  private List<TestCall> send(int count) {
    List<TestCall> calls = IntStream.range(0, count).mapToObj(i -> TestCall.echo("x")).toList();
    calls.forEach(link()::send);
    return calls;
  }

  private Link link() {
    return client.transport().to(server.peer());
  }

  private TestCall sendTo(String service, String operation, int bytes) {
    OperationKey key = new OperationKey(service, operation, "text", "say(text)", false);
    TestCall call = new TestCall(key, new byte[bytes], java.time.Duration.ofSeconds(30));
    link().send(call);
    return call;
  }

  /** Answers the calls of all operations except {@code hang}, and returns those. */
  private List<InboundCall> holdHangingCalls() {
    List<InboundCall> hanging = new CopyOnWriteArrayList<>();
    server.handler.setBehavior(
        call -> {
          if (call.key().operation().equals("hang")) {
            hanging.add(call);
          } else {
            TestInboundHandler.reply(call, "done");
          }
        });
    return hanging;
  }

  @ParameterizedTest
  @CsvSource({"4500, 1", "40, 1000000"})
  void hungServiceLeavesCreditForOtherServices(int count, int bytes) {
    List<InboundCall> hanging = holdHangingCalls();
    awaitOutcome(sendTo("other", "say", 1), "reply done");
    List<TestCall> hung =
        IntStream.range(0, count).mapToObj(i -> sendTo("stuck", "hang", bytes)).toList();

    // These calls need more credit than is free, so the server must return it early.
    List<TestCall> healthy =
        IntStream.range(0, count / 2).mapToObj(i -> sendTo("other", "say", bytes)).toList();

    await().until(() -> healthy.stream().allMatch(call -> call.outcomes().contains("reply done")));
    assertThat(hanging.size()).isBetween(count / 2, count - 1);
    server.handler.setBehavior(call -> TestInboundHandler.reply(call, "done"));
    hanging.forEach(call -> TestInboundHandler.reply(call, "done"));
    await().until(() -> hung.stream().allMatch(call -> call.outcomes().contains("reply done")));
  }

  @Test
  void waitingCallsAreRejectedRatherThanOvertakenByTheirCaller() {
    List<InboundCall> hanging = holdHangingCalls();
    List<TestCall> hung =
        IntStream.range(0, 4000).mapToObj(i -> sendTo("shop", "hang", 1)).toList();

    awaitOutcome(sendTo("shop", "say", 1), "reply done");

    assertThat(hung.subList(hanging.size(), 4000))
        .isNotEmpty()
        .allMatch(call -> call.outcomes().contains("NO_CREDIT not started"));
    hanging.forEach(call -> TestInboundHandler.reply(call, "done"));
  }

  @Test
  void burstOfLargeRepliesLeavesTheConnectionToOtherCalls() {
    restart(LinkLimits.DEFAULT.withUnsentReplies(2 << 20), LinkLimits.DEFAULT);
    List<InboundCall> pending = new CopyOnWriteArrayList<>();
    server.handler.setBehavior(
        call -> {
          pending.add(call);
          if (call.key().service().equals("other")) {
            // All replies are queued at once, because the handler runs on the event loop.
            pending
                .subList(0, 40)
                .forEach(each -> TestInboundHandler.reply(each, "x".repeat(500_000)));
          }
        });
    List<TestCall> large =
        IntStream.range(0, 40).mapToObj(i -> sendTo("files", "download", 1)).toList();
    TestCall healthy = sendTo("other", "say", 1);

    await().until(() -> large.stream().noneMatch(call -> call.outcomes().isEmpty()));
    TestInboundHandler.reply(pending.get(40), "done");

    awaitOutcome(healthy, "reply done");
    assertThat(large)
        .flatMap(TestCall::outcomes)
        .containsOnly("reply 500000 bytes", "refused REPLY_TOO_LARGE");
  }
}
