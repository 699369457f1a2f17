package io.actormesh.runtime.link.frame;

import io.netty.buffer.ByteBuf;

/** Receives the frames of a {@link FrameReader}. */
@FunctionalInterface
public interface FrameSink {

  /**
   * Handles one frame. The readable bytes of {@code body} are the frame body. The buffer is valid
   * only until this method returns, and reading past the body throws an exception.
   */
  void onFrame(int version, int type, int flags, ByteBuf body);
}
