package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.grpc.GrpcHeaders;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the {@code Mesh-Deadline}, {@code grpc-timeout} and {@code Mesh-Priority} request headers.
 */
public final class CallHeaderParser {

  private static final Pattern DEADLINE =
      Pattern.compile("(?<amount>[0-9]{1,9})(?<unit>us|ms|s|m)");

  private final IngressSettings settings;

  CallHeaderParser(IngressSettings settings) {
    this.settings = settings;
  }

  /**
   * Returns the deadline that the client requested, relative to the arrival of the request, or null
   * if the header is absent and the policy's deadline applies.
   *
   * @throws InvalidRequestException if the header's value is invalid
   */
  public @Nullable Duration deadline(@Nullable String header) {
    if (header == null) {
      return null;
    }
    Matcher matcher = DEADLINE.matcher(header);
    if (!matcher.matches()) {
      throw invalid(
          "Invalid Mesh-Deadline '"
              + truncate(header)
              + "' (expected: a duration such as 250ms, 2s or 1m).");
    }
    Duration deadline = duration(Long.parseLong(matcher.group("amount")), matcher.group("unit"));
    if (deadline.isZero() || deadline.compareTo(settings.requests().maxDeadline()) > 0) {
      throw invalid(
          "Mesh-Deadline '"
              + header
              + "' is out of range. It must be greater than 0 and at most "
              + settings.requests().maxDeadline().toMillis()
              + "ms.");
    }
    return deadline;
  }

  /**
   * Returns the shorter of a request's {@code Mesh-Deadline} and, for a gRPC request, its {@code
   * grpc-timeout}, or null if it has neither. A gRPC timeout has no maximum, because it also covers
   * a stream, and clients commonly set very long ones.
   *
   * @throws InvalidRequestException if a header's value is invalid
   */
  @Nullable Duration timeout(RequestExchange exchange) {
    Duration deadline = deadline(exchange.head.deadline());
    String header = exchange.head.grpcTimeout();
    if (header == null || !exchange.isGrpc()) {
      return deadline;
    }
    Duration timeout = GrpcHeaders.parseTimeout(header);
    if (timeout == null) {
      throw invalid(
          "Invalid grpc-timeout '"
              + truncate(header)
              + "' (expected: at most eight digits and one of the units H, M, S, m, u and n).");
    }
    return deadline != null && deadline.compareTo(timeout) < 0 ? deadline : timeout;
  }

  /**
   * Returns the priority that the client requested, or null if the header is absent or clients are
   * not allowed to set the priority.
   *
   * @throws InvalidRequestException if clients are allowed to set the priority and the header's
   *     value is invalid
   */
  public @Nullable Priority priority(@Nullable String header) {
    if (header == null || !settings.requests().acceptPriority()) {
      return null;
    }
    String name = header.toUpperCase(Locale.ROOT);
    for (Priority priority : Priority.values()) {
      if (priority.name().equals(name)) {
        return priority;
      }
    }
    throw invalid(
        "Invalid Mesh-Priority '"
            + truncate(header)
            + "' (expected: critical, high, normal or sheddable).");
  }

  private static Duration duration(long amount, String unit) {
    return switch (unit) {
      case "us" -> Duration.ofNanos(amount * 1_000);
      case "ms" -> Duration.ofMillis(amount);
      case "s" -> Duration.ofSeconds(amount);
      default -> Duration.ofMinutes(amount);
    };
  }

  /** Truncates client input so that it can be quoted in an error message. */
  private static String truncate(String text) {
    return text.length() <= 40 ? text : text.substring(0, 40) + "…";
  }

  private static InvalidRequestException invalid(String detail) {
    return new InvalidRequestException(ProblemDetails.of(FailureCode.BAD_REQUEST, detail));
  }
}
