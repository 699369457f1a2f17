package io.actormesh.runtime.auth;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The result of authenticating a request. */
public sealed interface AuthenticationResult {

  /**
   * The caller has been identified, possibly as anonymous.
   *
   * @param expiresAtMillis the time since the epoch from which the credentials are rejected
   */
  record Identified(AuthenticatedCaller caller, long expiresAtMillis)
      implements AuthenticationResult {
    /** Creates the result for credentials without a known expiration time. */
    public Identified(AuthenticatedCaller caller) {
      this(caller, Long.MAX_VALUE);
    }
  }

  /** The credentials were rejected. */
  record Rejected(CredentialRejection reason) implements AuthenticationResult {}

  /** The credentials are being checked. The stage's result is never pending. */
  record Pending(CompletionStage<AuthenticationResult> result) implements AuthenticationResult {}

  /** Returns a stage with the final result. */
  static CompletionStage<AuthenticationResult> resolve(AuthenticationResult result) {
    return result instanceof Pending pending
        ? pending.result()
        : CompletableFuture.completedFuture(result);
  }

  /** The result for a request without credentials. */
  AuthenticationResult ANONYMOUS = new Identified(AuthenticatedCaller.ANONYMOUS);

  /** Returns a result that rejects the credentials for the given reason. */
  static AuthenticationResult rejected(CredentialRejection reason) {
    return new Rejected(reason);
  }
}
