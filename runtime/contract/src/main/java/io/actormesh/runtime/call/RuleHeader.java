package io.actormesh.runtime.call;

import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * The value of a request header that is propagated only because a rule refers to it.
 *
 * @param value the header's value or its digest
 * @param digest whether {@code value} is a digest, which only rules can use
 * @hidden
 */
@ApiStatus.Internal
public record RuleHeader(String value, boolean digest) {

  private static final Set<String> CREDENTIALS =
      Set.of(
          "authorization",
          "proxy-authorization",
          "cookie",
          "x-api-key",
          "x-mesh-explain",
          "mesh-fault-authorization");

  /** Returns whether the header with the given lowercase name is known to contain credentials. */
  public static boolean isCredential(String name) {
    return CREDENTIALS.contains(name);
  }
}
