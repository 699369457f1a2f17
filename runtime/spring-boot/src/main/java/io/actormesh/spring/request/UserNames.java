package io.actormesh.spring.request;

import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.call.Identity;
import io.actormesh.runtime.util.Sha256;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts the names of principals to identities. */
final class UserNames {

  private static final Logger LOG = LoggerFactory.getLogger(UserNames.class);
  private static final String HASHED = "sha256:";
  private static final AtomicBoolean REPORTED = new AtomicBoolean();

  private UserNames() {}

  /**
   * Returns the name if it is a valid identity, or else its hash. Shortening or trimming the name
   * could give one user the identity of another.
   */
  static String toIdentity(@Nullable String principal) {
    String name = requireNonNullElse(principal, "");
    if (Identity.isValid(name) && !name.startsWith(HASHED)) {
      return name;
    }
    if (REPORTED.compareAndSet(false, true)) {
      LOG.warn(
          "The name of a principal is not a valid identity (expected: 1 to {} characters, without"
              + " control characters or surrounding whitespace). Calls identify such users as"
              + " {}<hash of the name>. This warning is logged once.",
          Identity.MAX_LENGTH,
          HASHED);
    }
    return HASHED + Sha256.hex(name);
  }
}
