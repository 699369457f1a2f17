package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.policy.ServicePolicy.Restart;
import io.actormesh.runtime.time.ExponentialBackoff;
import java.time.Duration;

/**
 * The exponential backoff before a failed instance is restarted. The delay doubles with each
 * consecutive failure, and is reset once an instance has run for at least the maximum backoff.
 *
 * @param failures the number of consecutive failures
 */
public record RestartBackoff(int failures) {

  public static final RestartBackoff NONE = new RestartBackoff(0);

  /** Returns the backoff after another failure of an instance that ran for {@code uptimeNanos}. */
  public RestartBackoff afterFailure(long uptimeNanos, Restart policy) {
    boolean stable = uptimeNanos >= policy.maxBackoff().toNanos();
    return new RestartBackoff(stable ? 1 : failures + 1);
  }

  /** Returns the delay before the next restart. */
  public Duration delay(Restart policy) {
    return new ExponentialBackoff(policy.minBackoff(), policy.maxBackoff()).after(failures - 1);
  }
}
