package io.actormesh.runtime.health;

/**
 * The result of a health check.
 *
 * @param healthy whether the service is able to serve calls
 * @param message the reason for an unhealthy result, which is shown to operators on every node. The
 *     message is collapsed into a single line and truncated to 200 characters
 */
public record HealthResult(boolean healthy, String message) {

  private static final int MAX_MESSAGE_LENGTH = 200;
  private static final HealthResult HEALTHY = new HealthResult(true, "");

  public HealthResult {
    String line = message.strip().replaceAll("\\s+", " ");
    message =
        line.length() <= MAX_MESSAGE_LENGTH
            ? line
            : line.substring(0, MAX_MESSAGE_LENGTH - 1) + "…";
  }

  /** Returns a healthy result. */
  public static HealthResult ok() {
    return HEALTHY;
  }

  /** Returns an unhealthy result with the given reason. */
  public static HealthResult failed(String reason) {
    return new HealthResult(false, reason);
  }
}
