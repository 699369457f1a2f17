package io.actormesh.runtime.grpc;

/** Thrown if the prefix or the compression of a gRPC message is invalid, or it is too large. */
public final class GrpcFramingException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final boolean tooLarge;

  public GrpcFramingException(String message, boolean tooLarge) {
    super(message, null, false, false);
    this.tooLarge = tooLarge;
  }

  /** Returns whether the message exceeds the size limit, as opposed to being malformed. */
  public boolean isTooLarge() {
    return tooLarge;
  }
}
