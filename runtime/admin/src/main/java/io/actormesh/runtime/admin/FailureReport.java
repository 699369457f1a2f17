package io.actormesh.runtime.admin;

import io.actormesh.runtime.client.diagnostics.FailedCall;
import io.actormesh.runtime.failure.Attempt;
import io.actormesh.runtime.failure.Decision;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A failed call, as exchanged between nodes.
 *
 * @param node the node that made the call
 * @param millisAgo the time since the failure; a relative time is unaffected by clock skew between
 *     nodes
 * @param caller the calling service or node
 * @param code the stable failure code
 * @param message a description of the failure
 * @param fix the suggested fix
 * @param started whether an instance started to process the call: {@code NO}, {@code MAYBE} or
 *     {@code YES}
 * @param phase the phase in which the deadline expired, or an empty string for any other failure
 * @param elapsedMicros the time from the start of the call to its failure
 * @param traceId the trace ID, or an empty string if the call was not traced
 * @param attempts a short description of each attempt, in order
 * @param because the reason for the routing decision, or an empty string if no rule was applied
 * @param candidates the candidate endpoints, each with its load or the reason for its exclusion
 * @param alike the number of failures with this service and code that the node skipped since its
 *     previous record
 */
public record FailureReport(
    String node,
    long millisAgo,
    String caller,
    String service,
    String operation,
    String code,
    String message,
    String fix,
    String started,
    String phase,
    long elapsedMicros,
    String traceId,
    List<String> attempts,
    String because,
    List<String> candidates,
    long alike) {

  public FailureReport {
    attempts = List.copyOf(attempts);
    candidates = List.copyOf(candidates);
  }

  /** Creates a report of a failed call, with its age measured at {@code nowNanos}. */
  public static FailureReport of(String node, FailedCall call, long nowNanos) {
    FailureDetail detail = call.detail();
    Optional<Decision> decision = detail.decision();
    return new FailureReport(
        node,
        (nowNanos - call.atNanos()) / 1_000_000,
        call.caller(),
        detail.service(),
        detail.operation(),
        detail.code().code(),
        detail.message(),
        call.fix(),
        detail.started().name(),
        call.phase() == null ? "" : call.phase().name().toLowerCase(Locale.ROOT),
        call.elapsedNanos() / 1000,
        call.traceId(),
        detail.attempts().stream().map(FailureReport::describe).toList(),
        decision.map(Decision::because).orElse(""),
        decision.map(Decision::candidates).orElse(List.of()),
        call.suppressed());
  }

  private static String describe(Attempt attempt) {
    return attempt.endpoint()
        + ": "
        + attempt.code().code()
        + " after "
        + attempt.elapsed().toMillis()
        + " ms";
  }

  /** Returns a copy without the texts that can quote an entity key, a message or an exception. */
  FailureReport withoutData() {
    String meaning =
        Stream.of(FailureCode.values())
            .filter(known -> known.code().equals(code))
            .map(known -> known.meaning() + " ")
            .findFirst()
            .orElse("");
    return new FailureReport(
        node,
        millisAgo,
        caller,
        service,
        operation,
        code,
        meaning + "The details require an admin token with the write role.",
        fix,
        started,
        phase,
        elapsedMicros,
        traceId,
        attempts,
        "",
        candidates,
        alike);
  }
}
