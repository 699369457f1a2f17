package io.actormesh.runtime.failure;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Indicates that the service processed the call and replied with an application error ({@code
 * StatusReply.error}).
 */
public final class Rejected extends MeshFailure {

  private static final long serialVersionUID = 1L;

  private final @Nullable Throwable error;

  Rejected(FailureDetail detail) {
    this(detail, null);
  }

  private Rejected(FailureDetail detail, @Nullable Throwable error) {
    super(detail);
    this.error = error;
  }

  /** Returns the service's exception if the contract declares its type, or else null. */
  @Override
  public synchronized @Nullable Throwable getCause() {
    return error;
  }

  /**
   * Returns a copy with another message and cause.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public Rejected withError(String message, @Nullable Throwable cause) {
    return new Rejected(
        new FailureDetail(code(), service(), operation(), message, attempts(), started(), null),
        cause);
  }
}
