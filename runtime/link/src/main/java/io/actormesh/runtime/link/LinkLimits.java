package io.actormesh.runtime.link;

/**
 * The limits on the calls and bytes of a link.
 *
 * @param maxPayloadBytes the maximum size of a request or reply, from 1 byte to 1 GiB; defaults to
 *     8 MiB
 * @param chunkBytes the chunk size for larger payloads, from 1 KiB to 512 KiB; other frames can be
 *     sent between chunks; defaults to 32 KiB
 * @param reassemblyBytes the maximum total size of the payloads being reassembled on one
 *     connection; at least {@code maxPayloadBytes}; defaults to 64 MiB
 * @param creditCalls the maximum number of calls that each caller may have in flight to this node,
 *     from 1 to 1,048,575; defaults to 4096
 * @param creditBytes the maximum total payload size of a caller's in-flight calls; one call may
 *     exceed the remaining credit, in which case the next call waits; at least 1; defaults to 32
 *     MiB
 * @param waitingCalls the maximum number of calls per connection that may wait for credit, for a
 *     writable socket or for the connection to be established; defaults to 4096
 * @param lowWatermark the number of unsent bytes below which a connection becomes writable again;
 *     defaults to 64 KiB
 * @param highWatermark the number of unsent bytes above which a connection stops accepting calls
 *     and chunks; defaults to 256 KiB
 * @param unsentReplyBytes the size of a caller's unread replies above which its new calls are
 *     rejected; its connection is closed above twice this size; defaults to 16 MiB
 */
public record LinkLimits(
    int maxPayloadBytes,
    int chunkBytes,
    long reassemblyBytes,
    int creditCalls,
    long creditBytes,
    int waitingCalls,
    int lowWatermark,
    int highWatermark,
    long unsentReplyBytes) {

  private static final int KIB = 1024;
  private static final int MIB = 1024 * 1024;

  /** The default limits. */
  public static final LinkLimits DEFAULT =
      new LinkLimits(
          8 * MIB, 32 * KIB, 64 * MIB, 4096, 32 * MIB, 4096, 64 * KIB, 256 * KIB, 16 * MIB);

  public LinkLimits {
    check("maxPayloadBytes", maxPayloadBytes, 1, 1024 * MIB);
    check("chunkBytes", chunkBytes, KIB, 512 * KIB);
    check("reassemblyBytes", reassemblyBytes, maxPayloadBytes, Long.MAX_VALUE);
    check("creditCalls", creditCalls, 1, OutboundTable.MAX_CALLS - 1);
    check("creditBytes", creditBytes, 1, Long.MAX_VALUE);
    check("waitingCalls", waitingCalls, 1, OutboundTable.MAX_CALLS);
    check("lowWatermark", lowWatermark, 1, 1024 * MIB);
    check("highWatermark", highWatermark, lowWatermark + 1L, 1024 * MIB);
    check("unsentReplyBytes", unsentReplyBytes, KIB, Long.MAX_VALUE / 2);
  }

  /**
   * Returns a copy with the given credits per caller and the given maximum number of waiting calls.
   */
  public LinkLimits withCredits(int calls, long bytes, int waiting) {
    return new LinkLimits(
        maxPayloadBytes,
        chunkBytes,
        reassemblyBytes,
        calls,
        bytes,
        waiting,
        lowWatermark,
        highWatermark,
        unsentReplyBytes);
  }

  /** Returns a copy with the given limit on a caller's unread replies. */
  public LinkLimits withUnsentReplies(long bytes) {
    return new LinkLimits(
        maxPayloadBytes,
        chunkBytes,
        reassemblyBytes,
        creditCalls,
        creditBytes,
        waitingCalls,
        lowWatermark,
        highWatermark,
        bytes);
  }

  private static void check(String name, long value, long min, long max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          name + ": " + value + " (expected: " + min + " to " + max + ")");
    }
  }
}
