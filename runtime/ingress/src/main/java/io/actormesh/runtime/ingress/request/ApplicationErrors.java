package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FieldError;
import io.actormesh.runtime.failure.InvalidRequest;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.ingress.HttpFailure;
import io.actormesh.runtime.ingress.openapi.ErrorStatuses;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.route.ErrorCase;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.remote.ClusterProtocol;
import io.actormesh.runtime.time.LogThrottle;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/**
 * Applies what the application has declared about its errors: their statuses and fields, and its
 * own responses. Thread-safe.
 */
final class ApplicationErrors {
  private static final NonBlockingLogger LOG = NonBlockingLogger.of(ApplicationErrors.class);

  private final IngressWiring wiring;
  private final JsonMessages json = new JsonMessages();
  private final LogThrottle failureLog;

  ApplicationErrors(IngressWiring wiring) {
    this.wiring = wiring;
    this.failureLog = new LogThrottle(Duration.ofSeconds(1), wiring.ticker().nowNanos());
  }

  /** Returns the problem of a call as its route presents it. */
  ProblemDetails describe(ProblemDetails problem, IngressRoute route, @Nullable Throwable failure) {
    if (failure instanceof InvalidRequest && route.bodyField().isPresent()) {
      // The client does not know the component that holds its body.
      String component = "^" + Pattern.quote(route.bodyField().get()) + "(\\.|$|(?=\\[))";
      return problem.withFields(
          problem.fields().stream()
              .map(each -> new FieldError(each.field().replaceFirst(component, ""), each.message()))
              .toList());
    }
    if (problem.code() != FailureCode.REJECTED) {
      return problem;
    }
    Throwable error = declared(failure);
    ErrorCase own = error == null ? null : route.errors().get(error.getClass());
    if (error == null || own == null) {
      return problem.status(
          error == null
              ? route.errorStatus()
              : ErrorStatuses.of(error.getClass(), route.errorStatus()));
    }
    try {
      return own.apply(problem, error, json);
    } catch (CodecException e) {
      warn("Failed to write the fields of the error " + own.name(), e);
      return problem.status(own.status());
    }
  }

  private static @Nullable Throwable declared(@Nullable Throwable failure) {
    return failure != null && StageFailures.unwrap(failure) instanceof Rejected rejected
        ? rejected.getCause()
        : null;
  }

  /**
   * Returns the application's response to a failure. The clients of other protocols depend on the
   * standard one.
   */
  HttpResponse respond(
      RequestExchange exchange,
      ProblemDetails problem,
      @Nullable Throwable failure,
      HttpResponse standard) {
    var function = wiring.errors();
    if (function == null
        || exchange.isGrpc()
        || exchange.substitute != null
        || List.of(ClusterProtocol.CALL_PATH, ClusterProtocol.STREAM_PATH)
            .contains(exchange.path())) {
      return standard;
    }
    try {
      HttpResponse own =
          function.apply(new HttpFailure(exchange.request, problem, declared(failure), standard));
      if (own == null
          || own.status().intValue() < 200
          || own.status().intValue() > 599
          || !own.entity().isStrict()) {
        throw new IllegalStateException(
            "Invalid response (expected: a status from 200 to 599, and a body that is not a stream)");
      }
      if (own.status().isFailure()) {
        return own;
      }
      // Metrics and the access log must still show a failure.
      exchange.substitute = own;
    } catch (Throwable e) {
      warn(
          "The function of errorResponses failed, so request "
              + exchange.head.requestId()
              + " receives the default response",
          e);
    }
    return standard;
  }

  private void warn(String message, Throwable cause) {
    if (failureLog.isDue(wiring.ticker().nowNanos())) {
      LOG.warn("{}", message, cause);
    }
  }
}
