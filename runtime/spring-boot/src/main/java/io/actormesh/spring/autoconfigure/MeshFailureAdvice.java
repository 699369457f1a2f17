package io.actormesh.spring.autoconfigure;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.grpc.StatusError;
import io.actormesh.spring.request.ResponseStatuses;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Gives a failed call in a controller the HTTP status that the ingress would send. */
@RestControllerAdvice
public final class MeshFailureAdvice {

  private static final Logger LOG = LoggerFactory.getLogger(MeshFailureAdvice.class);

  /** Returns the response. The message of a server error can reveal internals, so it is omitted. */
  @ExceptionHandler
  public ResponseEntity<ProblemDetail> toResponse(MeshFailure failure) {
    StatusError chosen = StatusError.of(failure);
    int status = chosen == null ? failure.code().httpStatus() : chosen.status().httpStatus();
    String message = chosen == null ? failure.detail().message() : chosen.description();
    Throwable declared = failure instanceof Rejected ? failure.getCause() : null;
    ResponseStatus annotated =
        declared == null ? null : ResponseStatuses.of(declared.getClass()).orElse(null);
    if (annotated != null) {
      status = annotated.code().value();
      message = annotated.reason().isEmpty() ? message : annotated.reason();
    } else if (status == 500) {
      LOG.warn("A call of a controller failed: {}", failure.getMessage());
    }
    if (failure.code() == FailureCode.FORBIDDEN) {
      // The caller of the service is this node, whose name or address is of no use to the client.
      message = message.replaceFirst("^node \\S+ is not", "The caller is not");
    }
    ProblemDetail problem = ProblemDetail.forStatus(status);
    problem.setDetail(status < 500 ? message : failure.code().meaning());
    problem.setProperty("code", failure.code().code());
    problem.setProperty("started", failure.started().name().toLowerCase(Locale.ROOT));
    ResponseEntity.BodyBuilder response = ResponseEntity.status(status);
    failure
        .retryAfter()
        .ifPresent(
            delay ->
                response.header("Retry-After", Long.toString(delay.plusMillis(999).toSeconds())));
    return response.body(problem);
  }
}
