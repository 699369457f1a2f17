package io.actormesh.runtime.host.refusal;

/** The failure of a recovery because of a throwable that Pekko Persistence does not handle. */
public final class RecoveryFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public RecoveryFailedException(Throwable cause) {
    super(RefusalMessages.describe(cause), cause, false, false);
  }
}
