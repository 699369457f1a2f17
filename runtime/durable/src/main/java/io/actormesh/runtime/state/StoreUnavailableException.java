package io.actormesh.runtime.state;

/** A failure to access the state database. The operation may succeed if it is repeated. */
public final class StoreUnavailableException extends IllegalStateException {

  private static final long serialVersionUID = 1L;

  /** Creates the exception. */
  public StoreUnavailableException(String message, Throwable cause) {
    super(message, cause);
  }
}
