package io.actormesh.runtime.link;

/**
 * The failure of a stream between two nodes. Subscribers of a received stream get this exception,
 * and a publisher may fail with it to choose the fault reported to the reader. Any other exception
 * from a publisher is reported as {@link StreamFault#FAILED}. This exception has no stack trace.
 */
public final class StreamFailure extends RuntimeException {

  private final StreamFault fault;

  /** Creates a failure with a human-readable message. */
  public StreamFailure(StreamFault fault, String detail) {
    super(detail, null, false, false);
    this.fault = fault;
  }

  /** Converts a producer's exception to the failure that is reported to the reader. */
  public static StreamFailure of(Throwable thrown) {
    if (thrown instanceof StreamFailure failure) {
      return failure;
    }
    return new StreamFailure(StreamFault.FAILED, "The stream's producer failed: " + thrown);
  }

  public StreamFault fault() {
    return fault;
  }

  /**
   * Returns a human-readable description, or an empty string if there are no details beyond the
   * fault.
   */
  public String detail() {
    return String.valueOf(getMessage());
  }
}
