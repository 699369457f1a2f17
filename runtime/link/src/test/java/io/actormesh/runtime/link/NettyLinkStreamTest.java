package io.actormesh.runtime.link;

import static io.actormesh.runtime.link.LinkContract.awaitOutcome;
import static io.actormesh.runtime.link.LinkStreamContract.awaitTermination;
import static io.actormesh.runtime.link.LongAwait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.link.frame.FrameFields;
import io.actormesh.runtime.link.frame.FrameType;
import io.actormesh.runtime.link.frame.SentDefinitions;
import io.actormesh.runtime.link.stream.StreamFrames;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests stream behavior that is specific to TCP links: unresponsive peers, flow control, protocol
 * violations and late frames.
 */
class NettyLinkStreamTest {

  private static final StreamLimits SMALL_LIMITS =
      new StreamLimits(4, 64 * 1024, Duration.ofSeconds(20), 2);
  private static final long CALL_ID = 1L << OutboundTable.SLOT_BITS;

  private NettyNode server = node("server", 11, NettyNode.PATIENT_TIMES);
  private NettyNode client = node("client", 12, NettyNode.PATIENT_TIMES);

  private static NettyNode node(String name, long incarnation, LinkTimes times) {
    return new NettyNode(
        name,
        incarnation,
        settings -> settings.withStreams(SMALL_LIMITS).withTimes(times),
        MembershipGate.allowAll());
  }

  private void detectSilenceQuickly() {
    close();
    server = node("server", 11, NettyNode.TEST_TIMES);
    client = node("client", 12, NettyNode.TEST_TIMES);
  }

  @AfterEach
  void close() {
    client.close();
    server.close();
  }

  @Test
  void silentConnectionFailsStreamsOnBothSides() {
    detectSilenceQuickly();
    try (TcpProxy proxy = new TcpProxy(server.transport().boundPort())) {
      Link link = client.transport().to(server.peerAt(proxy.port()));
      TestProducer producer = TestProducer.endless();
      TestReader reader = TestReader.manual().subscribeTo(openReplyStream(link, producer));
      await().until(reader::subscribed);
      reader.request(1);
      await().until(() -> reader.count() == 1);
      proxy.blackHole(true);
      awaitTermination(reader, "SILENT");
      await().until(producer::cancelled);
      proxy.blackHole(false);
    }
  }

  @Test
  @Tag("extended")
  void idleStreamSurvivesSilenceTimeout() {
    detectSilenceQuickly();
    Link link = client.transport().to(server.peer());
    TestReader reader = TestReader.manual().subscribeTo(openReplyStream(link, TestProducer.of(2)));
    await().until(reader::subscribed);
    reader.request(1);
    await().until(() -> reader.count() == 1);
    await()
        .pollDelay(NettyNode.TEST_TIMES.deadAfter().plusMillis(500))
        .until(() -> reader.outcomes().isEmpty());
    reader.request(5);
    awaitTermination(reader, "complete");
  }

  @Test
  void stalledReaderBuffersAtMostOneWindow() {
    Link link = client.transport().to(server.peer());
    TestProducer producer = TestProducer.endless();
    TestReader reader = TestReader.manual().subscribeTo(openReplyStream(link, producer));
    await().until(reader::subscribed);
    reader.request(1);
    await().until(() -> reader.count() == 1);
    LinkStreamContract.awaitIdle(producer);
    assertThat(producer.emitted()).isLessThanOrEqualTo(SMALL_LIMITS.windowElements() + 1);
  }

  @Test
  void byteWindowLimitsLargeElements() {
    Link link = client.transport().to(server.peer());
    TestProducer producer = TestProducer.sized(1000, 60_000);
    TestReader reader = TestReader.manual().subscribeTo(openReplyStream(link, producer));
    await().until(reader::subscribed);
    reader.request(1);
    await().until(() -> reader.count() == 1);
    LinkStreamContract.awaitIdle(producer);
    assertThat(producer.emitted()).isLessThanOrEqualTo(SMALL_LIMITS.windowElements() + 3);
    reader.request(1000);
    awaitTermination(reader, "complete");
  }

  @Test
  void replyStreamBeyondStreamLimitFails() {
    Link link = client.transport().to(server.peer());
    TestProducer third = TestProducer.endless();
    var first = openReplyStream(link, TestProducer.of(1));
    var second = openReplyStream(link, TestProducer.of(1));
    TestReader tooMany = TestReader.eager(1).subscribeTo(openReplyStream(link, third));
    awaitTermination(tooMany, "TOO_MANY");
    await().until(third::cancelled);
    awaitTermination(TestReader.eager(1).subscribeTo(first), "complete");
    awaitTermination(TestReader.eager(1).subscribeTo(second), "complete");
  }

  @Test
  void argumentStreamBeyondStreamLimitIsRejected() {
    Link link = client.transport().to(server.peer());
    server.handler.setBehavior(TestInboundHandler::hold);
    for (int i = 0; i < 2; i++) {
      link.send(TestCall.echo("x").with(TestProducer.of(1)));
    }
    TestCall third = TestCall.echo("x").with(TestProducer.of(1));
    link.send(third);
    awaitOutcome(third, "refused TOO_MANY_STREAMS");
  }

