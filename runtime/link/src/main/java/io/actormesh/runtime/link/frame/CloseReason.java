package io.actormesh.runtime.link.frame;

/** The reason why a connection was closed. Each reason has a fixed code on the wire. */
public enum CloseReason {
  /** The connection was shut down gracefully. */
  SHUTDOWN(1),
  /** The peer sent data that violates the link protocol. */
  PROTOCOL_ERROR(2),
  /** The ranges of protocol versions do not overlap. */
  VERSION_MISMATCH(3),
  /** The peer belongs to a different cluster. */
  WRONG_CLUSTER(4),
  /** One node has restarted, and the other node still refers to its previous incarnation. */
  WRONG_INCARNATION(5),
  /**
   * The server does not yet see the caller as a cluster member. The caller should retry shortly.
   */
  NOT_YET_IN_VIEW(6),
  /** The peer sent a non-optional frame of an unknown type. */
  UNKNOWN_FRAME(7),
  /** The peer exceeded its flow control credits. */
  CREDIT_EXCEEDED(8),
  /** The caller is not reading its replies fast enough. */
  SLOW_READER(9),
  /** Nothing was received from the peer within the timeout. */
  SILENT(10),
  /** The server is draining and accepts no new connections. */
  DRAINING(11),
  /** The connection was replaced by a newer connection. */
  REPLACED(12);

  private static final CloseReason[] VALUES = values();

  private final int number;

  CloseReason(int number) {
    this.number = number;
  }

  int number() {
    return number;
  }

  public static CloseReason ofNumber(int number) {
    for (CloseReason reason : VALUES) {
      if (reason.number == number) {
        return reason;
      }
    }
    return PROTOCOL_ERROR;
  }
}
