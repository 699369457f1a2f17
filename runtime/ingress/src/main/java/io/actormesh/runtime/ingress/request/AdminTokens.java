package io.actormesh.runtime.ingress.request;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The check of the admin tokens that clients send to the ingress. Must not block. */
@FunctionalInterface
public interface AdminTokens {

  /** The check of a node that has no admin tokens. */
  AdminTokens NONE = (authorization, write) -> CompletableFuture.completedFuture(false);

  /**
   * Returns whether a header contains a valid token.
   *
   * @param authorization the header's value, which has the form {@code Bearer <token>}
   * @param write whether the token must be allowed to make changes
   */
  CompletionStage<Boolean> permit(String authorization, boolean write);
}