  @Test
  void producerThatExceedsDemandIsCanceledAndStreamFails() {
    Link link = client.transport().to(server.peer());
    OverproducingSource producer = new OverproducingSource(100);
    TestReader reader = TestReader.eager(1).subscribeTo(openReplyStream(link, producer));
    awaitTermination(reader, "FAILED");
    await().until(() -> producer.cancelCount() == 1);
    assertThat(reader.texts()).startsWith("0").isEqualTo(producer.firstTexts(reader.count()));
    assertThat(reader.count()).isLessThan(100);
    await().until(producer::allElementsReleased);
    TestReader next = TestReader.eager(1).subscribeTo(openReplyStream(link, TestProducer.of(3)));
    awaitTermination(next, "complete");
  }

  @Test
  void smallCallsOvertakeStreamsOfLargeElements() {
    Link link = client.transport().to(server.peer());
    TestReader reader =
        TestReader.eager(1).subscribeTo(openReplyStream(link, TestProducer.sized(20, 4_000_000)));
    await().until(() -> reader.count() > 0);
    server.handler.setBehavior(TestInboundHandler::echo);
    TestCall call = TestCall.echo("small");
    link.send(call);
    awaitOutcome(call, "reply small");
    assertThat(reader.outcomes()).isEmpty();
    awaitTermination(reader, "complete");
  }

  @Test
  void frameForUnknownStreamClosesConnection() throws IOException {
    for (int type = FrameType.STREAM_DEMAND; type <= FrameType.STREAM_CANCEL; type++) {
      try (RawPeer peer = RawPeer.caller(server)) {
        peer.send(type, 0, out -> out.writeLong(CALL_ID).writeByte(1).writeByte(1));
        assertThat(peer.expectClose()).isEqualTo(CloseReason.PROTOCOL_ERROR);
      }
    }
  }

  @Test
  void elementsBeyondWindowCloseConnection() throws IOException {
    TestReader reader = TestReader.manual();
    server.handler.setBehavior(
        call -> {
          TestInboundHandler.hold(call);
          reader.subscribeTo(call.argument());
        });
    try (RawPeer peer = openArgumentStream()) {
      await().until(reader::subscribed);
      reader.request(1);
      peer.expect(FrameType.STREAM_DEMAND);
      peer.send(FrameType.STREAM_ITEMS, 0, out -> out.writeLong(CALL_ID).writeZero(5));
      assertThat(peer.expectClose()).isEqualTo(CloseReason.CREDIT_EXCEEDED);
    }
    awaitTermination(reader, "LOST");
  }

  @Test
  void unrequestedElementsCloseConnection() throws IOException {
    server.handler.setBehavior(TestInboundHandler::hold);
    try (RawPeer peer = openArgumentStream()) {
      peer.send(FrameType.STREAM_ITEMS, 0, out -> out.writeLong(CALL_ID).writeZero(1));
      assertThat(peer.expectClose()).isEqualTo(CloseReason.CREDIT_EXCEEDED);
    }
  }

  @Test
  void framesAfterStreamEndAreCountedAndIgnored() throws IOException {
    TestReader reader = TestReader.eager(1);
    server.handler.setBehavior(
        call -> {
          TestInboundHandler.hold(call);
          reader.subscribeTo(call.argument());
        });
    try (RawPeer peer = openArgumentStream()) {
      peer.expect(FrameType.STREAM_DEMAND);
      peer.send((writer, out) -> StreamFrames.end(writer, out, CALL_ID, null));
      peer.send((writer, out) -> StreamFrames.end(writer, out, CALL_ID, null));
      peer.send(FrameType.STREAM_ITEMS, 0, out -> out.writeLong(CALL_ID).writeZero(1));
      awaitTermination(reader, "complete");
      await()
          .untilAtomic(
              server.dropCount(LinkObserver.Drop.LATE_STREAM), org.hamcrest.Matchers.is(2));
      peer.send((writer, out) -> writer.heartbeat(out, FrameType.PING, 1));
      peer.expect(FrameType.PONG);
    }
  }

  private RawPeer openArgumentStream() throws IOException {
    RawPeer peer = RawPeer.caller(server);
    peer.define(0);
    peer.send(
        FrameType.DEFINE,
        0,
        out -> {
          out.writeByte(SentDefinitions.CALLER);
          FrameFields.writeVarint(out, 0);
          FrameFields.writeText(out, "raw");
        });
    peer.call(CALL_ID, 0, FrameType.STREAM, out -> {});
    return peer;
  }

  private java.util.concurrent.Flow.Publisher<io.netty.buffer.ByteBuf> openReplyStream(
      Link link, java.util.concurrent.Flow.Publisher<io.netty.buffer.ByteBuf> producer) {
    server.handler.setBehavior(call -> LinkStreamContract.replyStream(call, producer));
    TestCall call = TestCall.echo("give");
    link.send(call);
    awaitOutcome(call, "stream");
    return Objects.requireNonNull(call.stream());
  }
}
