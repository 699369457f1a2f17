package io.actormesh.runtime.link;

import static io.actormesh.runtime.link.LinkContract.allCompleted;
import static io.actormesh.runtime.link.LinkContract.awaitOutcome;
import static io.actormesh.runtime.link.LongAwait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.link.frame.FrameFields;
import io.actormesh.runtime.link.frame.FrameType;
import io.actormesh.runtime.link.frame.FrameWriter;
import io.actormesh.test.CapturedLogs;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests peers that crash, stop responding or violate the protocol. */
class NettyLinkFaultTest {

  private final NettyNode server = new NettyNode("server", 11);
  private final NettyNode client = new NettyNode("client", 12);

  @AfterEach
  void close() {
    client.close();
    server.close();
  }

  @Test
  void oversizedHelloClosesConnection() throws IOException {
    try (RawPeer peer = RawPeer.dial(server.transport().boundPort())) {
      peer.send(
          (writer, out) -> {
            int start = writer.begin(out, FrameType.HELLO, 0);
            writer.end(out.writeZero(60_000), start);
            out.writerIndex(20_000);
          });

      assertThat(peer.expectClose()).isEqualTo(CloseReason.PROTOCOL_ERROR);
    }
  }

  @Test
  void limitsConnectionsWithPendingHandshake() throws IOException {
    LinkTimes times = NettyNode.TEST_TIMES.withConnectTimeout(Duration.ofMinutes(1));
    List<SocketChannel> idleChannels = new ArrayList<>();
    try (NettyNode node =
        new NettyNode("patient", 13, s -> s.withTimes(times), MembershipGate.allowAll())) {
      var address =
          new InetSocketAddress(InetAddress.getLoopbackAddress(), node.transport().boundPort());
      for (int i = 0; i < 200; i++) {
        idleChannels.add(SocketChannel.open(address));
        idleChannels.get(i).configureBlocking(false);
      }

      // The limit is 128 pending handshakes, but each of the node's two event loops may
      // concurrently accept one extra connection.
      await().until(() -> countOpen(idleChannels) <= 128 + 2);
    } finally {
      for (SocketChannel channel : idleChannels) {
        channel.close();
      }
    }
  }

  private static int countOpen(List<SocketChannel> channels) throws IOException {
    int open = 0;
    for (SocketChannel channel : channels) {
      open += channel.read(ByteBuffer.allocate(1)) < 0 ? 0 : 1;
    }
    return open;
  }

  @Test
  void peerCrashFailsInFlightCallsImmediately() throws IOException {
    try (ServerSocket serverSocket = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      LinkPeer peer = server.peerAt(serverSocket.getLocalPort());
      List<TestCall> calls = IntStream.range(0, 64).mapToObj(i -> TestCall.echo("x")).toList();
      calls.forEach(call -> client.transport().to(peer).send(call));
      try (RawPeer crashingPeer = RawPeer.server(serverSocket)) {
        crashingPeer.expect(FrameType.CALL);
        await().until(() -> client.transport().to(peer).state() == LinkState.UP);
      }
      await().until(() -> allCompleted(calls));
      assertThat(calls).allMatch(call -> call.outcomes().equals(List.of("BROKEN may have run")));
    }
  }

  /** An application may keep making calls while its node shuts down. */
  @Test
  void callAfterEventLoopShutdownFailsWithoutLogging() throws Exception {
    try (CapturedLogs log = CapturedLogs.of("io.netty").start()) {
      client.shutdownLoops();
      TestCall call = TestCall.echo("x");
      client.transport().to(server.peer()).send(call);
      awaitOutcome(call, "CLOSED not started");
      assertThat(log.events()).isEmpty();
    }
  }

