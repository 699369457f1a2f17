package io.actormesh.runtime.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.link.frame.FrameType;
import io.actormesh.runtime.link.frame.Hello;
import io.actormesh.runtime.link.frame.Welcome;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the server's part of the handshake. */
class WelcomeTest {

  private final NettyNode server = new NettyNode("server", 11);

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void serverAnnouncesDeliveryReportsFullBaggageAndOrder() throws IOException {
    LinkPeer called = server.peer();
    Hello hello =
        new Hello(1, 1, "test", "raw", "raw:1", 99, called.nodeAddress(), called.incarnation());
    try (RawPeer peer = RawPeer.dial(server.transport().boundPort())) {
      peer.send((writer, out) -> writer.hello(out, hello));
      ByteBuf body = peer.expect(FrameType.HELLO);

      assertThat(Welcome.read(body).version()).isEqualTo(1);
      assertThat(ByteBufUtil.getBytes(body)).containsExactly(1, 1, 1);
    }
  }
}
