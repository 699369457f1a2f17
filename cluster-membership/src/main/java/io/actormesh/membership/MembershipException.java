package io.actormesh.membership;

import java.net.http.HttpResponse;
import java.time.Duration;
import org.jetbrains.annotations.ApiStatus;

/**
 * Thrown when a membership operation fails. {@link #fix()} describes how to resolve the problem.
 *
 * @hidden
 */
@ApiStatus.Internal
public class MembershipException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final String problem;
  private final String fix;
  private Duration retryAfter = Duration.ZERO;

  /**
   * Creates an exception from a problem and its fix.
   *
   * @param problem a description of the problem, including the relevant values
   * @param fix the setting to change or the action to take
   */
  public MembershipException(String problem, String fix) {
    super(problem + " Fix: " + fix);
    this.problem = problem;
    this.fix = fix;
  }

  /** Returns the description of the problem. */
  public String problem() {
    return problem;
  }

  /** Returns the suggested fix. */
  public String fix() {
    return fix;
  }

  /**
   * Records the {@code Retry-After} header of an error response if it is a number of seconds, and
   * returns this exception.
   */
  public MembershipException withRetryAfter(HttpResponse<?> response) {
    response
        .headers()
        .firstValue("Retry-After")
        .filter(value -> value.matches("\\d{1,9}"))
        .ifPresent(seconds -> retryAfter = Duration.ofSeconds(Long.parseLong(seconds)));
    return this;
  }

  /** Returns the delay that the server has requested before a retry, or zero. */
  public Duration retryAfter() {
    return retryAfter;
  }
}
