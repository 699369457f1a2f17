package io.actormesh.spring.request;

import io.actormesh.runtime.call.Authorities;
import io.actormesh.runtime.context.RequestOrigin;
import java.security.Principal;
import org.jspecify.annotations.Nullable;

/** The operations of Spring Security, whose classes may be absent. */
interface SecurityIntegration {

  /** The integration for an application without Spring Security. */
  SecurityIntegration NONE = new SecurityIntegration() {};

  /** Returns the authentication of the current thread, or null. */
  default @Nullable Principal current() {
    return null;
  }

  /** Returns the authorities of a user, or null if the principal is not an authenticated user. */
  default @Nullable Authorities authoritiesOf(Principal principal) {
    return Authorities.NONE;
  }

  /** Makes the user of a request the current user, and returns the action that undoes this. */
  default Runnable bind(@Nullable RequestOrigin origin) {
    return () -> {};
  }

  default boolean denies(Throwable error) {
    return false;
  }
}
