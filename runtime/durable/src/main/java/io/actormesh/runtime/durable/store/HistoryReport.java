package io.actormesh.runtime.durable.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.state.DatabaseHistory;
import io.actormesh.runtime.telemetry.MetricWriter;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The log lines, warnings and metric about changes of the database's history. Thread-safe. */
public final class HistoryReport {

  private static final Logger LOG = LoggerFactory.getLogger(HistoryChanges.class);

  private static final Duration WARNING_PERIOD = Duration.ofMinutes(10);

  private final String location;
  private final Timers timers;

  @GuardedBy("this") private final Map<String, Long> counts = new TreeMap<>(Map.of("promotion", 0L, "restore", 0L));

  @GuardedBy("this") private String change = "";

  @GuardedBy("this") private long changedAt;

  @GuardedBy("this") private String wait = "";

  HistoryReport(String location, Timers timers) {
    this.location = location;
    this.timers = timers;
  }

  synchronized void onWaiting(DatabaseHistory history, List<String> obstacles) {
    String message =
        "This node does not use its state database "
            + location
            + " on the server "
            + history.server()
            + ", whose history has changed, because "
            + String.join(", and ", obstacles)
            + ". Check that all nodes reach the same primary.";
    if (!message.equals(wait)) {
      LOG.warn("{}", message);
    }
    wait = message;
  }

  synchronized void onChanged(DatabaseHistory before, DatabaseHistory after) {
    wait = "";
    if (after.succeeds(before)) {
      warn(
          "promotion",
          "has failed over from the server "
              + before.server()
              + " to "
              + after.server()
              + " (timeline "
              + after.timeline()
              + "). Commits that were not replicated are lost. The former primary must stay down, or become a standby");
    } else {
      warn(
          "restore",
          "on the server "
              + after.server()
              + " has been restored, or has restarted and may have lost commits");
    }
  }

  @GuardedBy("this") private void warn(String cause, String event) {
    counts.merge(cause, 1L, Long::sum);
    change =
        "The state database "
            + location
            + " "
            + event
            + ". This node has discarded its entities and buffered events.";
    changedAt = timers.nowMillis();
    LOG.warn("{}", change);
  }

  /** Returns the reason for a current wait, and a promotion or restore of the last ten minutes. */
  public synchronized List<String> warnings() {
    boolean recent = timers.nowMillis() - changedAt < WARNING_PERIOD.toMillis();
    return Stream.of(wait, recent ? change : "").filter(text -> !text.isEmpty()).toList();
  }

  public synchronized void writeMetrics(MetricWriter out) {
    out.counters(
        "mesh_state_history_changes",
        "Number of times that the database may have lost commits. `cause` is `promotion` or `restore`.",
        "cause",
        counts);
  }
}
