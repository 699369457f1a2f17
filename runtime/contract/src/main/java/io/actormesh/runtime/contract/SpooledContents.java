package io.actormesh.runtime.contract;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.jetbrains.annotations.ApiStatus;

/**
 * The complete contents of an uploaded file, which this node keeps until the request ends.
 * Implementations are thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public interface SpooledContents {

  long size();

  /** Returns the SHA-256 digest of the contents without blocking. */
  byte[] sha256();

  /**
   * Reads bytes from a position, like {@code FileChannel.read(target, position)}. May block.
   *
   * @throws IOException if the contents have been released
   */
  int read(ByteBuffer target, long position) throws IOException;

  /** Runs an action when the contents are released, or immediately if they have been. */
  void onRelease(Runnable action);
}
