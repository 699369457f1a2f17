package io.actormesh.runtime.link;

import static io.actormesh.runtime.link.LinkContract.awaitOutcome;
import static io.actormesh.runtime.link.LongAwait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.link.frame.FrameFields;
import io.actormesh.runtime.link.frame.FrameType;
import io.actormesh.runtime.link.frame.FrameWriter;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Flow;
import org.junit.jupiter.api.Test;

/** Tests a caller whose peer sends malformed frames after a valid handshake. */
class CallerConnectionFuzzTest {

  private static final int ROUNDS = 60;

  private final SplittableRandom random = new SplittableRandom(815);
  private final List<TestReader> readers = new ArrayList<>();
  private final List<TestProducer> producers = new ArrayList<>();
  private final List<TestCall> calls = new ArrayList<>();

  @Test
  void malformedFramesTerminateEachStreamOnceWithoutLeaks() throws IOException {
    try (NettyNode client = new NettyNode("client", 12);
        NettyNode good = new NettyNode("good", 13);
        ServerSocket serverSocket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      LinkPeer bad = new LinkPeer("bad", "bad:1", 11, "127.0.0.1", serverSocket.getLocalPort());
      Link link = client.transport().to(bad);
      dial(link, serverSocket);
      for (int round = 0; round < ROUNDS; round++) {
        fuzzConnection(link, serverSocket);
      }
      await().untilAsserted(() -> assertThat(calls).allMatch(call -> call.outcomes().size() == 1));
      await()
          .untilAsserted(() -> assertThat(readers).allMatch(each -> each.outcomes().size() == 1));
      // A producer that never received demand has no subscriber, so it is never terminated.
      await()
          .until(() -> producers.stream().allMatch(p -> p.subscriptions() == 0 || p.terminated()));
      await().until(() -> client.openStreams.get() == 0);
      assertThat(producers).anyMatch(producer -> producer.emitted() > 0);
      assertThat(readers).anyMatch(reader -> reader.count() > 0);
      assertThat(readers).flatExtracting(TestReader::outcomes).contains("LOST");
      TestCall call = TestCall.echo("still healthy");
      client.transport().to(good.peer()).send(call);
      awaitOutcome(call, "reply still healthy");
    }
  }

  /**
   * Sends a call so that the link connects, and then closes the connection. From then on, the link
   * reconnects automatically.
   */
  private static void dial(Link link, ServerSocket serverSocket) throws IOException {
    link.send(TestCall.echo("first call"));
    try (RawPeer peer = RawPeer.server(serverSocket)) {
      peer.expect(FrameType.CALL);
    }
    await().until(() -> link.state() != LinkState.UP);
  }

  /** Opens a stream in each direction on a new connection and then sends random frames. */
  private void fuzzConnection(Link link, ServerSocket serverSocket) throws IOException {
    TestProducer producer = TestProducer.endless();
    TestCall uploadCall = TestCall.echo("take").with(producer);
    TestCall downloadCall = TestCall.echo("give");
    producers.add(producer);
    calls.add(uploadCall);
    calls.add(downloadCall);
    try (RawPeer peer = RawPeer.server(serverSocket)) {
      await().until(() -> link.state() == LinkState.UP);
      link.send(uploadCall);
      link.send(downloadCall);
      long uploadId = peer.expect(FrameType.CALL).readLong();
      long downloadId = peer.expect(FrameType.CALL).readLong();
      reply(peer, downloadId);
      await().until(() -> downloadCall.stream() != null);
      Flow.Publisher<ByteBuf> stream = java.util.Objects.requireNonNull(downloadCall.stream());
      readers.add(TestReader.eager(3).subscribeTo(stream));
      peer.expect(FrameType.STREAM_DEMAND);
      if (random.nextBoolean()) {
        exchangeElements(peer, uploadId, downloadId);
      }
      sendRandomFrames(peer, uploadId, downloadId);
    }
    await().until(() -> link.state() != LinkState.UP);
  }

  private static void reply(RawPeer peer, long id) throws IOException {
    peer.send(
        FrameType.REPLY,
        FrameType.STREAM,
        out -> {
          out.writeLong(id);
          FrameWriter.writeLoad(out, LoadReport.NONE);
          FrameWriter.writeTimes(out, 1, 1);
        });
  }

  /** Exchanges one element in each direction, so that the random frames hit active streams. */
  private static void exchangeElements(RawPeer peer, long uploadId, long downloadId)
      throws IOException {
    byte[] element = {1, 2, 3};
    peer.send(
        FrameType.STREAM_ITEMS,
        0,
        out -> writeBody(out.writeLong(downloadId), FrameType.STREAM_ITEMS, true, element));
    peer.send(
        FrameType.STREAM_DEMAND,
        0,
        out -> writeBody(out.writeLong(uploadId), FrameType.STREAM_DEMAND, true, element));
    peer.expect(FrameType.STREAM_ITEMS);
  }

  /**
   * Sends random frames. Many are well-formed but have random values, so that they pass the initial
   * validation and reach the stream logic.
   */
  private void sendRandomFrames(RawPeer peer, long uploadId, long downloadId) {
    try {
      for (int i = 0; i < 20; i++) {
        int type =
            random.nextInt(6) == 0
                ? FrameType.CHUNK + random.nextInt(3)
                : FrameType.STREAM_DEMAND + random.nextInt(5);
        int flags = random.nextInt(4) == 0 ? random.nextInt(64) : 0;
        long id =
            random.nextInt(8) == 0
                ? random.nextInt(4)
                : random.nextBoolean() ? uploadId : downloadId;
        byte[] body = new byte[random.nextInt(40)];
        random.nextBytes(body);
        boolean wellFormed = random.nextInt(3) > 0;
        peer.send(type, flags, out -> writeBody(out.writeLong(id), type, wellFormed, body));
      }
    } catch (IOException disconnected) {
      assertThat(disconnected).isNotNull();
    }
  }

  private static void writeBody(ByteBuf out, int type, boolean wellFormed, byte[] body) {
    if (wellFormed && type == FrameType.STREAM_DEMAND) {
      FrameFields.writeVarint(out, body.length);
      FrameFields.writeVarint(out, body.length * 100L);
    } else if (wellFormed && type == FrameType.STREAM_ITEMS) {
      FrameFields.writeVarint(out, body.length);
      out.writeBytes(body);
    } else if (wellFormed && type == FrameType.STREAM_PART) {
      FrameFields.writeVarint(out, body.length * 2L);
      out.writeBytes(body);
    } else if (wellFormed && type >= FrameType.STREAM_END) {
      FrameFields.writeVarint(out, body.length);
      FrameFields.writeText(out, "rubbish");
    } else {
      out.writeBytes(body);
    }
  }
}
