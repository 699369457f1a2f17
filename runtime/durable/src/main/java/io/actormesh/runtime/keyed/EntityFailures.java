package io.actormesh.runtime.keyed;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.host.actor.RestartBackoff;
import io.actormesh.runtime.host.instance.Instance;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.host.refusal.StoreFailures;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.LogThrottle;
import java.time.Duration;

/**
 * Sets the restart backoff of a failed entity, and logs the failure. Only the parent uses an
 * instance.
 */
final class EntityFailures {
  private static final NonBlockingLogger LOG = NonBlockingLogger.of(KeyedActors.class);

  private final Instance<?> instance;

  /** Limits the log during a database outage, in which the actor of every key fails. */
  private final LogThrottle failureLog;

  EntityFailures(Instance<?> instance) {
    this.instance = instance;
    this.failureLog = new LogThrottle(Duration.ofSeconds(1), instance.nowNanos());
  }

  /** Records the failure of an actor, and returns the refusal for its calls. */
  Refusal onFailed(KeyActor<?> actor, Throwable cause, boolean startFailed, long now) {
    String name = requireNonNull(actor.interceptor).describe();
    backOff(actor, cause, now);
    actor.rejection =
        startFailed || StoreFailures.isStoreFailure(cause)
            ? RefusalMessages.startFailed(name, cause)
            : null;
    return startFailed
        ? RefusalMessages.startFailed(name, cause)
        : RefusalMessages.actorFailed(name, cause);
  }

  private void backOff(KeyActor<?> actor, Throwable cause, long now) {
    // Store failures do not increase the backoff, so that all keys recover promptly after an outage
    // of any length.
    actor.backoff =
        StoreFailures.isStoreFailure(cause)
            ? RestartBackoff.NONE
            : actor.backoff.afterFailure(now - actor.spawnedNanos, instance.restartPolicy());
    Duration delay = actor.backoff.delay(instance.restartPolicy());
    actor.notBeforeNanos = now + delay.toNanos();
    if (requireNonNull(actor.interceptor).startFailure() != null) {
      return;
    }
    long omitted = failureLog.tryAcquire(now);
    if (omitted >= 0) {
      LOG.warn(
          "The actor of service {} for key {} failed and can be restarted in {} ms{}: {}",
          instance.service(),
          actor.key,
          delay.toMillis(),
          omitted == 0 ? "" : " (" + omitted + " more failures since the last message)",
          StoreFailures.describeFully(cause));
    }
  }
}
