package io.actormesh.runtime.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.PooledByteBufAllocator;
import org.junit.jupiter.api.Test;

class BufferSinkTest {

  private final BufferSink sink = new BufferSink();

  @Test
  void messageCanGrowAfterASmallFirstPart() {
    byte[] reused = {0, 1, 2};
    sink.reset(PooledByteBufAllocator.DEFAULT, 100);
    sink.write(reused, 1, 2);
    reused[1] = 3;
    sink.write(reused, 1, 1);
    sink.write(4);
    ByteBuf message = sink.take();
    assertThat(ByteBufUtil.getBytes(message)).containsExactly(1, 2, 3, 4);
    assertThat(message.release()).isTrue();
  }

  @Test
  void sizeLimitAppliesToSmallMessages() {
    sink.reset(PooledByteBufAllocator.DEFAULT, 2);
    assertThatThrownBy(() -> sink.write(new byte[3], 0, 3)).isInstanceOf(FieldProblem.class);
  }
}
