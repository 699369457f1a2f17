package io.actormesh.runtime.ingress.stream;

/**
 * The failure that a service receives when a client's request stream is invalid or ends
 * prematurely.
 */
public final class ClientStreamException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public ClientStreamException(String message) {
    super(message, null, false, false);
  }
}
