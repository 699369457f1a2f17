package io.actormesh.runtime.link.frame;

import io.netty.buffer.ByteBuf;

/**
 * The handshake frame sent by the calling node.
 *
 * @param oldest the oldest protocol version that the caller supports
 * @param newest the newest protocol version that the caller supports
 * @param cluster the name of the caller's cluster
 * @param name the display name of the caller
 * @param address the cluster address of the caller
 * @param incarnation the incarnation of the caller
 * @param calledAddress the cluster address of the node that the caller expects to reach
 * @param calledIncarnation the incarnation of the node that the caller expects to reach
 */
public record Hello(
    int oldest,
    int newest,
    String cluster,
    String name,
    String address,
    long incarnation,
    String calledAddress,
    long calledIncarnation) {

  void write(ByteBuf out) {
    out.writeByte(oldest).writeByte(newest);
    FrameFields.writeText(out, cluster);
    FrameFields.writeText(out, name);
    FrameFields.writeText(out, address);
    out.writeLong(incarnation);
    FrameFields.writeText(out, calledAddress);
    out.writeLong(calledIncarnation);
  }

  public static Hello read(ByteBuf in) {
    return new Hello(
        in.readUnsignedByte(),
        in.readUnsignedByte(),
        FrameFields.readText(in),
        FrameFields.readText(in),
        FrameFields.readText(in),
        in.readLong(),
        FrameFields.readText(in),
        in.readLong());
  }

  /** Returns the newest protocol version that both nodes support, or 0 if there is none. */
  public int negotiateVersion(int localOldest, int localNewest) {
    int version = Math.min(newest, localNewest);
    return version >= Math.max(oldest, localOldest) ? version : 0;
  }
}
