package io.actormesh.runtime.context;

import io.actormesh.membership.logging.NonBlockingLogger;
import io.actormesh.runtime.call.AmbientContext;
import io.actormesh.runtime.call.CallContext;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Detects a reply to one user from code that runs as another user, which shows that a service
 * defers or shares work. There is one detector for each service. Thread-safe.
 */
public final class CrossedUsers {
  private static final NonBlockingLogger LOG = NonBlockingLogger.of(CrossedUsers.class);

  private volatile @Nullable String warning;

  /** Checks a reply that the current thread sends. */
  public void onReply(CallContext answered) {
    WorkScope scope = WorkScope.current();
    // Work that the stack reveals, such as an unstashed message, has had no user.
    if (scope != null && crosses(scope, answered) && AmbientContext.current() != null) {
      report(answered);
    }
  }

  /** Checks a result that the work in a scope has produced for a call. */
  public void onResult(WorkScope scope, CallContext answered) {
    if (crosses(scope, answered)) {
      report(answered);
    }
  }

  private boolean crosses(WorkScope scope, CallContext answered) {
    RequestOrigin working = scope.isExplicit() ? null : scope.origin();
    return working != null
        && !Objects.equals(working.context().identity(), answered.identity())
        && working.context().service().equals(answered.service())
        && warning == null;
  }

  private synchronized void report(CallContext answered) {
    if (warning == null) {
      warning =
          "Service "
              + answered.service()
              + " has answered one user's call to "
              + answered.operation()
              + " while it was working for another user. With context = ambient, the unbound calls of such work have the wrong identity.";
      LOG.warn(
          "{} Bind its calls with onBehalfOf(replyTo), and set actormesh.context = explicit.",
          warning);
    }
  }

  public Optional<String> warning() {
    return Optional.ofNullable(warning);
  }
}
