package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.throttle.Gcra;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the text of unexpected exceptions and of connection failures out of responses, because it
 * can contain data, SQL and host names. Callers inside the mesh, the access log and spans still
 * receive the text.
 */
final class ServiceErrors {

  private static final Logger LOG = LoggerFactory.getLogger(ServiceErrors.class);

  /** The log receives at most 10 lines per second, after a burst of 100. */
  private static final long LOG_INTERVAL_NANOS = Duration.ofMillis(100).toNanos();

  private static final long LOG_BURST_NANOS = 100 * LOG_INTERVAL_NANOS;

  /** The start of the message of a {@code MeshFailure}: its code, service and operation. */
  private static final Pattern NESTED_FAILURE = Pattern.compile("(MESH-[A-Z-]+): ([\\w./-]+): ");

  private static final Pattern QUOTED_EXCEPTION =
      Pattern.compile("MESH-[A-Z-]+: |[\\w$]+\\.[\\w.$]+(: |$)");

  private static final Pattern ADDRESS = Pattern.compile(".*:\\d+(/\\d+)?");

  private final Ticker ticker;
  private final Predicate<String> external;
  private final AtomicLong nextLineNanos;

  ServiceErrors(Ticker ticker, Predicate<String> external) {
    this.external = external;
    this.ticker = ticker;
    this.nextLineNanos = new AtomicLong(ticker.nowNanos());
  }

  /**
   * Returns the problem of a failed call or reply stream as the client may see it. If the detail
   * can quote an exception, it is logged with the request ID and replaced.
   */
  ProblemDetails redact(ProblemDetails failure, String requestId) {
    FailureCode code = failure.code();
    // External services, other clusters and nodes without a name are labeled by their addresses.
    boolean hasAddresses =
        external.test(failure.service())
            || failure.attempts().stream()
                .anyMatch(attempt -> ADDRESS.matcher(attempt.endpoint()).matches());
    ProblemDetails problem = hasAddresses ? failure.withoutEndpoints() : failure;
    return switch (code) {
      case SERVICE_FAILED, REPLY_NOT_SERIALIZABLE, REPLY_NOT_READABLE, INTERNAL ->
          logAndHide(problem, requestId);
      case NO_ROUTE, ENDPOINT_LOST, NO_CREDIT, NOT_SERIALIZABLE, ARGUMENT_FAILED, CANCELLED ->
          hasAddresses ? logAndHide(problem, requestId) : problem;
      // The serving node logs this failure. A line per request would flood the log in an outage.
      case STATE_UNAVAILABLE ->
          problem.withDetail(code.meaning() + " See the serving node's log for the cause.");
      case FORBIDDEN ->
          problem.withDetail(
              problem.detail().replaceFirst("^\\S+ (on )?\\S+:\\d+ is not", "The caller is not"));
      default -> problem;
    };
  }

  /**
   * Returns whether the service has chosen a gRPC status and its description. The mesh also derives
   * a status from a nested failure or a timeout, and then quotes the exception.
   */
  static boolean isWrittenForClients(ProblemDetails problem) {
    return problem.chosenStatus() != null
        && !QUOTED_EXCEPTION.matcher(problem.detail()).lookingAt();
  }

  private ProblemDetails logAndHide(ProblemDetails problem, String requestId) {
    FailureCode code = problem.code();
    String summary = summarize(problem);
    if (!tryAcquireLine()) {
      return problem.withDetail(
          summary + " See the node's log for the causes of similar failures.");
    }
    LOG.warn(
        "Request {} to {}/{} failed with {}: {}",
        requestId,
        problem.service(),
        problem.operation(),
        code.code(),
        problem.detail());
    return problem.withDetail(
        summary + " For the cause, search the node's log for request ID " + requestId + ".");
  }

  /** Describes a failure without its message. A nested call is named by its target and code. */
  private static String summarize(ProblemDetails problem) {
    if (problem.chosenStatus() == null) {
      return problem.code().meaning();
    }
    Matcher nested = NESTED_FAILURE.matcher(problem.detail());
    return nested.lookingAt()
        ? "A nested call to " + nested.group(2) + " failed with " + nested.group(1) + "."
        : "The service reported a server error.";
  }

  private boolean tryAcquireLine() {
    long now = ticker.nowNanos();
    long previous =
        nextLineNanos.getAndUpdate(
            next -> {
              long debt = Gcra.debt(next, now);
              return debt < LOG_BURST_NANOS ? now + debt + LOG_INTERVAL_NANOS : next;
            });
    return Gcra.debt(previous, now) < LOG_BURST_NANOS;
  }
}
