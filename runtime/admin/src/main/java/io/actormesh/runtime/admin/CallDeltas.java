package io.actormesh.runtime.admin;

import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.check.CallOutcomes;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.telemetry.FailedCalls;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives the outcomes of the calls between two samples of the statistics. */
final class CallDeltas {

  private static final Set<String> LIMITS =
      codes(
          FailureCode.CALLER_LIMIT,
          FailureCode.RATE_LIMIT,
          FailureCode.QUEUE_FULL,
          FailureCode.OVERLOADED,
          FailureCode.NO_CREDIT,
          FailureCode.TOO_MANY_STREAMS,
          FailureCode.MOVING_LIMIT);

  /** The outcomes that a service, a caller or an operator has chosen. */
  private static final Set<String> INTENDED =
      codes(
          FailureCode.REJECTED,
          FailureCode.CANCELLED,
          FailureCode.CALLER_LOST,
          FailureCode.INJECTED);

  /** The errors of a request, which indicate a defect only if a service has sent it. */
  private static final Set<String> INVALID =
      codes(
          FailureCode.BAD_REQUEST,
          FailureCode.TOO_LARGE,
          FailureCode.ARGUMENT_FAILED,
          FailureCode.STREAM_UNREAD,
          FailureCode.IDEMPOTENCY_KEY_REUSED,
          FailureCode.IDEMPOTENCY_KEY_IN_USE,
          FailureCode.REPLY_LOST);

  /** The number of failures that {@link FailedCalls.Count#recurringMillis} covers. */
  private static final long RECURRING_FAILURES = 3;

  private final MeshStats before;
  private final MeshStats after;
  private final Set<String> hosted;

  /**
   * Compares two samples of the same nodes.
   *
   * @param hosted the services of the mesh
   */
  CallDeltas(MeshStats before, MeshStats after, Set<String> hosted) {
    this.before = before;
    this.after = after;
    this.hosted = hosted;
  }

  private static Set<String> codes(FailureCode... codes) {
    return Stream.of(codes).map(FailureCode::code).collect(Collectors.toUnmodifiableSet());
  }

  /** Returns the services to which a call has ever failed, including those that no node hosts. */
  Stream<String> calledServices() {
    return counts(after).map(FailedCalls.Count::service).distinct().sorted();
  }

  CallOutcomes outcomes(String service) {
    Map<List<String>, Long> failures = new HashMap<>();
    faults(after, service).forEach(count -> failures.merge(key(count), count.count(), Long::sum));
    faults(before, service).forEach(count -> failures.merge(key(count), -count.count(), Long::sum));
    failures.values().removeIf(delta -> delta <= 0);
    long total = Math.max(0, calls(after, service) - calls(before, service));
    if (failures.values().stream().mapToLong(Long::longValue).sum() >= RECURRING_FAILURES) {
      return outcomes(total, failures);
    }
    // Calls that are too rare for the check's own samples are judged by the nodes' history.
    return faults(after, service)
        .filter(count -> count.recurringMillis() > 0)
        .min(Comparator.comparingLong(FailedCalls.Count::recurringMillis))
        .map(
            count ->
                outcomes(
                    callsWithin(count.recurringMillis(), service),
                    Map.of(key(count), RECURRING_FAILURES)))
        .orElseGet(() -> outcomes(total, failures));
  }

  private static List<String> key(FailedCalls.Count count) {
    return List.of(count.caller(), count.code());
  }

  private static CallOutcomes outcomes(long total, Map<List<String>, Long> failures) {
    Map<String, Long> rejected = new HashMap<>();
    Map<String, Long> failed = new HashMap<>();
    Set<String> callers = new HashSet<>();
    failures.forEach(
        (key, count) -> {
          callers.add(key.get(0));
          (LIMITS.contains(key.get(1)) ? rejected : failed).merge(key.get(1), count, Long::sum);
        });
    return new CallOutcomes(total, rejected, failed, callers);
  }

  private static Stream<FailedCalls.Count> counts(MeshStats stats) {
    return stats.nodes().stream()
        .flatMap(node -> node.condition().diagnostics().failedCalls().stream());
  }

  private Stream<FailedCalls.Count> faults(MeshStats stats, String service) {
    return counts(stats).filter(count -> count.service().equals(service) && isFault(count));
  }

  private boolean isFault(FailedCalls.Count count) {
    String caller = count.caller();
    if (INTENDED.contains(count.code()) || MeshCaller.isMirror(caller)) {
      return false;
    }
    if (count.code().equals(FailureCode.FORBIDDEN.code())) {
      return !caller.isEmpty() && !MeshCaller.isIngress(caller);
    }
    return !INVALID.contains(count.code()) || hosted.contains(caller);
  }

  /** Returns the successful attempts plus the failed calls, so that a retried call counts once. */
  private static long calls(MeshStats stats, String service) {
    long succeeded =
        edges(stats, service)
            .mapToLong(
                edge ->
                    edge.calls()
                        - edge.failures().values().stream().mapToLong(Long::longValue).sum())
            .sum();
    return succeeded
        + counts(stats)
            .filter(
                count -> count.service().equals(service) && !MeshCaller.isMirror(count.caller()))
            .mapToLong(FailedCalls.Count::count)
            .sum();
  }

  private long callsWithin(long millis, String service) {
    return Math.round(
        CallSummary.of(edges(after, service).toList()).callsPerSecond() * (millis / 1000.0));
  }

  /** Excludes mirrored calls, because no caller waits for their results. */
  private static Stream<EdgeReport> edges(MeshStats stats, String service) {
    return stats.nodes().stream()
        .flatMap(node -> node.edges().stream())
        .filter(edge -> edge.service().equals(service) && !MeshCaller.isMirror(edge.caller()));
  }
}
