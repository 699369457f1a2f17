package io.actormesh.client;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.codec.json.JsonProblem;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.failure.Attempt;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.FieldError;
import io.actormesh.runtime.failure.InvalidRequest;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Phase;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.time.Timers;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;

/**
 * Converts the responses to calls of an operation into replies and failures.
 *
 * @param workflowOutcomes the replies that a workflow's route expresses by a status, or null for a
 *     default route
 */
record Replies(
    String service,
    Operation<?> operation,
    JsonMessages json,
    @Nullable Map<Integer, ?> workflowOutcomes) {

  static final String JSON = "application/json";
  static final String NDJSON = "application/x-ndjson";
  static final String PROBLEM = "application/problem+json";
  static final String PROXY_ADVICE =
      "Set the proxy's credentials with header(\"Proxy-Authorization\", value) on the builder. For Basic credentials and an https URL, also start the JVM with -Djdk.http.auth.tunneling.disabledSchemes= (an empty value), or the JDK omits the header.";

  /** Returns the reader of a response's body, which is a {@link ReplyStream} or a byte array. */
  HttpResponse.BodySubscriber<Object> subscriber(
      HttpResponse.ResponseInfo head, Timers timers, Duration deadline) {
    return operation.streamsReply() && head.statusCode() == 200 && hasType(head.headers(), NDJSON)
        ? new ReplyStream(this, head.headers(), timers, deadline)
        : HttpResponse.BodySubscribers.mapping(
            HttpResponse.BodySubscribers.ofByteArray(), bytes -> bytes);
  }

  /** Returns the reply in a response, throws its problem, or returns null if it has neither. */
  @Nullable Object read(HttpResponse<Object> response) {
    if (response.body() instanceof ReplyStream stream) {
      return stream.toSource();
    }
    // The response to a refused CONNECT request has no body.
    if (!(response.body() instanceof byte[] body)) {
      return null;
    }
    int status = response.statusCode();
    Object outcome = workflowOutcomes == null ? null : workflowOutcomes.get(status);
    // A problem document, or the error page of a proxy, can have the same status.
    if (outcome != null
        && (body.length == 0 || ProblemJson.of(body).members().keySet().equals(Set.of("detail")))) {
      return outcome;
    }
    Shape shape = operation.reply().orElse(null);
    if ((status == 202 || status == 204)
        && (operation.oneWay() || shape instanceof Shape.Nothing)) {
      return shape instanceof Shape.Nothing nothing ? nothing.instance() : Done.getInstance();
    }
    if (status / 100 == 2
        && shape != null
        && !(shape instanceof Shape.Nothing)
        && hasType(response.headers(), JSON)) {
      return decode(body);
    }
    var problem = problem(ProblemJson.of(body), retryAfter(response.headers()));
    if (problem.isPresent()) {
      throw problem.get();
    }
    return null;
  }

  Object decode(byte[] value) {
    try {
      return json.readReply(operation, value);
    } catch (JsonProblem e) {
      throw failure(
          FailureCode.REPLY_NOT_READABLE,
          Started.YES,
          String.valueOf(e.getMessage()),
          e.problem().contains("exceeds the maximum")
              ? "Return a smaller value, or stream it in parts. The service has already processed the call."
              : FailureCode.REPLY_NOT_READABLE.fix());
    }
  }

  /** Returns the failure in a problem document, or empty if the ingress has not written it. */
  Optional<MeshFailure> problem(ProblemJson problem, @Nullable Duration retryAfter) {
    String name = problem.text("code");
    if (!name.startsWith("MESH-")) {
      return Optional.empty();
    }
    Optional<FailureCode> known =
        Stream.of(FailureCode.values()).filter(each -> each.code().equals(name)).findAny();
    FailureCode code = known.orElse(codeOf((int) problem.number("status")));
    String message = (known.isPresent() ? "" : name + ": ") + problem.text("detail");
    if (code == FailureCode.NOT_FOUND
        || code == FailureCode.UNKNOWN_OPERATION
        || code == FailureCode.UNKNOWN_SERVICE
        || code == FailureCode.METHOD_NOT_ALLOWED) {
      message += " " + routeAdvice();
    }
    var detail =
        new FailureDetail(
            code,
            service,
            operation.name(),
            message,
            List.of(),
            problem.constant("started", Started.MAYBE),
            retryAfter);
    ProblemJson limit = problem.get("limit");
    if (!limit.text("name").isEmpty()) {
      detail =
          detail.by(
              new LimitReached(
                  limit.text("name"), limit.number("value"), code == FailureCode.RATE_LIMIT));
    }
    List<FieldError> fields =
        problem.get("errors").elements().stream()
            .map(each -> new FieldError(each.text("field"), each.text("message")))
            .toList();
    return Optional.of(
        create(detail, problem.constant("phase", Phase.SENT), fields, declaredError(problem)));
  }

  private String routeAdvice() {
    if (workflowOutcomes != null) {
      return "The nodes must expose the workflow, and need exposeLanes for its lanes and failed instances. Signals, retries and lanes have routes only if the workflow declares them.";
    }
    return "MeshClient calls default routes, so a service that declares routes needs withDefaultRoutes() or, only for forKey, the route http.post(\"/"
        + service
        + "/{key}/"
        + operation.name()
        + "\", "
        + operation.messageType().getSimpleName()
        + ".class, route -> route.entityKey(\"key\")). Omit forKey if the message contains the key.";
  }

  private @Nullable Throwable declaredError(ProblemJson problem) {
    CompositeShape shape = operation.errors().get(problem.text("error"));
    try {
      return shape == null
          ? null
          : json.readError(shape, problem.text("detail"), problem.get("data").members());
    } catch (JsonProblem incompatible) {
      // As on a node, the caller then receives only the message.
      return null;
    }
  }

  /**
   * Returns the failure for a response of a proxy or of {@code errorResponses}, which can use any
   * status after the call has run. The message omits the body, which may quote credentials.
   */
  MeshFailure foreign(String url, HttpResponse<?> response) {
    int status = response.statusCode();
    if (status == 407) {
      return failure(
          FailureCode.UNAUTHENTICATED,
          Started.NO,
          "The proxy for " + url + " returned HTTP status 407 (Proxy Authentication Required)",
          PROXY_ADVICE);
    }
    boolean refused =
        status == 307
            || status == 308
            || (status == 401 && response.headers().firstValue("www-authenticate").isPresent());
    return MeshFailure.of(
            new FailureDetail(
                codeOf(status),
                service,
                operation.name(),
                url
                    + " returned HTTP status "
                    + status
                    + " without the expected reply or a problem document",
                List.of(),
                refused ? Started.NO : Started.MAYBE,
                retryAfter(response.headers())))
        .withAdvice(
            status / 100 == 3
                ? "Redirects are not followed, so configure the final URL."
                : "Check the URL and any proxy. If the node uses errorResponses, return defaultResponse() to requests that accept "
                    + PROBLEM
                    + "."
                    + (status == 404 ? " " + routeAdvice() : ""),
            null);
  }

  private static FailureCode codeOf(int status) {
    return switch (status) {
      case 301, 302, 303, 307, 308, 404, 405 -> FailureCode.NOT_FOUND;
      case 401 -> FailureCode.UNAUTHENTICATED;
      case 403 -> FailureCode.FORBIDDEN;
      case 413 -> FailureCode.BODY_TOO_LARGE;
      case 429 -> FailureCode.RATE_LIMIT;
      case 408, 502, 503, 504, 520 -> FailureCode.ENDPOINT_LOST;
      default ->
          status / 100 == 2
              ? FailureCode.REPLY_NOT_READABLE
              : status / 100 == 4 ? FailureCode.BAD_REQUEST : FailureCode.SERVICE_FAILED;
    };
  }

  /** Returns the delay in {@code Retry-After}. A date counts from the response's {@code Date}. */
  static @Nullable Duration retryAfter(HttpHeaders headers) {
    String value = headers.firstValue("retry-after").orElse("");
    if (value.matches("\\d{0,9}")) {
      return value.isEmpty() ? null : Duration.ofSeconds(Long.parseLong(value));
    }
    try {
      Duration delay = Duration.between(date(headers.firstValue("date").orElse("")), date(value));
      return delay.isNegative() ? Duration.ZERO : delay;
    } catch (DateTimeException invalid) {
      return null;
    }
  }

  private static Instant date(String text) {
    return DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from);
  }

  private static boolean hasType(HttpHeaders headers, String type) {
    return headers.firstValue("content-type").orElse("").toLowerCase(Locale.ROOT).startsWith(type);
  }

  MeshFailure notSerializable(CodecException cause) {
    return failure(
        FailureCode.NOT_SERIALIZABLE,
        Started.NO,
        String.valueOf(cause.getMessage()),
        FailureCode.NOT_SERIALIZABLE.fix());
  }

  /** Returns a failure that the client has detected. The advice replaces that of the code. */
  MeshFailure failure(FailureCode code, Started started, String message, String advice) {
    return failure(code, started, message, advice, null);
  }

  MeshFailure failure(
      FailureCode code, Started started, String message, String advice, @Nullable Throwable cause) {
    return MeshFailure.of(
            new FailureDetail(code, service, operation.name(), message, List.of(), started, null))
        .withAdvice(advice, cause);
  }

  /**
   * Returns the failure of a call's last attempt with the outcome of all attempts, and without the
   * token.
   */
  static MeshFailure summarize(
      MeshFailure last, List<Attempt> attempts, Started started, String token) {
    FailureDetail detail = last.detail();
    String message =
        token.isEmpty() ? detail.message() : detail.message().replace(token, "<token>");
    return create(
            new FailureDetail(
                last.code(),
                last.service(),
                last.operation(),
                message,
                attempts,
                started,
                detail.retryAfterOrNull(),
                null,
                detail.limitOrNull()),
            last instanceof DeadlineExceeded exceeded ? exceeded.phase() : Phase.SENT,
            last instanceof InvalidRequest invalid ? invalid.fieldErrors() : List.of(),
            last.getCause())
        .withAdvice(last.advice(), last.getCause());
  }

  private static MeshFailure create(
      FailureDetail detail, Phase phase, List<FieldError> fields, @Nullable Throwable error) {
    MeshFailure failure = MeshFailure.of(detail);
    if (failure instanceof Rejected rejected) {
      return rejected.withError(detail.message(), error);
    }
    if (failure instanceof InvalidRequest) {
      return new InvalidRequest(detail, fields);
    }
    return failure instanceof DeadlineExceeded ? new DeadlineExceeded(detail, phase) : failure;
  }
}
