package io.actormesh.runtime.link;

import static io.actormesh.runtime.link.LinkContract.awaitOutcome;
import static io.actormesh.runtime.link.LongAwait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Contract tests for streams that every implementation of a link between two nodes must pass. */
abstract class LinkStreamContract {

  static final StreamLimits TEST_LIMITS =
      new StreamLimits(256, 256 * 1024, Duration.ofSeconds(2), 1024);

  /**
   * An upper bound on the number of elements that a producer can emit ahead of its reader. It
   * exceeds the flow control window of the tests plus all intermediate buffers.
   */
  static final int MAX_READ_AHEAD = 2000;

  abstract TestInboundHandler serverHandler();

  abstract Link link();

  abstract LinkTransport serverTransport();

  abstract void breakConnections();

  @Test
  void replyStreamDeliversAllElementsInOrder() {
    TestProducer producer = TestProducer.of(10_000);
    TestReader reader = TestReader.eager(16).subscribeTo(openReplyStream(producer));
    awaitTermination(reader, "complete");
    assertThat(reader.texts()).isEqualTo(numbers(10_000));
    assertThat(producer.subscriptions()).isEqualTo(1);
  }

  @Test
  void emptyStreamCompletes() {
    TestReader reader = TestReader.eager(1).subscribeTo(openReplyStream(TestProducer.of(0)));
    awaitTermination(reader, "complete");
    assertThat(reader.count()).isZero();
  }

  @Test
  void producerStartsOnFirstDemand() {
    TestProducer producer = TestProducer.of(3);
    TestReader reader = TestReader.manual().subscribeTo(openReplyStream(producer));
    await().until(reader::subscribed);
    awaitOutcome(send(TestCall.echo("round trip")), "stream");
    assertThat(producer.subscriptions()).isZero();
    reader.request(10);
    awaitTermination(reader, "complete");
  }

  @Test
  void stalledReaderBackpressuresProducer() {
    TestProducer producer = TestProducer.endless();
    TestReader reader = TestReader.manual().subscribeTo(openReplyStream(producer));
    await().until(reader::subscribed);
    reader.request(10);
    await().until(() -> reader.count() == 10);
    awaitIdle(producer);
    assertThat(producer.emitted()).isLessThan(MAX_READ_AHEAD);
    assertThat(reader.count()).isEqualTo(10);
    reader.request(5);
    await().until(() -> reader.count() == 15);
    reader.cancel();
    await().until(producer::cancelled);
  }

  @Test
  void cancellationStopsProducer() {
    TestProducer producer = TestProducer.endless();
    TestReader reader = TestReader.eager(16).subscribeTo(openReplyStream(producer));
    await().until(() -> reader.count() > 1000);
    reader.cancel();
    await().until(producer::cancelled);
    assertThat(reader.outcomes()).isEmpty();
  }

  @Test
  void producerFailureReachesReader() {
    TestReader broken =
        TestReader.eager(16)
            .subscribeTo(
                openReplyStream(
                    TestProducer.failing(2, new IllegalStateException("producer failure"))));
    awaitTermination(broken, "FAILED");
    assertThat(broken.failure()).hasMessageContaining("producer failure");
    StreamFailure drainingFailure = new StreamFailure(StreamFault.DRAINING, "shutting down");
    TestReader drained =
        TestReader.eager(16).subscribeTo(openReplyStream(TestProducer.failing(2, drainingFailure)));
    awaitTermination(drained, "DRAINING");
    assertThat(drained.failure()).hasMessage("shutting down");
  }

  @Test
  void argumentStreamDeliversAllElementsInOrder() {
    TestProducer producer = TestProducer.of(10_000);
    TestReader reader = TestReader.eager(16);
    serverHandler()
        .setBehavior(
            call -> {
              TestInboundHandler.hold(call);
              reader.subscribeTo(call.argument());
            });
    TestCall call = send(TestCall.echo("take this").with(producer));
    awaitTermination(reader, "complete");
    assertThat(reader.texts()).isEqualTo(numbers(10_000));
    TestInboundHandler.reply(serverHandler().calls().get(0), "thanks");
    awaitOutcome(call, "reply thanks");
  }

  @Test
  void brokenConnectionFailsOpenStreams() {
    TestProducer producer = TestProducer.endless();
    TestReader reader = TestReader.manual().subscribeTo(openReplyStream(producer));
    await().until(reader::subscribed);
    reader.request(10);
    await().until(() -> reader.count() == 10);
    breakConnections();
    awaitTermination(reader, "LOST");
    await().until(producer::cancelled);
  }

  @Test
  void largeElementsArriveIntact() {
    TestReader reader =
        TestReader.eager(1).subscribeTo(openReplyStream(TestProducer.sized(5, 700_001)));
    awaitTermination(reader, "complete");
    for (int i = 0; i < 5; i++) {
      assertThat(reader.elements().get(i)).isEqualTo(TestProducer.filled(i, 700_001));
    }
  }

