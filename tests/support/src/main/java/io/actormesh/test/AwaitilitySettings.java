package io.actormesh.test;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit extension that configures Awaitility to poll immediately and then back off exponentially
 * from 1 ms to 100 ms. The default initial delay of 100 ms would slow down hundreds of tests whose
 * conditions are met almost immediately.
 */
public final class AwaitilitySettings implements BeforeAllCallback {

  private static final Duration MAX_POLL_INTERVAL = Duration.ofMillis(100);

  @Override
  public void beforeAll(ExtensionContext context) {
    // Awaitility has no initial delay if the interval varies. The default delay stays unset, so
    // that a
    // test that sets a fixed interval also waits that long before its first poll.
    Awaitility.setDefaultPollInterval(
        (count, previous) -> {
          Duration next = previous.isZero() ? Duration.ofMillis(1) : previous.multipliedBy(2);
          return next.compareTo(MAX_POLL_INTERVAL) < 0 ? next : MAX_POLL_INTERVAL;
        });
  }
}
