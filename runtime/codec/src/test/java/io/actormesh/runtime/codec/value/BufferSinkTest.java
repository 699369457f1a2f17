package io.actormesh.runtime.codec.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.codec.FieldProblem;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.UnpooledDirectByteBuf;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @ValueSource(ints = {1, 500, 2000})
  void messageMovesToTheHeapIfDirectMemoryIsExhausted(int firstPart) {
    byte[] bytes = new byte[10_000];
    new Random(1).nextBytes(bytes);
    sink.reset(new ScarceAllocator(), bytes.length);

    sink.write(bytes, 0, firstPart);
    sink.write(bytes, firstPart, 5000 - firstPart);
    sink.write(bytes, 5000, 5000);

    ByteBuf message = sink.take();
    assertThat(ByteBufUtil.getBytes(message)).isEqualTo(bytes);
    assertThat(message.release()).isTrue();
  }

  /** An allocator that has no direct memory for buffers above 1,000 bytes. */
  private static final class ScarceAllocator extends PooledByteBufAllocator {

    ScarceAllocator() {
      super(true);
    }

    @Override
    protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
      return new UnpooledDirectByteBuf(this, available(initialCapacity), maxCapacity) {
        @Override
        public ByteBuf capacity(int newCapacity) {
          return super.capacity(available(newCapacity));
        }
      };
    }

    private static int available(int capacity) {
      if (capacity > 1000) {
        throw new OutOfMemoryError("Cannot reserve " + capacity + " bytes of direct memory");
      }
      return capacity;
    }
  }

  @Test
  void sizeLimitAppliesToSmallMessages() {
    sink.reset(PooledByteBufAllocator.DEFAULT, 2);
    assertThatThrownBy(() -> sink.write(new byte[3], 0, 3)).isInstanceOf(FieldProblem.class);
  }
}
