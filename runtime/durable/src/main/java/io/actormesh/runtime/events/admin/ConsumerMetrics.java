package io.actormesh.runtime.events.admin;

import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.Consumers;
import io.actormesh.runtime.telemetry.ConsumerBacklogSnapshot;
import io.actormesh.runtime.telemetry.ConsumerDeliverySnapshot;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of event consumers. A scrape never waits for the database: the {@linkplain Reporters
 * reporter} of a service polls the backlogs in the background. Thread-safe.
 */
public final class ConsumerMetrics {

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private final Consumers consumers;
  private final BooleanSupplier anyKnown;
  private final Supplier<RegistrySnapshot> registry;
  private final InstantSource clock;
  private final Timers timers;
  private volatile List<ConsumerBacklogSnapshot> backlogs = List.of();

  /**
   * Creates the metrics without polling.
   *
   * @param anyKnown returns false while there are no consumers, in which case no query runs
   */
  public ConsumerMetrics(
      Consumers consumers,
      BooleanSupplier anyKnown,
      Supplier<RegistrySnapshot> registry,
      InstantSource clock,
      Timers timers) {
    this.consumers = consumers;
    this.anyKnown = anyKnown;
    this.registry = registry;
    this.clock = clock;
    this.timers = timers;
  }

  /** Schedules the next poll. Polling continues until the node's timer stops. */
  public void schedule() {
    timers.schedule(INTERVAL, this::poll);
  }

  /** Returns the backlogs that this node reports for the whole mesh. */
  public List<ConsumerBacklogSnapshot> backlogs() {
    return backlogs;
  }

  /** Returns the deliveries of the consumers that run on this node. */
  public List<ConsumerDeliverySnapshot> deliveries() {
    return consumers.stats().stream()
        .map(
            stats ->
                new ConsumerDeliverySnapshot(
                    stats.name(),
                    stats.service(),
                    stats.delivered(),
                    stats.failures(),
                    stats.inFlight(),
                    stats.bufferedBytes(),
                    stats.delays()))
        .toList();
  }

  private void poll() {
    RegistrySnapshot snapshot = registry.get();
    Map<String, NodeEntry> reporters = Reporters.byService(snapshot);
    if (!anyKnown.getAsBoolean()
        || reporters.values().stream().noneMatch(node -> node.id().equals(snapshot.self()))) {
      backlogs = List.of();
      schedule();
      return;
    }
    var unused =
        consumers
            .status()
            // The health check of the database reports its failures.
            .exceptionally(failure -> List.of())
            .thenAccept(
                statuses ->
                    backlogs =
                        statuses.stream()
                            .filter(status -> reports(snapshot, reporters.get(status.service())))
                            .map(status -> backlog(status, clock.instant()))
                            .toList())
            .whenComplete((done, failure) -> schedule());
  }

  /** If no node hosts a consumer's source, every reporter that has its database exports it. */
  private static boolean reports(RegistrySnapshot snapshot, @Nullable NodeEntry reporter) {
    return reporter == null || reporter.id().equals(snapshot.self());
  }

  private static ConsumerBacklogSnapshot backlog(ConsumerStatus status, Instant now) {
    return new ConsumerBacklogSnapshot(
        status.name(),
        status.service(),
        status.pendingEvents(),
        status.oldestPendingAge(now),
        status.parkedKeys(),
        status.runningOn().size());
  }
}
