package io.actormesh.runtime.host;

import org.jetbrains.annotations.ApiStatus;

/** Thrown when a service cannot be hosted on this node. */
public final class HostException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  HostException(String message, Throwable cause) {
    super(message, cause);
  }

  /**
   * Creates an exception with the reason why the service cannot be hosted.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public HostException(String message) {
    super(message);
  }
}
