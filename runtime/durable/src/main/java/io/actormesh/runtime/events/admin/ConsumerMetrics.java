package io.actormesh.runtime.events.admin;

import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.Consumers;
import io.actormesh.runtime.state.LaneStore;
import io.actormesh.runtime.state.WorkflowIndex;
import io.actormesh.runtime.telemetry.Metered;
import io.actormesh.runtime.telemetry.MetricWriter;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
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
  private final Supplier<CompletionStage<List<ConsumerStatus>>> recentStatus;
  private final BooleanSupplier anyKnown;
  private final Supplier<RegistrySnapshot> registry;
  private final InstantSource clock;
  private final Timers timers;
  private volatile List<Metered> backlogs = List.of();

  /**
   * Creates the metrics without polling.
   *
   * @param anyKnown returns false while there are no consumers, in which case no query runs
   */
  public ConsumerMetrics(
      Consumers consumers,
      Supplier<CompletionStage<List<ConsumerStatus>>> recentStatus,
      BooleanSupplier anyKnown,
      Supplier<RegistrySnapshot> registry,
      InstantSource clock,
      Timers timers) {
    this.consumers = consumers;
    this.recentStatus = recentStatus;
    this.anyKnown = anyKnown;
    this.registry = registry;
    this.clock = clock;
    this.timers = timers;
  }

  /** Schedules the next poll. Polling continues until the node's timer stops. */
  public void schedule() {
    timers.schedule(INTERVAL, this::poll);
  }

  /** Writes the deliveries on this node, and the backlogs that it reports for the whole mesh. */
  public void writeMetrics(MetricWriter node) {
    backlogs.forEach(backlog -> backlog.writeMetrics(node));
    for (var stats : consumers.stats()) {
      MetricWriter out = node.with("consumer", stats.name()).with("service", stats.service());
      out.counters(
          "mesh_consumer_deliveries",
          "Number of event deliveries. `outcome` is `success` or `failure`, which counts"
              + " each failed attempt, including timeouts and unreadable events.",
          "outcome",
          Map.of("success", stats.delivered(), "failure", stats.failures()));
      out.histogram(
          "mesh_consumer_delay_seconds",
          "Time from the write of an event until the consumer has handled it, including"
              + " retries. The resolution is 1 ms.",
          stats.delays().distribution(),
          stats.delays().sumSeconds());
      out.gauge(
          "mesh_consumer_in_flight",
          "Number of keys whose events are being read or handled.",
          stats.inFlight());
      out.gauge(
          "mesh_consumer_buffered_bytes",
          "Estimated size of the pending events in memory.",
          stats.bufferedBytes());
    }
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
        recentStatus
            .get()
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

  private static Metered backlog(ConsumerStatus status, Instant now) {
    return node -> {
      MetricWriter out = node.with("consumer", status.name()).with("service", status.service());
      out.gauge(
          "mesh_consumer_pending_events",
          "Number of pending events in the whole mesh. Counting stops at two million rows.",
          status.pendingEvents());
      out.gauge(
          "mesh_consumer_oldest_pending_seconds",
          "Age of the oldest pending event in the whole mesh, or 0. An event in a lane"
              + " counts only after repeated failures.",
          status.oldestPendingAge(now).toMillis() / 1e3);
      out.gauge(
          "mesh_consumer_failing_keys",
          "Number of keys in the whole mesh whose first pending event has failed.",
          status.parkedKeys());
      out.gauge(
          "mesh_consumer_nodes",
          "Number of nodes in the whole mesh that run the consumer.",
          status.runningOn().size());
      WorkflowIndex.Counts instances = status.instances();
      if (instances != null) {
        MetricWriter workflow = node.with("workflow", status.service());
        workflow.gauge(
            "mesh_workflow_running_instances",
            "Number of unfinished instances in the whole mesh, except the failed ones. It is"
                + " a lower bound beyond five million instances, including the retained ones.",
            instances.running());
        workflow.gauge(
            "mesh_workflow_stuck_instances",
            "Number of instances in the whole mesh whose step is missing or is still failing after 1 minute.",
            instances.stuck());
        workflow.gauge(
            "mesh_workflow_failed_instances",
            "Number of instances in the whole mesh whose last retry has failed.",
            instances.failed());
      }
      LaneStore.Totals lanes = status.lanes();
      if (lanes != null) {
        out.gauge(
            "mesh_lanes_waiting_jobs",
            "Number of jobs that wait for their turn in any lane. An instance that waits for"
                + " a scheduled retry is not in its lane.",
            lanes.waiting());
        out.gauge(
            "mesh_lanes_running_jobs",
            "Number of attempts in flight in all lanes.",
            lanes.running());
        out.gauge(
            "mesh_lanes_active",
            "Number of lanes that have a waiting or running job.",
            lanes.activeLanes());
        out.gauge("mesh_lanes_paused", "Number of paused lanes.", lanes.pausedLanes());
      }
    };
  }
}
