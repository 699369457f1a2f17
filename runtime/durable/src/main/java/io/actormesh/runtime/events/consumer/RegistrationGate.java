package io.actormesh.runtime.events.consumer;

import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the entities of one service from running calls while a {@code fromNow} consumer cannot
 * register, because it would never receive their events. Thread-safe.
 */
final class RegistrationGate {
  private final Map<String, Refusal> unregistered = new ConcurrentHashMap<>();

  /** Closes the gate until {@link #open} is called for the same consumer. */
  void close(String consumer, String problem) {
    String detail = "the service waits for a consumer that would miss its events. " + problem;
    unregistered.put(consumer, Refusal.of(RefusalReason.STATE_UNAVAILABLE, detail));
  }

  void open(String consumer) {
    unregistered.remove(consumer);
  }

  /** Returns the rejection for a new call, or null if the gate is open. */
  @Nullable Refusal check() {
    return unregistered.isEmpty() ? null : unregistered.values().stream().findAny().orElse(null);
  }
}
