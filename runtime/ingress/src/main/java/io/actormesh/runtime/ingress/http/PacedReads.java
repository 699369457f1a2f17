package io.actormesh.runtime.ingress.http;

import io.actormesh.runtime.memory.BufferBudget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;

/**
 * Reads only a little from each socket while evicted connections still hold their buffers. An event
 * loop closes them only after it has read from all ready sockets, which could otherwise allocate a
 * multiple of the memory budget.
 */
// Netty has deprecated Handle, but its allocators must still return one.
@SuppressWarnings("deprecation")
final class PacedReads extends AdaptiveRecvByteBufAllocator {
  private static final int PACED_READ_BYTES = 512;

  /** Netty's default for sockets, which it applies only to its own allocator. */
  private static final int MAX_READS_PER_PASS = 16;

  private final BufferBudget budget;

  PacedReads(BufferBudget budget) {
    this.budget = budget;
    var unused = maxMessagesPerRead(MAX_READS_PER_PASS);
  }

  @Override
  public Handle newHandle() {
    return new PacedHandle((ExtendedHandle) super.newHandle());
  }

  private final class PacedHandle extends DelegatingHandle implements ExtendedHandle {
    private final ExtendedHandle adaptive;

    PacedHandle(ExtendedHandle adaptive) {
      super(adaptive);
      this.adaptive = adaptive;
    }

    @Override
    public ByteBuf allocate(ByteBufAllocator allocator) {
      return budget.awaitsEvictions()
          ? allocator.ioBuffer(PACED_READ_BYTES)
          : adaptive.allocate(allocator);
    }

    @Override
    public boolean continueReading() {
      return adaptive.continueReading() && !budget.awaitsEvictions();
    }

    @Override
    public boolean continueReading(UncheckedBooleanSupplier maybeMoreData) {
      return adaptive.continueReading(maybeMoreData) && !budget.awaitsEvictions();
    }
  }
}
