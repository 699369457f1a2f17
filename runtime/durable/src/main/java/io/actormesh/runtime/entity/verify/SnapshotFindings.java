package io.actormesh.runtime.entity.verify;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.state.StoredSnapshots.Outcome;
import io.actormesh.runtime.state.StoredSnapshots.Verdict;
import io.actormesh.runtime.telemetry.MetricWriter;
import io.actormesh.runtime.telemetry.NodeWarning;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The verdicts that this node has reached about the entities of one service. Thread-safe. */
final class SnapshotFindings {

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotFindings.class);

  /** The maximum number of keys in the warning. Further ones are only counted. */
  private static final int MAX_KEYS = 5;

  private final String service;
  private final Runnable onOpened;

  @GuardedBy("this") private final Map<String, Verdict> open = new LinkedHashMap<>();

  @GuardedBy("this") private final Map<Outcome, Long> counts = new EnumMap<>(Outcome.class);

  @GuardedBy("this") private long discarded;

  /** Creates an instance that runs {@code onOpened} whenever it reports a further key. */
  SnapshotFindings(String service, Runnable onOpened) {
    this.service = service;
    this.onOpened = onOpened;
  }

  synchronized void record(String key, Verdict verdict) {
    long count = counts.merge(verdict.outcome(), 1L, Long::sum);
    if (verdict.outcome() != Outcome.DIFFERENT) {
      open.remove(key);
      if (verdict.outcome() == Outcome.UNVERIFIABLE && count == 1) {
        LOG.info(
            "Cannot verify entity '{}' of {}. {}. Further occurrences are not logged.",
            key,
            service,
            verdict.detail());
      }
    } else if (open.replace(key, verdict) == null && open.size() < MAX_KEYS) {
      open.put(key, verdict);
      LOG.warn(
          "Entity '{}' of {} has a wrong snapshot. {}. Make the fold depend only on its arguments,"
              + " and run 'meshctl entities verify {}'.",
          key,
          service,
          verdict.detail(),
          service);
      onOpened.run();
    }
  }

  synchronized void recordDiscarded(String key, Verdict verdict) {
    counts.merge(Outcome.DIFFERENT, 1L, Long::sum);
    open.remove(key);
    if (++discarded <= MAX_KEYS) {
      LOG.warn(
          "Discarded the snapshots of entity '{}' of {}, which replays its events. {}. If the fold"
              + " has not changed on purpose, check the decisions that used this state. Only the"
              + " first {} entities are logged.",
          key,
          service,
          verdict.detail(),
          MAX_KEYS);
    }
  }

  /** Stops reporting a key whose wrong snapshot is no longer in use. */
  synchronized void close(String key) {
    open.remove(key);
  }

  synchronized Map<String, Verdict> open() {
    return new LinkedHashMap<>(open);
  }

  synchronized Optional<NodeWarning> warning() {
    String summary = "Entities of " + service + " have snapshots that differ from their events.";
    String keys =
        open.entrySet().stream()
            .map(each -> " Key '" + each.getKey() + "': " + each.getValue().detail() + ".")
            .collect(Collectors.joining());
    return open.isEmpty()
        ? Optional.empty()
        : Optional.of(
            NodeWarning.of(NodeWarning.Kind.WRONG_SNAPSHOT, service, summary, summary + keys));
  }

  synchronized void writeMetrics(MetricWriter out) {
    for (Outcome outcome : Outcome.values()) {
      if (outcome != Outcome.NO_SNAPSHOT && !counts.isEmpty()) {
        out.with("service", service)
            .with("result", outcome.name().toLowerCase(Locale.ROOT))
            .counter(
                "mesh_state_verifications",
                "Number of entities whose snapshots were compared with their events. `result` is"
                    + " `equal`, `different` or `unverifiable`.",
                counts.getOrDefault(outcome, 0L));
      }
    }
  }
}
