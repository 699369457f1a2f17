package io.actormesh.runtime.ingress.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.memory.BufferAccount;
import io.actormesh.runtime.memory.BufferBudget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator.ExtendedHandle;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

/** Tests how much a socket with unlimited input delivers in one pass of its event loop. */
class PacedReadsTest {
  private static final int MIB = 1 << 20;

  private final BufferBudget budget = new BufferBudget("test", 2 * MIB, () -> 0);

  @Test
  void socketsDeliverLittleUntilEvictedConnectionsHaveClosed() {
    BufferAccount evicted = budget.open(() -> {});
    evicted.add(2 * MIB);
    budget.open(() -> {}).add(MIB);
    assertThat(evicted.isClosed()).isTrue();

    assertThat(bytesInOnePass()).isBetween(1, 1024);

    evicted.close();
    assertThat(bytesInOnePass()).isGreaterThan(MIB / 2);
  }

  private int bytesInOnePass() {
    EmbeddedChannel channel = new EmbeddedChannel();
    ExtendedHandle reads = (ExtendedHandle) new PacedReads(budget).newHandle();
    reads.reset(channel.config());
    int total = 0;
    do {
      ByteBuf buffer = reads.allocate(UnpooledByteBufAllocator.DEFAULT);
      reads.attemptedBytesRead(buffer.capacity());
      reads.lastBytesRead(buffer.capacity());
      reads.incMessagesRead(1);
      total += buffer.capacity();
      buffer.release();
    } while (reads.continueReading(() -> true));
    assertThat(channel.finish()).isFalse();
    return total;
  }
}
