package io.actormesh.runtime.link;

/** The reason why a stream between two nodes failed. Each fault has a fixed code on the wire. */
public enum StreamFault {
  /** The connection broke or was closed while the stream was open. */
  LOST(1),
  /** The peer stopped responding; see {@code link.dead-after}. */
  SILENT(2),
  /** The peer is draining. The rest of the stream can be requested from another node. */
  DRAINING(3),
  /** The producer failed. */
  FAILED(4),
  /** An element could not be encoded. */
  NOT_SERIALIZABLE(5),
  /** An element could not be decoded. */
  NOT_READABLE(6),
  /** An element exceeds the maximum payload size. */
  TOO_LARGE(7),
  /** The reader canceled the stream, or the caller canceled the call that the stream belongs to. */
  CANCELLED(8),
  /** No reader subscribed within {@code link.stream.subscribe-timeout}. */
  UNREAD(9),
  /** The number of open streams on the connection exceeds the peer's limit. */
  TOO_MANY(10),
  /** An internal error in the mesh, or an unknown fault code from a newer node. */
  INTERNAL(11);

  private static final StreamFault[] VALUES = values();

  private final int number;

  StreamFault(int number) {
    this.number = number;
  }

  public int number() {
    return number;
  }

  public static StreamFault ofNumber(int number) {
    for (StreamFault fault : VALUES) {
      if (fault.number == number) {
        return fault;
      }
    }
    return INTERNAL;
  }
}
