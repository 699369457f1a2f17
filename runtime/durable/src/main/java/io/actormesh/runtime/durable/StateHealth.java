package io.actormesh.runtime.durable;

import io.actormesh.runtime.reminder.ReminderSender;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.runtime.telemetry.MetricWriter;
import io.actormesh.runtime.telemetry.PersistenceStats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the database periodically and reports problems with persistent actors and reminders
 * through the readiness probe, warnings and metrics. This class is thread-safe.
 *
 * <p>A node is not ready until the first check succeeds, which halts the rollout of a release with
 * incorrect database settings. A later outage causes only a warning. It affects all nodes equally,
 * and failing their readiness probes would also take down the services that do not use the
 * database.
 */
public final class StateHealth {

  private static final Logger LOG = LoggerFactory.getLogger(StateHealth.class);

  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final int CHECKS_PER_REMINDER_CHECK = 5;

  private final Supplier<List<PersistenceStats.Snapshot>> services;
  private final NodeReminders reminders;
  private final DurableNode node;
  private final Supplier<Optional<String>> unverified;
  private final ClockWarning clockWarning;
  private final List<String> startWarnings = new CopyOnWriteArrayList<>();
  private volatile @Nullable StateDatabase database;
  private volatile @Nullable String problem;
  private volatile boolean hasSucceeded;
  private volatile Map<String, Long> overdue = Map.of();
  private volatile List<String> databaseWarnings = List.of();
  private int checkCount;

  StateHealth(
      Supplier<List<PersistenceStats.Snapshot>> services,
      NodeReminders reminders,
      DurableNode node,
      Supplier<Optional<String>> unverified) {
    this.unverified = unverified;
    this.services = services;
    this.reminders = reminders;
    this.node = node;
    this.clockWarning = new ClockWarning(node.timers(), LOG::warn);
  }

  /**
   * Starts checking a database. The stage completes after the first check, even if that check
   * fails.
   */
  CompletionStage<Done> start(Supplier<StateDatabase> databaseFactory) {
    return CompletableFuture.supplyAsync(
        () -> {
          StateDatabase opened = databaseFactory.get();
          database = opened;
          check(opened);
          return Done.getInstance();
        },
        node.blocking());
  }

  /** Returns the database, or an empty value until {@link #start} has opened it. */
  public Optional<StateDatabase> database() {
    return Optional.ofNullable(database);
  }

  private void check(StateDatabase target) {
    if (node.leaving().getAsBoolean()) {
      return;
    }
    try {
      // The first checks are all complete, because the features start after the database is open.
      boolean inspects =
          checkCount < CHECKS_PER_REMINDER_CHECK || checkCount % CHECKS_PER_REMINDER_CHECK == 0;
      target.check(reminders.clock(), inspects);
      clockWarning.update(reminders.clock().nodeOffset());
      reminders.onDatabaseChecked();
      if (inspects) {
        // These come first, while the check's connection needs no validation.
        List<String> warnings = target.warnings();
        overdue = reminders.countOverdue();
        updateDatabaseWarnings(
            Stream.concat(reminders.sharedDatabaseWarnings().stream(), warnings.stream()).toList());
      }
      checkCount++;
      if (problem != null) {
        LOG.info("The database is available again.");
      }
      problem = null;
      hasSucceeded = true;
    } catch (RuntimeException e) {
      if (problem == null && !node.leaving().getAsBoolean()) {
        LOG.warn("{}. Calls that use the database will fail until it recovers.", e.getMessage());
      }
      problem = e.getMessage();
    }
    node.timers().schedule(INTERVAL, () -> node.blocking().execute(() -> check(target)));
  }

  private void updateDatabaseWarnings(List<String> latest) {
    if (!latest.equals(databaseWarnings)) {
      latest.forEach(LOG::warn);
    }
    databaseWarnings = latest;
  }

  /**
   * Returns the reason why the node is not ready, if its database is unverified or has passed no
   * check yet.
   */
  public Optional<String> notReadyReason() {
    return unverified
        .get()
        .or(() -> hasSucceeded ? Optional.empty() : Optional.ofNullable(problem));
  }

  /** Returns the reason why the last check of the database has failed, if it has. */
  public Optional<String> outage() {
    // The verification reports its own, more specific warning.
    return Optional.ofNullable(problem).filter(any -> unverified.get().isEmpty());
  }

  /** Logs a problem that a starting service has found, and reports it until the node stops. */
  void addStartWarning(String warning) {
    LOG.warn("{}", warning);
    startWarnings.add(warning);
  }

  public List<String> warnings() {
    List<String> warnings = new ArrayList<>(databaseWarnings);
    warnings.addAll(startWarnings);
    outage().ifPresent(warnings::add);
    clockWarning.current().ifPresent(warnings::add);
    for (PersistenceStats.Snapshot stats : services.get()) {
      String suffix = " of " + stats.service() + " in the last minute";
      if (stats.writes().recentlyFailed()) {
        warnings.add("Writes failed for actors" + suffix + ".");
      }
      if (stats.recoveries().recentlyFailed()) {
        warnings.add(
            "Recovery failed for actors" + suffix + ". See the log for the affected keys.");
      }
      if (stats.recentlySlow()) {
        warnings.add(
            "Writes took over "
                + PersistenceStats.SLOW_WRITE_THRESHOLD.toSeconds()
                + " s for actors"
                + suffix
                + ".");
      }
    }
    overdue.forEach(
        (service, count) -> {
          if (count > 0) {
            warnings.add(
                String.format(
                    Locale.ROOT,
                    "%d %s of %s %s been due for over %d s. For details, run 'meshctl"
                        + " entities reminders %s'.",
                    count,
                    count == 1 ? "reminder" : "reminders",
                    service,
                    count == 1 ? "has" : "have",
                    ReminderSender.OVERDUE_AFTER.toSeconds(),
                    service));
          }
        });
    return warnings;
  }

  /** Writes the metrics of persistent actors, reminders and the database. */
  public void writeMetrics(MetricWriter out) {
    services.get().forEach(service -> service.writeMetrics(out));
    out.gauges(
        "mesh_reminders_overdue",
        "Number of reminders that are more than one minute overdue, up to 100,000. Only"
            + " the node that sends them reports it.",
        "service",
        overdue);
    database().ifPresent(opened -> writeMetrics(opened.pool(), out));
  }

  private void writeMetrics(StateDatabase.PoolStats pool, MetricWriter out) {
    out.gauge(
        "mesh_state_database_up",
        "Whether the last health check of the database succeeded.",
        problem == null);
    out.gauges(
        "mesh_state_connections",
        "Number of `active` and `idle` connections in the pool of persistent actors, and"
            + " of threads `waiting` for one.",
        "state",
        Map.of("active", pool.active(), "idle", pool.idle(), "waiting", pool.waiting()));
  }
}
