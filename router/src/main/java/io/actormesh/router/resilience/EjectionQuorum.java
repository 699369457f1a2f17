package io.actormesh.router.resilience;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides which endpoints are ejected on all nodes. A failure report from a single caller is
 * ignored, because that caller's network path may be at fault. An endpoint is ejected when at least
 * two callers report it as failing and they outnumber the callers that still receive replies from
 * it.
 *
 * <ul>
 *   <li>Inputs: the latest {@link SuspicionReport} of each caller, which is valid for 5 seconds.
 *   <li>States: once a quorum is reached, the ejection is pending for 100 ms, so that other callers
 *       can report that the endpoint still replies. The ejection is then confirmed.
 * </ul>
 *
 * <p>With subsetting, only the callers that use the endpoint count. The ejection also protects the
 * callers that later widen their subsets.
 *
 * <p>The constants were tuned with {@code EjectionQuorumTest}. Not thread-safe.
 */
public final class EjectionQuorum {

  /** The time after which a report expires unless its caller renews it. */
  public static final long REPORT_TTL_NANOS = 5_000_000_000L;

  /**
   * The delay between reaching a quorum and ejecting the endpoint, during which other callers can
   * report that the endpoint still replies.
   */
  public static final long REFUTATION_PERIOD_NANOS = 100_000_000;

  private static final int QUORUM = 2;

  private record ReceivedReport(SuspicionReport report, long atNanos) {}

  private final Map<String, ReceivedReport> reportsByCaller = new HashMap<>();
  private final Map<SuspectId, Long> quorumSinceNanos = new HashMap<>();
  private boolean hasPendingQuorum;

  /**
   * Records the latest report of a caller.
   *
   * @param caller the caller's name; each caller has one vote
   */
  public void onReport(String caller, SuspicionReport report, long nowNanos) {
    if (report.equals(SuspicionReport.NONE)) {
      reportsByCaller.remove(caller);
    } else {
      reportsByCaller.put(caller, new ReceivedReport(report, nowNanos));
    }
  }

  /** Removes expired reports and the reports of callers that have left the cluster. */
  public void retain(Set<String> members, long nowNanos) {
    reportsByCaller.keySet().retainAll(members);
    reportsByCaller
        .values()
        .removeIf(received -> nowNanos - received.atNanos() >= REPORT_TTL_NANOS);
  }

  /** Returns whether there are no active reports. */
  public boolean isIdle() {
    return reportsByCaller.isEmpty();
  }

  /** Returns the endpoints and nodes that at least one caller has reported as failing. */
  public Set<SuspectId> suspected() {
    return reportsByCaller.values().stream()
        .flatMap(received -> received.report().suspected().stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Returns the endpoints and nodes that a quorum of callers has reported as failing, each with the
   * names of those callers. An entry is included only after its quorum has lasted for {@link
   * #REFUTATION_PERIOD_NANOS}, so that callers that still receive replies have time to report this.
   */
  public Map<SuspectId, Set<String>> confirmedSuspects(long nowNanos) {
    Map<SuspectId, Set<String>> agreed = majorities();
    quorumSinceNanos.keySet().retainAll(agreed.keySet());
    agreed
        .keySet()
        .removeIf(
            suspect ->
                nowNanos - quorumSinceNanos.computeIfAbsent(suspect, any -> nowNanos)
                    < REFUTATION_PERIOD_NANOS);
    hasPendingQuorum = agreed.size() < quorumSinceNanos.size();
    return agreed;
  }

  /**
   * Returns whether the last call to {@link #confirmedSuspects} omitted an endpoint or node because
   * its quorum had not lasted for {@link #REFUTATION_PERIOD_NANOS} yet.
   */
  public boolean hasPendingQuorum() {
    return hasPendingQuorum;
  }

  private Map<SuspectId, Set<String>> majorities() {
    Map<SuspectId, Set<String>> accusers = new HashMap<>();
    Map<SuspectId, Integer> refutations = new HashMap<>();
    reportsByCaller.forEach(
        (caller, received) -> {
          for (SuspectId suspect : received.report().suspected()) {
            accusers.computeIfAbsent(suspect, key -> new TreeSet<>()).add(caller);
          }
          received.report().refuted().forEach(id -> refutations.merge(id, 1, Integer::sum));
        });
    accusers
        .entrySet()
        .removeIf(
            entry ->
                entry.getValue().size()
                    < Math.max(QUORUM, refutations.getOrDefault(entry.getKey(), 0) + 1));
    return accusers;
  }
}
