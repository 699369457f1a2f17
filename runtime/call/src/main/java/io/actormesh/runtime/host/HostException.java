package io.actormesh.runtime.host;

import org.jspecify.annotations.Nullable;

/** Thrown when a service cannot be hosted on this node. */
public final class HostException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  HostException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
