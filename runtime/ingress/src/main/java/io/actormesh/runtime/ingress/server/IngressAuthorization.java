package io.actormesh.runtime.ingress.server;

import io.actormesh.runtime.auth.Authenticator;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressWiring;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.jspecify.annotations.Nullable;

/**
 * Holds the optional authenticator of an ingress, and schedules the periodic refresh of the API
 * keys and JWT signing keys.
 */
final class IngressAuthorization {

  private final @Nullable Authenticator authenticator;
  private final ActorSystem<?> system;
  private volatile @Nullable Cancellable refreshTask;
  private @Nullable TokenVerifications verifications;

  private IngressAuthorization(ActorSystem<?> system, @Nullable Authenticator authenticator) {

    this.authenticator = authenticator;
    this.system = system;
  }

  static IngressAuthorization of(
      ActorSystem<?> system, IngressSecurity security, IngressWiring wiring) {
    return new IngressAuthorization(
        system, security.hasAccessControl() ? open(system, security, wiring) : null);
  }

  private static Authenticator open(
      ActorSystem<?> system, IngressSecurity security, IngressWiring wiring) {
    return Authenticator.open(security.auth(), wiring.clock(), wiring.ticker(), blocking(system));
  }

  /** Returns the authorizer, or null if authentication and access control are disabled. */
  synchronized @Nullable RequestAuthorizer authorizer(IngressContext context, long maxInFlight) {
    IngressSecurity security = context.settings().security();
    if (!security.hasAccessControl()) {
      return null;
    }
    if (verifications == null) {
      verifications = new TokenVerifications(maxInFlight);
    }
    // A reload can add the first rule. It cannot add keys, so that authenticator needs no refresh.
    return new RequestAuthorizer(
        authenticator == null ? open(system, security, context.wiring()) : authenticator,
        verifications,
        context);
  }

  /**
   * Fetches the signing keys and schedules their refresh. The returned stage completes after the
   * first attempt, whether or not it succeeded.
   */
  CompletionStage<Boolean> start(ActorSystem<?> system) {
    Authenticator current = authenticator;
    if (current == null) {
      return CompletableFuture.completedFuture(true);
    }
    return current
        .warmUp()
        .thenApply(
            fetched -> {
              Duration period = current.refreshInterval();
              refreshTask =
                  system
                      .scheduler()
                      .scheduleWithFixedDelay(period, period, current::refresh, dispatcher(system));
              return fetched;
            });
  }

  /** Returns a warning for each key source (API key file or JWKS) that failed to reload. */
  List<String> warnings() {
    return authenticator == null ? List.of() : authenticator.warnings();
  }

  void close() {
    Cancellable task = refreshTask;
    if (task != null) {
      task.cancel();
    }
  }

  private static Executor blocking(ActorSystem<?> system) {
    return dispatcher(system);
  }

  private static scala.concurrent.ExecutionContextExecutor dispatcher(ActorSystem<?> system) {
    return system.dispatchers().lookup(DispatcherSelector.blocking());
  }
}
