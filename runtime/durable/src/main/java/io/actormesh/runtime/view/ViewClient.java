package io.actormesh.runtime.view;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The client of a {@link View}. As a {@link ViewQuery}, it selects all rows in the order of their
 * keys. Immutable and thread-safe; no method blocks.
 *
 * @param <R> the row type
 */
public interface ViewClient<R> extends ViewQuery<R> {

  /** Returns the row of a key, or empty if the key has no row. */
  CompletionStage<Optional<R>> get(String key);

  /**
   * Returns the existing rows of at most {@link #MAX_LIMIT} different keys, in the order of the
   * keys.
   */
  default CompletionStage<Map<String, R>> getAll(Collection<String> keys) {
    throw new UnsupportedOperationException(getClass().getName() + " does not implement getAll");
  }

  /**
   * Returns a client whose reads first wait until the view contains all events that the given key
   * had persisted when the read began. A caller uses it to read its own write. A read fails with
   * {@code MESH-VIEW-BEHIND} if the timeout expires first. The wait also ends when its future is
   * canceled, and when the request to which the client is bound expires or is canceled.
   *
   * @param timeout the maximum time to wait, at most 1 minute
   * @throws IllegalArgumentException if the timeout is negative or too long
   */
  ViewClient<R> awaiting(String key, Duration timeout);

  /** Returns the status of this version of the view, regardless of the version that it replaces. */
  CompletionStage<ViewStatus> status();
}
