package io.actormesh.runtime.durable.partition;

import static java.util.stream.Collectors.joining;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.telemetry.NodeWarning;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Reports the partitions whose entities have been retained on this node for 5 s. This class is
 * thread-safe.
 */
final class OverdueHandOffs {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(OverdueHandOffs.class);

  private static final Duration THRESHOLD = Duration.ofSeconds(5);
  private static final int MAX_NAMED_KEYS = 5;

  private static final class Retention {
    Set<String> keys = Set.of();
    boolean overdue;
  }

  private final String service;
  private final Supplier<String> nodeName;
  private final Timers timers;

  @GuardedBy("this") private final Map<Integer, Retention> byPartition = new TreeMap<>();

  OverdueHandOffs(String service, Supplier<String> nodeName, Timers timers) {
    this.service = service;
    this.nodeName = nodeName;
    this.timers = timers;
  }

  /** Sets the keys that this node currently retains. */
  synchronized void update(Map<Integer, Set<String>> retained) {
    byPartition.forEach(
        (partition, retention) -> {
          if (retention.overdue && !retained.containsKey(partition)) {
            LOG.info("The handoff of partition {} of {} is no longer overdue", partition, service);
          }
        });
    byPartition.keySet().retainAll(retained.keySet());
    retained.forEach(
        (partition, keys) -> {
          byPartition.computeIfAbsent(partition, this::startTimer).keys = keys;
        });
  }

  private Retention startTimer(int partition) {
    Retention retention = new Retention();
    timers.schedule(THRESHOLD, () -> onThreshold(partition, retention));
    return retention;
  }

  private synchronized void onThreshold(int partition, Retention retention) {
    if (retention.equals(byPartition.get(partition))) {
      retention.overdue = true;
      LOG.warn("{}", describe(partition, retention.keys).details());
    }
  }

  /** Returns whether this node retains keys, and all of their handoffs are overdue. */
  synchronized boolean areAllOverdue() {
    return !byPartition.isEmpty()
        && byPartition.values().stream().allMatch(retention -> retention.overdue);
  }

  /** Returns one warning per overdue partition. The warnings contain entity keys. */
  synchronized List<NodeWarning> warnings() {
    return byPartition.entrySet().stream()
        .filter(entry -> entry.getValue().overdue)
        .map(entry -> describe(entry.getKey(), entry.getValue().keys))
        .toList();
  }

  private NodeWarning describe(int partition, Set<String> keys) {
    String node = nodeName.get();
    String summary =
        String.format(
            Locale.ROOT,
            "The handoff of partition %d of %s is overdue: %s not stopped on node %s within %d s, and"
                + " cannot start on another node. If a handler stays blocked, only a restart of %s"
                + " frees its key.",
            partition,
            service,
            keys.size() == 1 ? "1 entity has" : keys.size() + " entities have",
            node,
            THRESHOLD.toSeconds(),
            node);
    String named = keys.stream().sorted().limit(MAX_NAMED_KEYS).collect(joining("', '", "'", "'"));
    String details = summary + " Keys: " + named + (keys.size() > MAX_NAMED_KEYS ? ", ..." : "");
    return NodeWarning.of(NodeWarning.Kind.OVERDUE_HANDOFF, service, summary, details);
  }
}
