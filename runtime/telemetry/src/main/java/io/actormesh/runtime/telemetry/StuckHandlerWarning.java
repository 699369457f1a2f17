package io.actormesh.runtime.telemetry;

import java.time.Duration;
import org.jetbrains.annotations.ApiStatus;

/**
 * The format of the warning about stuck handlers, which nodes exchange as text.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class StuckHandlerWarning {
  /** The name of the check that raises the warning. */
  public static final String CHECK = "stuck";

  private static final String EXCLUSIVE = " No other actor may serve the affected calls.";
  private static final String DETAILS = " Details: ";

  private StuckHandlerWarning() {}

  /**
   * Returns the text of a warning.
   *
   * @param exclusive whether the handlers belong to entities or to a singleton
   * @param details the keys and the stack, which the probes must not show
   */
  public static String format(
      StuckHandlerCount count, boolean exclusive, Duration longest, String details) {
    return (count.handlers() == 1 ? "A handler" : count.handlers() + " handlers")
        + " of service "
        + count.service()
        + (count.handlers() == 1 ? " has" : " have")
        + " been stuck in "
        + count.operation()
        + (count.handlers() == 1 ? " for " : " for up to ")
        + longest.toSeconds()
        + " s."
        + (exclusive ? EXCLUSIVE : "")
        + DETAILS
        + details;
  }

  /** Returns whether a warning is about entities or a singleton. */
  public static boolean isExclusive(String warning) {
    return withoutDetails(warning).endsWith(EXCLUSIVE);
  }

  /** Removes the keys and the stack from a warning. */
  public static String withoutDetails(String warning) {
    int start = warning.indexOf(DETAILS);
    return start < 0 ? warning : warning.substring(0, start);
  }
}
