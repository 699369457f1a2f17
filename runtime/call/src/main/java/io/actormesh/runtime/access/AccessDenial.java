package io.actormesh.runtime.access;

import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The decision to deny one caller, made by an access rule or by {@code access.default}. In dry-run
 * mode, the denial is only counted and logged. Thread-safe.
 */
final class AccessDenial {

  private static final Logger LOG = LoggerFactory.getLogger(AccessDenial.class);

  private final Refusal refusal;
  private final String explanation;
  private final boolean dryRun;
  private final Runnable counter;
  private final AtomicBoolean logged = new AtomicBoolean();

  /**
   * Creates a denial.
   *
   * @param message the text that the caller receives
   * @param explanation the text that is logged
   */
  AccessDenial(String message, String explanation, boolean dryRun, Runnable counter) {
    this.refusal = Refusal.of(RefusalReason.FORBIDDEN, message);
    this.explanation = explanation;
    this.dryRun = dryRun;
    this.counter = counter;
  }

  /** Counts a denied call and returns its rejection, or {@code null} in dry-run mode. */
  @Nullable Refusal recordDenial() {
    counter.run();
    // A denial is logged once per caller and policy version, not once per call.
    if (!logged.getPlain() && logged.compareAndSet(false, true)) {
      LOG.warn(
          "{}{}",
          dryRun ? "Dry run (access.dry-run), the call would be denied: " : "",
          explanation);
    }
    return dryRun ? null : refusal;
  }
}