  @Test
  void blackHoledPeerIsMarkedSilentAndThenFailsInFlightCalls() {
    server.handler.setBehavior(TestInboundHandler::hold);
    try (NettyNode caller =
            new NettyNode(
                "caller", 13, s -> s.withTimes(NettyNode.TEST_TIMES), MembershipGate.allowAll());
        TcpProxy proxy = new TcpProxy(server.transport().boundPort())) {
      LinkPeer peer = server.peerAt(proxy.port());
      TestCall call = TestCall.echo("x");
      caller.transport().to(peer).send(call);
      await().until(() -> server.handler.calls().size() == 1);
      proxy.blackHole(true);
      long startNanos = Ticker.system().nowNanos();
      await().until(() -> caller.transport().to(peer).state() == LinkState.SILENT);
      assertThat(Duration.ofNanos(Ticker.system().nowNanos() - startNanos))
          .isGreaterThan(Duration.ofMillis(500));
      awaitOutcome(call, "SILENT may have run");
      assertThat(caller.transport().to(peer).state()).isEqualTo(LinkState.DOWN);
      proxy.blackHole(false);
      await().until(() -> caller.transport().to(peer).state() == LinkState.UP);
    }
  }

  @Test
  void silentLinkRecoversWhenPeerResponds() {
    LinkTimes times =
        NettyNode.TEST_TIMES.withSilence(Duration.ofMillis(400), Duration.ofSeconds(30));
    NettyNode tolerantClient =
        new NettyNode("waiting", 13, s -> s.withTimes(times), MembershipGate.allowAll());
    try (tolerantClient;
        TcpProxy proxy = new TcpProxy(server.transport().boundPort())) {
      LinkPeer peer = server.peerAt(proxy.port());
      Link link = tolerantClient.transport().to(peer);
      await().until(() -> link.state() == LinkState.UP);
      proxy.blackHole(true);
      await().until(() -> link.state() == LinkState.SILENT);
      TestCall call = TestCall.echo("still there");
      link.send(call);
      proxy.blackHole(false);
      await().until(() -> link.state() == LinkState.UP);
      awaitOutcome(call, "reply still there");
    }
  }

  @Test
  void unknownOptionalFrameIsSkippedAndCounted() throws IOException {
    try (RawPeer peer = RawPeer.caller(server)) {
      peer.send(FrameType.LAST_STREAM_TYPE, FrameType.OPTIONAL, out -> out.writeZero(100));
      peer.define(0);
      peer.call(1 << 20, 0, 0, out -> out.writeByte('x'));
      assertThat(peer.expect(FrameType.REPLY).readLong()).isEqualTo(1 << 20);
      assertThat(server.dropCount(LinkObserver.Drop.UNKNOWN_FRAME)).hasValue(1);
    }
  }

  @Test
  void frameWithWrongVersionClosesConnection() throws IOException {
    try (RawPeer peer = RawPeer.caller(server)) {
      peer.send((writer, out) -> new FrameWriter(2).heartbeat(out, FrameType.PING, 1));
      assertThat(peer.expectClose()).isEqualTo(CloseReason.VERSION_MISMATCH);
    }
  }

  @Test
  void unknownMandatoryFrameClosesConnection() throws IOException {
    try (RawPeer peer = RawPeer.caller(server)) {
      peer.send(FrameType.LAST_STREAM_TYPE, 0, out -> {});
      assertThat(peer.expectClose()).isEqualTo(CloseReason.UNKNOWN_FRAME);
    }
  }

  @Test
  void undefinedOperationIdIsRejectedAsUnknownOperation() throws IOException {
    try (RawPeer peer = RawPeer.caller(server)) {
      peer.call(1 << 20, 7, 0, out -> {});
      ByteBuf refusal = peer.expect(FrameType.REFUSE);
      assertThat(refusal.readLong()).isEqualTo(1 << 20);
      assertThat(FrameWriter.readLoad(refusal)).isEqualTo(LoadReport.NONE);
      assertThat(FrameWriter.readMicros(refusal) + FrameWriter.readMicros(refusal)).isZero();
      assertThat(RefusalReason.ofNumber((int) FrameFields.readVarint(refusal)))
          .isEqualTo(RefusalReason.UNKNOWN_OPERATION);
    }
  }

  @Test
  void callerThatExceedsCreditIsDisconnected() throws IOException {
    server.handler.setBehavior(TestInboundHandler::hold);
    try (RawPeer peer = RawPeer.caller(server)) {
      peer.define(0);
      peer.send(
          (writer, out) -> {
            for (int i = 1; i <= LinkLimits.DEFAULT.creditCalls() + 1; i++) {
              int start = writer.begin(out, FrameType.CALL, 0);
              out.writeLong((long) i << 20 | (i % 4096)).writeZero(2).writeInt(-1).writeZero(3);
              writer.end(out, start);
            }
          });
      assertThat(peer.expectClose()).isEqualTo(CloseReason.CREDIT_EXCEEDED);
    }
  }

