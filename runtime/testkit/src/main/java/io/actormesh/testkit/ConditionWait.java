package io.actormesh.testkit;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Waits for a condition or a future, and throws an {@link AssertionError} after a timeout. */
final class ConditionWait {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private final Duration timeout;
  private final Duration pollInterval;

  ConditionWait(Duration timeout) {
    this(timeout, POLL_INTERVAL);
  }

  ConditionWait(Duration timeout, Duration pollInterval) {
    this.timeout = timeout;
    this.pollInterval = pollInterval;
  }

  /**
   * Polls a condition until it holds.
   *
   * @param description a noun phrase that names the awaited condition in the failure message
   * @param check returns a description of the current mismatch, or an empty value if the condition
   *     holds
   * @throws AssertionError with the last mismatch if the timeout expires
   */
  void await(String description, Supplier<Optional<String>> check) {
    long deadline = System.nanoTime() + timeout.toNanos();
    Optional<String> mismatch = check.get();
    while (mismatch.isPresent()) {
      if (System.nanoTime() >= deadline) {
        throw new AssertionError(
            "Timed out after "
                + timeout.toMillis()
                + " ms waiting for "
                + description
                + ": "
                + mismatch.get());
      }
      sleep();
      mismatch = check.get();
    }
  }

  /**
   * Waits for a future to complete.
   *
   * @throws RuntimeException the cause of the future's failure, if it is a {@code RuntimeException}
   */
  void await(String description, CompletableFuture<?> stage) {
    try {
      stage.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw new AssertionError("Failed while waiting for " + description, failed.getCause());
    } catch (TimeoutException timedOut) {
      throw new AssertionError(
          "Timed out after " + timeout.toMillis() + " ms waiting for " + description, timedOut);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  private void sleep() {
    try {
      Thread.sleep(pollInterval.toMillis());
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  private static AssertionError interrupted(InterruptedException e) {
    Thread.currentThread().interrupt();
    return new AssertionError("Interrupted while waiting", e);
  }
}
