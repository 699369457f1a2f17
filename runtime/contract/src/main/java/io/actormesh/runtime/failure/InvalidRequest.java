package io.actormesh.runtime.failure;

import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Indicates that a request is invalid or not permitted. {@link #code()} and the message give the
 * reason.
 */
public final class InvalidRequest extends MeshFailure {

  private static final long serialVersionUID = 1L;

  private final transient List<FieldError> fieldErrors;

  InvalidRequest(FailureDetail detail) {
    this(detail, List.of());
  }

  /**
   * Creates the failure of a message that violates its constraints.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public InvalidRequest(FailureDetail detail, List<FieldError> fieldErrors) {
    super(detail);
    this.fieldErrors = List.copyOf(fieldErrors);
  }

  /** Returns the violated constraints of the call's own message. */
  public List<FieldError> fieldErrors() {
    return fieldErrors;
  }
}
