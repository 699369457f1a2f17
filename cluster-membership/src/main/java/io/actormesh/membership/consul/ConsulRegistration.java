package io.actormesh.membership.consul;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.membership.consul.ConsulException.Kind;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.Scheduler;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;

/**
 * Keeps a service registered with the Consul agent. This class updates the health check, registers
 * the service again if the agent loses it, enables maintenance mode while the node drains, and
 * deregisters the service at shutdown. The returned stages never fail, because a Consul outage must
 * not stop the node. A failed request is logged once and retried.
 */
public final class ConsulRegistration {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(ConsulRegistration.class);
  private static final Duration MAX_POLL_INTERVAL = Duration.ofSeconds(1);
  private static final int UPDATES_PER_TTL = 3;

  private final ConsulClient client;
  private final ConsulEntry entry;
  private final Supplier<CompletionStage<CheckState>> state;
  private final Cancellable ticker;
  private final int ticksPerUpdate;
  private final AtomicBoolean refreshing = new AtomicBoolean();
  private final TurnBackoff backoff;

  @GuardedBy("this") private CompletionStage<Void> lastStep = CompletableFuture.completedFuture(null);

  // The following fields are accessed only by queued steps, which run one at a time.
  private boolean registered;
  private boolean inMaintenance;
  private boolean stopped;
  private int ticksSinceUpdate;
  private @Nullable CheckState lastReported;
  private @Nullable String maintenanceReason;
  private Optional<String> token = Optional.empty();

  /** The reason why the last request failed; empty if it succeeded. */
  private volatile String lastError = "";

  private ConsulRegistration(
      ConsulClient client,
      ConsulEntry entry,
      Supplier<CompletionStage<CheckState>> state,
      Duration ttl,
      Scheduler scheduler,
      ExecutionContext executor) {
    this.client = client;
    this.entry = entry;
    this.state = state;
    Duration updateInterval = ttl.dividedBy(UPDATES_PER_TTL);
    Duration interval =
        updateInterval.compareTo(MAX_POLL_INTERVAL) < 0 ? updateInterval : MAX_POLL_INTERVAL;
    this.ticksPerUpdate = Math.toIntExact(updateInterval.dividedBy(interval));
    this.backoff = new TurnBackoff(ticksPerUpdate - 1);
    this.ticker = scheduler.scheduleWithFixedDelay(interval, interval, this::onTick, executor);
  }

  /**
   * Starts keeping the given entry registered.
   *
   * @param state supplies the current check state; it is polled every second and must complete
   *     quickly
   * @param ttl the TTL of the health check
   */
  public static ConsulRegistration start(
      ConsulClient client,
      ConsulEntry entry,
      Supplier<CompletionStage<CheckState>> state,
      Duration ttl,
      Scheduler scheduler,
      ExecutionContext executor) {
    return new ConsulRegistration(client, entry, state, ttl, scheduler, executor);
  }

  /**
   * Reports the current check state to Consul if it has changed or an update is due. The stage
   * completes normally even if the request fails.
   */
  public CompletionStage<Void> refresh() {
    return enqueue(this::reportState);
  }

  /** Returns the reason why the last request to Consul failed, if it did. */
  public Optional<String> problem() {
    return Optional.of(lastError).filter(text -> !text.isEmpty());
  }

  /**
   * Puts the entry into maintenance mode, which takes it out of rotation until it is deregistered.
   */
  public CompletionStage<Void> enableMaintenance(String reason) {
    return enqueue(
        () -> {
          maintenanceReason = reason;
          return registered ? enableMaintenanceIfRequested() : done();
        });
  }

  /** Deregisters the entry and stops updating it. */
  public CompletionStage<Void> deregister() {
    ticker.cancel();
    return enqueue(
        () -> {
          stopped = true;
          // Always deregister, because a registration may have succeeded even though its response
          // was lost.
          return client.deregister(entry).exceptionallyCompose(this::ignoreNotFound);
        });
  }

  private void onTick() {
    if (backoff.tick() && refreshing.compareAndSet(false, true)) {
      var unused = refresh().thenRun(() -> refreshing.set(false));
    }
  }

  private synchronized CompletionStage<Void> enqueue(Supplier<CompletionStage<Void>> step) {
    lastStep = lastStep.thenCompose(before -> step.get()).handle(this::recordOutcome);
    return lastStep;
  }

  private CompletionStage<Void> reportState() {
    if (stopped) {
      return done();
    }
    return state
        .get()
        .thenCompose(current -> registered ? update(current) : register(current))
        .thenCompose(ignored -> enableMaintenanceIfRequested());
  }

  private CompletionStage<Void> enableMaintenanceIfRequested() {
    String reason = maintenanceReason;
    return reason == null || inMaintenance
        ? done()
        : client.enableMaintenance(entry, reason).thenRun(() -> inMaintenance = true);
  }

  private CompletionStage<Void> update(CheckState current) {
    ticksSinceUpdate++;
    if (current.equals(lastReported) && ticksSinceUpdate < ticksPerUpdate) {
      return done();
    }
    // The agent keeps using the token that an entry was registered with, so register again when the
    // token changes.
    if (!client.token().equals(token)) {
      return register(current);
    }
    return client
        .update(entry, current)
        .thenRun(() -> onReported(current))
        .exceptionallyCompose(failure -> registerIfNotFound(failure, current));
  }

  private CompletionStage<Void> registerIfNotFound(Throwable failure, CheckState current) {
    if (kind(failure) != Kind.NOT_FOUND) {
      return CompletableFuture.failedFuture(failure);
    }
    LOG.info("The Consul agent has lost service {}; registering it again", entry.id());
    registered = false;
    return register(current);
  }

  private CompletionStage<Void> register(CheckState current) {
    Optional<String> currentToken = client.token();
    return client
        .register(entry, current)
        .thenRun(
            () -> {
              token = currentToken;
              registered = true;
              // Registering replaces all existing checks, including the maintenance check.
              inMaintenance = false;
            })
        // If this node restarted after a crash, the agent keeps the check's old status and ignores
        // the status in the registration, so update the check explicitly.
        .thenCompose(done -> client.update(entry, current))
        .thenRun(() -> onReported(current));
  }

  private void onReported(CheckState current) {
    lastReported = current;
    ticksSinceUpdate = 0;
  }

  private CompletionStage<Void> ignoreNotFound(Throwable failure) {
    return kind(failure) == Kind.NOT_FOUND ? done() : CompletableFuture.failedFuture(failure);
  }

  private @Nullable Void recordOutcome(@Nullable Void done, @Nullable Throwable failure) {
    backoff.record(failure != null && kind(failure) == Kind.UNAVAILABLE);
    if (failure != null) {
      String problem = String.valueOf(ConsulErrors.of(client.address(), failure).getMessage());
      if (!problem.equals(lastError)) {
        LOG.warn("Failed to update service {} in Consul: {}", entry.id(), problem);
      }
      lastError = problem;
    } else if (!lastError.isEmpty() && !stopped) {
      lastError = "";
      LOG.info("Updates of service {} in Consul are succeeding again", entry.id());
    }
    return null;
  }

  private Kind kind(Throwable failure) {
    return ConsulErrors.of(client.address(), failure).kind();
  }

  private static CompletionStage<Void> done() {
    return CompletableFuture.completedFuture(null);
  }
}
