package io.actormesh.runtime.codec;

/** Thrown when a value cannot be encoded or decoded. The message names the affected field. */
public final class CodecException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** The kind of codec failure. */
  public enum Problem {
    NOT_SERIALIZABLE,
    NOT_READABLE,
    TOO_LARGE
  }

  private final Problem problem;

  /** Creates an exception with a human-readable message and no stack trace. */
  public CodecException(Problem problem, String message) {
    super(message, null, false, false);
    this.problem = problem;
  }

  public Problem problem() {
    return problem;
  }
}
