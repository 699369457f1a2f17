package io.actormesh.membership.arbiter;

/**
 * The storage of a mesh's {@link ArbiterRow}s. One thread at a time calls its methods, which block.
 */
public interface ArbiterStore extends AutoCloseable {

  /**
   * Applies a request. A failed request may still take effect.
   *
   * @throws RuntimeException if the arbiter is unavailable; the message names it and the cause
   */
  ArbiterReply exchange(ArbiterRequest request);

  @Override
  void close();
}
