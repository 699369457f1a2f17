package io.actormesh.runtime.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.RuleHeader;
import io.actormesh.runtime.link.frame.FrameType;
import io.actormesh.runtime.link.frame.FullBaggageFrame;
import io.actormesh.runtime.link.frame.Welcome;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how a link sends baggage that exceeds the limits of the BAGGAGE frame. */
class FullBaggageTest {

  private static final String TOKEN = "t".repeat(700);

  private final NettyNode server = new NettyNode("server", 11);
  private final NettyNode client = new NettyNode("client", 12);

  @AfterEach
  void close() {
    client.close();
    server.close();
  }

  @Test
  void peerReceivesEverything() throws IOException {
    assertThat(FullBaggageFrame.read(send(baggage(40)))).isEqualTo(baggage(40));
  }

  private static Baggage baggage(int ruleHeaders) {
    Map<String, RuleHeader> headers = new HashMap<>();
    for (int i = 0; i < ruleHeaders; i++) {
      headers.put("x-" + i, new RuleHeader(Integer.toString(i), false));
    }
    return Baggage.of(Map.of("z-tenant", "acme", "token", TOKEN)).withRuleHeaders(headers);
  }

  private ByteBuf send(Baggage baggage) throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      client
          .transport()
          .to(server.peerAt(socket.getLocalPort()))
          .send(TestCall.echo("x").with(baggage));
      try (RawPeer peer = RawPeer.accept(socket)) {
        peer.expect(FrameType.HELLO);
        Welcome welcome = new Welcome(1, 100, 1000, 1000);
        peer.send((writer, out) -> writer.welcome(out, welcome));
        return peer.expect(FrameType.FULL_BAGGAGE);
      }
    }
  }
}
