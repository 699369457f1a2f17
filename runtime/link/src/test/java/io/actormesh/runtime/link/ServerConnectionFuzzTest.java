package io.actormesh.runtime.link;

import static io.actormesh.runtime.link.LinkContract.awaitOutcome;
import static io.actormesh.runtime.link.LongAwait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.link.frame.FrameFields;
import io.actormesh.runtime.link.frame.FrameType;
import io.actormesh.runtime.link.frame.SentDefinitions;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a server whose callers send malformed frames after a valid handshake. */
class ServerConnectionFuzzTest {

  private static final long STREAM_ID = 1L << OutboundTable.SLOT_BITS;

  private final SplittableRandom random = new SplittableRandom(4711);

  @Test
  void malformedFramesDoNotAffectOtherConnections() throws IOException {
    try (NettyNode server = new NettyNode("server", 11);
        NettyNode client = new NettyNode("client", 12)) {
      for (int round = 0; round < 150; round++) {
        try (RawPeer peer = RawPeer.caller(server)) {
          peer.define(0);
          sendRandomFrames(peer);
        }
      }
      TestCall call = TestCall.echo("still healthy");
      client.transport().to(server.peer()).send(call);
      awaitOutcome(call, "reply still healthy");
      await().untilAsserted(() -> assertThat(server.disconnectReasons).hasSize(150));
    }
  }

  @Test
  @Tag("extended")
  void malformedStreamFramesTerminateEachStreamOnce() throws IOException {
    List<TestReader> readers = new CopyOnWriteArrayList<>();
    List<TestProducer> producers = new CopyOnWriteArrayList<>();
    try (NettyNode server = new NettyNode("server", 11);
        NettyNode client = new NettyNode("client", 12)) {
      server.handler.setBehavior(
          call -> {
            readers.add(TestReader.eager(3).subscribeTo(call.argument()));
            TestProducer producer = TestProducer.endless();
            producers.add(producer);
            LinkStreamContract.replyStream(call, producer);
          });
      for (int round = 0; round < 150; round++) {
        try (RawPeer peer = RawPeer.caller(server)) {
          openStream(peer);
          if (round % 2 == 0) {
            exchangeElements(peer);
          }
          sendRandomStreamFrames(peer);
        }
      }
      await().untilAsserted(() -> assertThat(server.disconnectReasons).hasSize(150));
      await()
          .untilAsserted(() -> assertThat(readers).hasSize(150).allMatch(r -> terminatedOnce(r)));
      // A producer that never received demand has no subscriber, so it is never terminated.
      await()
          .until(() -> producers.stream().allMatch(p -> p.subscriptions() == 0 || p.terminated()));
      assertThat(producers).anyMatch(producer -> producer.emitted() > 0);
      assertThat(readers).anyMatch(reader -> reader.count() > 0);
      server.handler.setBehavior(TestInboundHandler::echo);
      TestCall call = TestCall.echo("still healthy");
      client.transport().to(server.peer()).send(call);
      awaitOutcome(call, "reply still healthy");
    }
  }

  private static boolean terminatedOnce(TestReader reader) {
    return reader.outcomes().size() == 1;
  }

  private static void openStream(RawPeer peer) throws IOException {
    peer.define(0);
    peer.send(
        FrameType.DEFINE,
        0,
        out -> {
          out.writeByte(SentDefinitions.CALLER);
          FrameFields.writeVarint(out, 0);
          FrameFields.writeText(out, "raw");
        });
    peer.call(STREAM_ID, 0, FrameType.STREAM, out -> {});
    peer.expect(FrameType.STREAM_DEMAND);
  }

  /** Exchanges one element in each direction, so that the random frames hit active streams. */
  private static void exchangeElements(RawPeer peer) throws IOException {
    byte[] element = {1, 2, 3};
    peer.send(
        FrameType.STREAM_ITEMS,
        0,
        out -> writeBody(out.writeLong(STREAM_ID), FrameType.STREAM_ITEMS, true, element));
    peer.send(
        FrameType.STREAM_DEMAND,
        0,
        out -> writeBody(out.writeLong(STREAM_ID), FrameType.STREAM_DEMAND, true, element));
    peer.expect(FrameType.STREAM_ITEMS);
  }

  /**
   * Sends random stream frames. Some are well-formed but have random values, so that they pass the
   * initial validation and reach the stream logic.
   */
  private void sendRandomStreamFrames(RawPeer peer) {
    try {
      for (int i = 0; i < 20; i++) {
        int type = FrameType.STREAM_DEMAND + random.nextInt(5);
        int flags = random.nextInt(4) == 0 ? random.nextInt(64) : 0;
        long id = random.nextInt(8) == 0 ? random.nextInt(4) : STREAM_ID;
        byte[] body = new byte[random.nextInt(40)];
        random.nextBytes(body);
        boolean wellFormed = random.nextBoolean();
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
    } else {
      out.writeBytes(body);
    }
  }

  private void sendRandomFrames(RawPeer peer) {
    try {
      for (int i = 0; i < 20; i++) {
        byte[] body = new byte[random.nextInt(60)];
        random.nextBytes(body);
        // Most frames are calls or chunks. They use only four call IDs, so that some chunks belong
        // to an existing call.
        int type = 3 + random.nextInt(i % 2 == 0 ? 2 : 15);
        int flags = random.nextInt(4);
        long id = random.nextInt(4) + 1L;
        peer.send(type, flags, out -> out.writeLong(id << 20 | id).writeBytes(body));
      }
    } catch (IOException disconnected) {
      assertThat(disconnected).isNotNull();
    }
  }
}
