package io.actormesh.runtime.ingress.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.ingress.RawHttp2;
import io.actormesh.runtime.ingress.RecordingObserver;
import io.actormesh.runtime.memory.BufferBudget;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FrameGuardTest {

  /** A GOAWAY frame with the error code ENHANCE_YOUR_CALM. */
  private static final byte[] GO_AWAY =
      RawHttp2.bytes(7, 0, 0, new byte[] {0, 0, 0, 1, 0, 0, 0, 11});

  private final EmbeddedChannel channel =
      new EmbeddedChannel(
          new FrameGuard(
              new FrameLimits(100, 1000, 10, () -> 0, new RecordingObserver()),
              new BufferBudget("test", 1 << 20, () -> 0).openPinned().newClaim()));

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  @Test
  void rejectsWritesAfterTheCodecReportsAFlood() {
    assertThat(write(GO_AWAY)).isTrue();

    assertThat(write(RawHttp2.bytes(RawHttp2.PING, 0, 0, new byte[8]))).isFalse();
  }

  @Test
  void ignoresAPayloadThatResemblesAFrame() {
    byte[] data = RawHttp2.bytes(RawHttp2.DATA, 0, 1, GO_AWAY);
    assertThat(write(Arrays.copyOf(data, data.length - GO_AWAY.length))).isTrue();
    assertThat(write(GO_AWAY)).isTrue();

    assertThat(write(RawHttp2.bytes(RawHttp2.PING, 0, 0, new byte[8]))).isTrue();
  }

  private boolean write(byte[] bytes) {
    return channel.writeAndFlush(Unpooled.wrappedBuffer(bytes)).isSuccess();
  }
}
