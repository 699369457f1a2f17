package io.actormesh.runtime.ingress.http;

/** An exception that ends the outgoing stream of a WebSocket with a specific close code. */
public final class WebSocketCloseException extends RuntimeException {

  private static final long serialVersionUID = 1;

  /**
   * The close code for a type of message that the operation does not accept (RFC 6455, section
   * 7.4.1).
   */
  public static final int UNSUPPORTED_DATA = 1003;

  /**
   * The close code for a message that is not valid UTF-8 or is not the JSON that the operation
   * expects.
   */
  public static final int INVALID_PAYLOAD = 1007;

  /** The close code for a client that is no longer authorized. */
  public static final int POLICY_VIOLATION = 1008;

  public static final int MESSAGE_TOO_BIG = 1009;
  public static final int INTERNAL_ERROR = 1011;

  private final int code;

  public WebSocketCloseException(int code) {
    super("Closing the WebSocket with code " + code, null, false, false);
    this.code = code;
  }

  int code() {
    return code;
  }
}
