package io.actormesh.runtime.link.frame;

/** Thrown when a peer violates the link protocol. */
public final class LinkProtocolException extends RuntimeException {

  private final CloseReason reason;

  public LinkProtocolException(CloseReason reason, String detail) {
    // The stack trace is omitted so that a hostile peer cannot trigger expensive errors.
    super(detail, null, false, false);
    this.reason = reason;
  }

  public CloseReason reason() {
    return reason;
  }

  public String detail() {
    return String.valueOf(getMessage());
  }
}