  @Test
  void elementsOfMixedSizesArriveInOrder() {
    int[] sizes = {0, 1, 100, 40_000, 3, 0, 32_768, 32_769, 300_000, 2};
    TestProducer producer = TestProducer.of(200, number -> sizes[number % sizes.length]);
    TestReader reader = TestReader.eager(3).subscribeTo(openReplyStream(producer));
    awaitTermination(reader, "complete");
    for (int i = 0; i < 200; i++) {
      assertThat(reader.elements().get(i))
          .isEqualTo(TestProducer.filled(i, sizes[i % sizes.length]));
    }
  }

  @Test
  void oversizedElementFailsStream() {
    int size = LinkLimits.DEFAULT.maxPayloadBytes() + 1;
    TestProducer producer = TestProducer.sized(2, size);
    TestReader reader = TestReader.eager(1).subscribeTo(openReplyStream(producer));
    awaitTermination(reader, "TOO_LARGE");
    assertThat(producer.terminated()).isTrue();
  }

  @Test
  void supportsBidirectionalStreaming() {
    serverHandler()
        .setBehavior(
            call -> {
              TestInboundHandler.hold(call);
              var unused = call.replyStream(call.argument(), LoadReport.NONE);
            });
    TestProducer producer = TestProducer.of(5000);
    TestCall call = send(TestCall.echo("echo").with(producer));
    awaitOutcome(call, "stream");
    TestReader reader = TestReader.eager(7).subscribeTo(Objects.requireNonNull(call.stream()));
    awaitTermination(reader, "complete");
    assertThat(reader.texts()).isEqualTo(numbers(5000));
  }

  @Test
  void argumentStreamContinuesAfterReply() {
    TestReader reader = TestReader.manual();
    List<InboundCall> calls = subscribeToArguments(reader);
    TestCall call = send(TestCall.echo("x").with(TestProducer.of(500)));
    await().until(reader::subscribed);
    reader.request(10);
    await().until(() -> reader.count() == 10);
    TestInboundHandler.reply(calls.get(0), "early");
    awaitOutcome(call, "reply early");
    reader.request(1000);
    awaitTermination(reader, "complete");
    assertThat(reader.count()).isEqualTo(500);
  }

  @Test
  void slowArgumentReaderBackpressuresProducer() {
    TestReader reader = TestReader.manual();
    subscribeToArguments(reader);
    TestProducer producer = TestProducer.endless();
    send(TestCall.echo("x").with(producer));
    await().until(reader::subscribed);
    assertThat(producer.subscriptions()).isZero();
    reader.request(1);
    await().until(() -> reader.count() == 1);
    awaitIdle(producer);
    assertThat(producer.emitted()).isLessThan(MAX_READ_AHEAD);
    reader.cancel();
    await().until(producer::cancelled);
  }

  @Test
  void recallCancelsArgumentStream() {
    TestReader reader = TestReader.eager(16);
    subscribeToArguments(reader);
    TestProducer producer = TestProducer.endless();
    TestCall call = send(TestCall.echo("x").with(producer));
    await().until(() -> reader.count() > 100);
    link().recall(call);
    awaitTermination(reader, "CANCELLED");
    await().until(producer::cancelled);
  }

  @Test
  void rejectedCallDoesNotSubscribeToArgument() {
    serverHandler()
        .setBehavior(
            call -> {
              TestInboundHandler.hold(call);
              var unused =
                  call.refuse(Refusal.of(RefusalReason.QUEUE_FULL, "full"), LoadReport.NONE);
            });
    TestProducer producer = TestProducer.of(3);
    awaitOutcome(send(TestCall.echo("x").with(producer)), "refused QUEUE_FULL");
    TestReader late = TestReader.eager(1).subscribeTo(serverHandler().calls().get(0).argument());
    awaitTermination(late, "CANCELLED");
    assertThat(producer.subscriptions()).isZero();
  }

  @Test
  void streamWithoutSubscriberIsCanceled() {
    TestProducer producer = TestProducer.endless();
    Flow.Publisher<ByteBuf> stream = openReplyStream(producer);
    await().until(producer::cancelled);
    TestReader late = TestReader.eager(1).subscribeTo(stream);
    awaitTermination(late, "UNREAD");
  }

  @Test
  void replyStreamOfCompletedCallIsCanceled() {
    TestProducer second = TestProducer.endless();
    serverHandler()
        .setBehavior(
            call -> {
              TestInboundHandler.reply(call, TestInboundHandler.text(call));
              assertThat(call.replyStream(second, LoadReport.NONE)).isFalse();
            });
    awaitOutcome(send(TestCall.echo("x")), "reply x");
    await().until(second::cancelled);
  }

  @Test
  void replyStreamAfterDeadlineIsCanceled() {
    serverHandler().setBehavior(TestInboundHandler::hold);
    // Connect first, because the handshake of a cold JVM can outlast the deadline.
    send(TestCall.echo("connect"));
    await().until(() -> serverHandler().calls().size() == 1);
    TestCall call = send(TestCall.echo("x", Duration.ofSeconds(1)));
    awaitOutcome(call, "DEADLINE may have run");
    await().until(() -> serverHandler().calls().size() == 2);
    TestProducer producer = TestProducer.endless();
    assertThat(serverHandler().calls().get(1).replyStream(producer, LoadReport.NONE)).isTrue();
    await().until(producer::cancelled);
  }

