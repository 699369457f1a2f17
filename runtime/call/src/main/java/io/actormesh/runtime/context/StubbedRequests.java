package io.actormesh.runtime.context;

import io.actormesh.runtime.call.CallContext;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;

/** The contexts of the reply references that the test kit passes to stubs. Thread-safe. */
public final class StubbedRequests {
  private static final Map<Object, CallContext> CONTEXTS =
      Collections.synchronizedMap(new WeakHashMap<>());

  private StubbedRequests() {}

  /** Records the context of a reference for as long as the reference is reachable. */
  public static void add(Object replyTo, CallContext context) {
    CONTEXTS.put(replyTo, context);
  }

  public static Optional<CallContext> contextOf(Object replyTo) {
    // Hashing a temporary reference would register its path, so production skips the lookup.
    return CONTEXTS.isEmpty() ? Optional.empty() : Optional.ofNullable(CONTEXTS.get(replyTo));
  }
}