  @Test
  void chunkSizeMismatchClosesConnection() throws IOException {
    try (RawPeer peer = RawPeer.caller(server)) {
      peer.define(0);
      peer.call(
          1 << 20,
          0,
          FrameType.MORE,
          out -> {
            FrameFields.writeVarint(out, 100);
            out.writeZero(60);
          });
      peer.send(FrameType.CHUNK, 0, out -> out.writeLong(1 << 20).writeZero(60));
      assertThat(peer.expectClose()).isEqualTo(CloseReason.PROTOCOL_ERROR);
    }
  }

  @Test
  void overlongIdentityClosesConnection() throws IOException {
    try (RawPeer peer = RawPeer.caller(server)) {
      peer.define(0);
      peer.call(
          1 << 20, 0, FrameType.IDENTIFIED, out -> FrameFields.writeText(out, "x".repeat(257)));
      assertThat(peer.expectClose()).isEqualTo(CloseReason.PROTOCOL_ERROR);
    }
  }

  @Test
  void callerThatDoesNotReadRepliesIsDisconnected() throws IOException {
    NettyNode strict =
        new NettyNode(
            "strict",
            14,
            s -> s.withLimits(LinkLimits.DEFAULT.withUnsentReplies(1 << 20)),
            MembershipGate.allowAll());
    strict.handler.setBehavior(NettyLinkFaultTest::sendLargeReply);
    try (strict;
        RawPeer peer = RawPeer.caller(strict)) {
      peer.define(0);
      for (int i = 1; i <= 4000 && strict.disconnectReasons.isEmpty(); i++) {
        sendIgnoringDisconnect(peer, i);
      }
      await().until(() -> !strict.disconnectReasons.isEmpty());
      assertThat(strict.disconnectReasons.get(0)).contains("SLOW_READER");
    }
  }

  @Test
  void rejectsCallWhileUnsentRepliesExceedLimit() throws IOException {
    NettyNode strict =
        new NettyNode(
            "strict",
            14,
            s -> s.withLimits(LinkLimits.DEFAULT.withUnsentReplies(9 << 20)),
            MembershipGate.allowAll());
    AtomicInteger replied = new AtomicInteger();
    strict.handler.setBehavior(
        call -> {
          sendMaxSizeReply(call);
          replied.incrementAndGet();
        });
    try (strict;
        RawPeer peer = RawPeer.caller(strict)) {
      peer.define(0);
      // One 8 MiB reply is below the limit. Two replies exceed the limit plus the socket buffers.
      peer.call(1L << 20 | 1, 0, 0, out -> {});
      peer.call(2L << 20 | 2, 0, 0, out -> {});
      // The peer must not read yet, because that would bring the unsent bytes below the limit.
      await().until(() -> replied.get() == 2);
      strict.awaitPendingTasks();
      peer.call(3L << 20 | 3, 0, 0, out -> {});
      assertThat(RefusalReason.ofNumber(readReasonCode(peer.expect(FrameType.REFUSE))))
          .isEqualTo(RefusalReason.BYTES_FULL);
    }
  }

  private static int readReasonCode(ByteBuf refusal) {
    refusal.skipBytes(8 + 5 + 2);
    return (int) FrameFields.readVarint(refusal);
  }

  private static void sendIgnoringDisconnect(RawPeer peer, int i) {
    try {
      peer.call((long) i << 20 | (i % 4000), 0, 0, out -> {});
    } catch (IOException disconnected) {
      assertThat(disconnected).isNotNull();
    }
  }

  private static void sendLargeReply(InboundCall call) {
    ByteBuf reply = call.allocator().buffer(30_000).writeZero(30_000);
    var unused = call.reply(reply, false, LoadReport.NONE);
  }

  private static void sendMaxSizeReply(InboundCall call) {
    int size = LinkLimits.DEFAULT.maxPayloadBytes();
    var unused = call.reply(call.allocator().buffer(size).writeZero(size), false, LoadReport.NONE);
  }
}