  @Test
  void rejectsSecondSubscriber() {
    Flow.Publisher<ByteBuf> stream = openReplyStream(TestProducer.of(3));
    TestReader first = TestReader.eager(1).subscribeTo(stream);
    TestReader second = TestReader.eager(1).subscribeTo(stream);
    awaitTermination(first, "complete");
    await().until(() -> second.failure() instanceof IllegalStateException);
  }

  @Test
  void requestForZeroElementsFailsStream() {
    TestProducer producer = TestProducer.endless();
    TestReader reader = TestReader.eager(16).subscribeTo(openReplyStream(producer));
    await().until(() -> reader.count() > 0);
    reader.request(0);
    await().until(() -> reader.failure() instanceof IllegalArgumentException);
    await().until(producer::cancelled);
  }

  @Test
  void streamsContinueWhileNodeDrains() {
    TestReader reader = TestReader.manual().subscribeTo(openReplyStream(TestProducer.of(1000)));
    await().until(reader::subscribed);
    reader.request(1);
    await().until(() -> reader.count() == 1);
    var closed = serverTransport().close(Duration.ofSeconds(30));
    await().until(() -> link().state() == LinkState.DRAINING);
    assertThat(closed.toCompletableFuture()).isNotDone();
    reader.request(2000);
    awaitTermination(reader, "complete");
    assertThat(reader.count()).isEqualTo(1000);
    assertThat(closed).succeedsWithin(Duration.ofSeconds(10));
  }

  @Test
  void streamFailsAsDrainingAfterCloseTimeout() {
    TestProducer producer = TestProducer.endless();
    TestReader reader = TestReader.manual().subscribeTo(openReplyStream(producer));
    await().until(reader::subscribed);
    reader.request(1);
    await().until(() -> reader.count() == 1);
    assertThat(serverTransport().close(Duration.ofMillis(50)))
        .succeedsWithin(Duration.ofSeconds(10));
    awaitTermination(reader, "DRAINING");
    await().until(producer::cancelled);
  }

  @Test
  void streamsAndUnaryCallsRunConcurrently() {
    serverHandler()
        .setBehavior(
            call -> {
              if (TestInboundHandler.text(call).equals("call")) {
                TestInboundHandler.reply(call, "done");
              } else {
                var unused = call.replyStream(TestProducer.of(500), LoadReport.NONE);
              }
            });
    List<TestCall> calls =
        IntStream.range(0, 100)
            .mapToObj(i -> send(TestCall.echo(i % 2 == 0 ? "call" : "stream")))
            .toList();
    await().until(() -> LinkContract.allCompleted(calls));
    List<TestReader> readers =
        calls.stream()
            .filter(call -> call.stream() != null)
            .map(call -> TestReader.eager(5).subscribeTo(Objects.requireNonNull(call.stream())))
            .toList();
    assertThat(readers).hasSize(50);
    readers.forEach(reader -> awaitTermination(reader, "complete"));
    assertThat(readers).allMatch(reader -> reader.texts().equals(numbers(500)));
  }

  /**
   * Makes the server subscribe {@code reader} to the argument of each call without replying.
   * Returns a live list of the received calls.
   */
  private List<InboundCall> subscribeToArguments(TestReader reader) {
    List<InboundCall> calls = new CopyOnWriteArrayList<>();
    serverHandler()
        .setBehavior(
            call -> {
              TestInboundHandler.hold(call);
              calls.add(call);
              reader.subscribeTo(call.argument());
            });
    return calls;
  }

  /**
   * Sends a call to which the server replies with {@code elements}, and returns the stream that the
   * caller receives.
   */
  Flow.Publisher<ByteBuf> openReplyStream(Flow.Publisher<ByteBuf> elements) {
    serverHandler().setBehavior(call -> replyStream(call, elements));
    TestCall call = send(TestCall.echo("give"));
    awaitOutcome(call, "stream");
    serverHandler().setBehavior(other -> replyStream(other, TestProducer.of(0)));
    return Objects.requireNonNull(call.stream());
  }

  static void replyStream(InboundCall call, Flow.Publisher<ByteBuf> elements) {
    TestInboundHandler.hold(call);
    var unused = call.replyStream(elements, LoadReport.NONE);
  }

  TestCall send(TestCall call) {
    link().send(call);
    return call;
  }

  static void awaitTermination(TestReader reader, String outcome) {
    await().untilAsserted(() -> assertThat(reader.outcomes()).containsExactly(outcome));
  }

  /** Waits until the producer has emitted no element for two consecutive poll intervals. */
  static void awaitIdle(TestProducer producer) {
    List<Integer> samples = new CopyOnWriteArrayList<>();
    await()
        .pollInterval(Duration.ofMillis(50))
        .until(
            () -> {
              samples.add(producer.emitted());
              int last = samples.size();
              return last > 2 && samples.get(last - 1).equals(samples.get(last - 3));
            });
  }

  static List<String> numbers(int count) {
    return IntStream.range(0, count).mapToObj(Integer::toString).toList();
  }
}
