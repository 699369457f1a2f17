package io.actormesh.runtime.ingress.problem;

import io.actormesh.runtime.failure.Attempt;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FieldError;
import io.actormesh.runtime.failure.InvalidRequest;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Phase;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.grpc.GrpcStatus;
import io.actormesh.runtime.grpc.StatusError;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The details of an error response (RFC 9457).
 *
 * @param status the HTTP status, which is the failure code's status unless it has been overridden
 * @param detail a one-sentence description of this occurrence of the problem
 * @param service the name of the called service, or an empty string
 * @param operation the name of the called operation, or an empty string
 * @param attempts the attempts that were made, in order
 * @param path the JSON path of the invalid part of the request
 * @param phase the phase that the call was in when its deadline expired
 * @param retryAfter how long the client should wait before retrying
 * @param allow the value of the {@code Allow} header
 * @param limit the limit that was reached, if any
 * @param chosenStatus the gRPC status that the service has chosen, if any
 * @param trailers the trailers of that status
 * @param fields the invalid fields of the request
 * @param error the declared error that the client may see, if any
 * @param fix the advice that replaces that of the failure code, if any
 */
public record ProblemDetails(
    FailureCode code,
    int status,
    String detail,
    String service,
    String operation,
    List<Attempt> attempts,
    Started started,
    @Nullable String path,
    @Nullable Phase phase,
    @Nullable Duration retryAfter,
    @Nullable String allow,
    @Nullable LimitReached limit,
    @Nullable GrpcStatus chosenStatus,
    List<Map.Entry<String, String>> trailers,
    List<FieldError> fields,
    @Nullable DeclaredError error,
    @Nullable String fix) {

  /** The name of a declared error, and its fields as a JSON object. */
  public record DeclaredError(String name, String json) {}

  /** Creates a problem that originates in the ingress rather than in a service call. */
  public static ProblemDetails of(FailureCode code, String detail) {
    return new Builder(code, detail).build();
  }

  /** Creates the problem for a failed service call. */
  public static ProblemDetails of(MeshFailure failure) {
    StatusError chosen = StatusError.of(failure);
    Builder builder =
        new Builder(
            failure.code(), chosen == null ? failure.detail().message() : chosen.description());
    builder.chosenStatus = chosen == null ? null : chosen.status();
    builder.trailers = chosen == null ? List.of() : chosen.trailers();
    if (builder.chosenStatus == GrpcStatus.UNAVAILABLE
        || builder.chosenStatus == GrpcStatus.DEADLINE_EXCEEDED) {
      builder.status = builder.chosenStatus.httpStatus();
    }
    builder.fields = failure instanceof InvalidRequest invalid ? invalid.fieldErrors() : List.of();
    builder.service = failure.service();
    builder.operation = failure.operation();
    builder.attempts = failure.attempts();
    builder.started = failure.started();
    builder.phase = failure instanceof DeadlineExceeded exceeded ? exceeded.phase() : null;
    builder.retryAfter = failure.detail().retryAfterOrNull();
    builder.limit = failure.detail().limitOrNull();
    builder.fix = failure.advice().equals(failure.code().fix()) ? null : failure.advice();
    return builder.build();
  }

  private ProblemDetails with(Consumer<Builder> change) {
    Builder builder = new Builder(this);
    change.accept(builder);
    return builder.build();
  }

  /** Returns the status for a gRPC client. */
  public GrpcStatus grpcStatus() {
    if (chosenStatus != null) {
      return chosenStatus;
    }
    return code == FailureCode.REJECTED ? GrpcStatus.ofErrorStatus(status) : GrpcStatus.of(code);
  }

  public ProblemDetails status(int newStatus) {
    return with(builder -> builder.status = newStatus);
  }

  /**
   * Returns a copy that reports the call as not started, regardless of the default for the failure
   * code.
   */
  public ProblemDetails beforeCall() {
    return with(builder -> builder.started = Started.NO);
  }

  /**
   * Returns this problem with {@code started} changed from {@code NO} to {@code MAYBE}. Used for
   * failures that occur after the call was sent, when the service may already be processing it.
   */
  public ProblemDetails afterCall() {
    return started == Started.NO ? with(builder -> builder.started = Started.MAYBE) : this;
  }

  public ProblemDetails target(String serviceName, String operationName) {
    return with(
        builder -> {
          builder.service = serviceName;
          builder.operation = operationName;
        });
  }

  public ProblemDetails withDetail(String newDetail) {
    return with(builder -> builder.detail = newDetail);
  }

  public ProblemDetails withFix(String advice) {
    return with(builder -> builder.fix = advice);
  }

  /** Returns a copy whose attempts name the service instead of their endpoints. */
  public ProblemDetails withoutEndpoints() {
    return with(
        builder ->
            builder.attempts =
                attempts.stream()
                    .map(each -> new Attempt(service, each.elapsed(), each.code(), each.started()))
                    .toList());
  }

  public ProblemDetails withFields(List<FieldError> invalid) {
    return with(builder -> builder.fields = invalid);
  }

  public ProblemDetails withError(DeclaredError declared) {
    return with(builder -> builder.error = declared);
  }

  public ProblemDetails path(String jsonPath) {
    return with(builder -> builder.path = jsonPath);
  }

  public ProblemDetails retryAfter(Duration hint) {
    return with(builder -> builder.retryAfter = hint);
  }

  /** Returns a copy with the status {@link RetryStatuses#UNKNOWN_OUTCOME} and no retry delay. */
  public ProblemDetails withUnknownOutcome() {
    return with(
        builder -> {
          builder.retryAfter = null;
          builder.status = RetryStatuses.UNKNOWN_OUTCOME;
        });
  }

  public ProblemDetails allow(String methods) {
    return with(builder -> builder.allow = methods);
  }

  /**
   * Returns a copy that reports the limit that was reached.
   *
   * @param name the configuration key of the limit
   * @param value the configured value of the limit
   */
  public ProblemDetails withLimit(String name, long value) {
    return with(builder -> builder.limit = new LimitReached(name, value, false));
  }

  /** A mutable builder for {@link ProblemDetails}. */
  private static final class Builder {
    final FailureCode code;
    String detail;
    int status;
    String service = "";
    String operation = "";
    List<Attempt> attempts = List.of();
    Started started;
    @Nullable String path;
    @Nullable Phase phase;
    @Nullable Duration retryAfter;
    @Nullable String allow;
    @Nullable LimitReached limit;
    @Nullable GrpcStatus chosenStatus;
    List<Map.Entry<String, String>> trailers = List.of();
    List<FieldError> fields = List.of();
    @Nullable DeclaredError error;
    @Nullable String fix;

    Builder(FailureCode code, String detail) {
      this.code = code;
      this.detail = detail;
      this.status = code.httpStatus();
      this.started = code.started();
    }

    Builder(ProblemDetails problem) {
      this(problem.code, problem.detail);
      status = problem.status;
      service = problem.service;
      operation = problem.operation;
      attempts = problem.attempts;
      started = problem.started;
      path = problem.path;
      phase = problem.phase;
      retryAfter = problem.retryAfter;
      allow = problem.allow;
      limit = problem.limit;
      chosenStatus = problem.chosenStatus;
      trailers = problem.trailers;
      fields = problem.fields;
      error = problem.error;
      fix = problem.fix;
    }

    ProblemDetails build() {
      return new ProblemDetails(
          code,
          status,
          detail,
          service,
          operation,
          attempts,
          started,
          path,
          phase,
          retryAfter,
          allow,
          limit,
          chosenStatus,
          trailers,
          fields,
          error,
          fix);
    }
  }
}
