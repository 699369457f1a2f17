package io.actormesh.runtime.link;

import static io.actormesh.runtime.link.LinkContract.awaitOutcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.link.frame.FrameType;
import io.actormesh.runtime.link.frame.Welcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests when a link reports the delivery of an ordered request. */
class OrderedCallTest {

  private final NettyNode server = new NettyNode("server", 11);
  private final NettyNode client = new NettyNode("client", 12);

  @AfterEach
  void close() {
    client.close();
    server.close();
  }

  private TestCall send(ServerSocket socket) {
    return send(socket, MessageOrder.UNNUMBERED);
  }

  private TestCall send(ServerSocket socket, MessageOrder order) {
    TestCall call = TestCall.echo("x").ordered(order);
    client.transport().to(server.peerAt(socket.getLocalPort())).send(call);
    return call;
  }

  @Test
  void requestIsDeliveredWhenTheServerSaysSoAndStaysOpen() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      TestCall call = send(socket);
      try (RawPeer peer = RawPeer.accept(socket)) {
        peer.expect(FrameType.HELLO);
        peer.send((writer, out) -> writer.welcome(out, new Welcome(1, 100, 1000, 1000)));
        peer.expect(FrameType.ORDERED);
        long id = peer.expect(FrameType.CALL).readLong();
        assertThat(call.isDelivered()).isFalse();

        peer.send(FrameType.DELIVERED, FrameType.OPTIONAL, out -> out.writeLong(id));
        await().until(call::isDelivered);

        Refusal failure = Refusal.of(RefusalReason.FAILED, "threw");
        peer.send((writer, out) -> writer.refuse(out, id, LoadReport.NONE, 0, 0, failure));
        awaitOutcome(call, "refused FAILED");
      }
    }
  }
}
