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
 *
 * <p>While the budget is under pressure, each cycle has one small read. A new request can pause
 * only after its first cycle, so full reads of many concurrent uploads would exhaust the budget and
 * cause resets.
 */
// Netty has deprecated Handle, but its allocators must still return one.
@SuppressWarnings("deprecation")
final class PacedReads extends AdaptiveRecvByteBufAllocator {
  private static final int PACED_READ_BYTES = 512;
  private static final int PRESSURE_READ_BYTES = 8 * 1024;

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
      if (budget.awaitsEvictions()) {
        return allocator.ioBuffer(PACED_READ_BYTES);
      }
      return budget.isUnderPressure()
          ? allocator.ioBuffer(Math.min(adaptive.guess(), PRESSURE_READ_BYTES))
          : adaptive.allocate(allocator);
    }

    @Override
    public boolean continueReading() {
      return adaptive.continueReading() && hasRoom();
    }

    @Override
    public boolean continueReading(UncheckedBooleanSupplier maybeMoreData) {
      return adaptive.continueReading(maybeMoreData) && hasRoom();
    }

    private boolean hasRoom() {
      return !budget.awaitsEvictions() && !budget.isUnderPressure();
    }
  }
}
