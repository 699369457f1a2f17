package io.actormesh.runtime.telemetry;

import io.actormesh.runtime.telemetry.NodeWarning.Kind;
import java.time.Duration;
import org.jetbrains.annotations.ApiStatus;

/**
 * The warning about stuck handlers.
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
   * Creates a warning.
   *
   * @param exclusive whether the handlers belong to entities or to a singleton
   * @param details the keys and the stack, which the probes must not show
   */
  public static NodeWarning of(
      StuckHandlerCount count, boolean exclusive, Duration longest, String details) {
    String summary =
        (count.handlers() == 1 ? "A handler" : count.handlers() + " handlers")
            + " of service "
            + count.service()
            + (count.handlers() == 1 ? " has" : " have")
            + " been stuck in "
            + count.operation()
            + (count.handlers() == 1 ? " for " : " for up to ")
            + longest.toSeconds()
            + " s."
            + (exclusive ? EXCLUSIVE : "");
    Kind kind = exclusive ? Kind.STUCK_ENTITY_OR_SINGLETON : Kind.STUCK_ACTOR;
    return NodeWarning.of(kind, count.service(), summary, summary + DETAILS + details);
  }
}
