package io.actormesh.runtime.view;

import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** The wait of one read for the events of one key. Only one thread uses it at a time. */
final class AwaitedKey {

  /** The arguments of {@link ViewClient#awaiting}. */
  record Request(String key, Duration timeout) {

    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(1);

    Request {
      if (timeout.isNegative() || timeout.compareTo(MAX_TIMEOUT) > 0) {
        throw new IllegalArgumentException("timeout: " + timeout + " (expected: 0 to 1 minute)");
      }
    }
  }

  /** The maximum time for which the first check waits for this node's own delivery of the key. */
  private static final Duration LOCAL_WAIT = Duration.ofMillis(50);

  private final Request request;

  /**
   * The key's last sequence number at the first check, or -1 before that. A fixed target keeps
   * later writes from prolonging the wait.
   */
  private long target = -1;

  AwaitedKey(Request request) {
    this.request = request;
  }

  /**
   * Returns whether the view has applied the awaited events. Blocks.
   *
   * @throws io.actormesh.runtime.failure.MeshFailure if it has not, and the timeout has expired
   */
  boolean isApplied(ViewState state, Duration elapsed) {
    String key = request.key();
    if (!ColumnValues.isStorable(key)) {
      return true;
    }
    if (state.isApplying(key)
        && elapsed.compareTo(LOCAL_WAIT) < 0
        && elapsed.multipliedBy(4).compareTo(request.timeout()) < 0) {
      return false;
    }
    RegisteredConsumer consumer = state.activeConsumer();
    PendingKey pending = state.consumers().firstPending(consumer, List.of(key)).get(key);
    if (pending == null) {
      return true;
    }
    if (target < 0) {
      target = state.store().lastSequenceNumber(consumer.source().persistenceId(key));
    }
    if (pending.first() > target) {
      return true;
    }
    if (elapsed.compareTo(request.timeout()) < 0) {
      return false;
    }
    throw ViewFailures.behind(
        String.format(
            Locale.ROOT,
            "The %s has not applied the events %s to %s of the key '%s' within %s ms%s",
            state.table(),
            pending.first(),
            target,
            key,
            request.timeout().toMillis(),
            pending.failure().isPresent() ? ", because the first of them fails" : ""));
  }
}
