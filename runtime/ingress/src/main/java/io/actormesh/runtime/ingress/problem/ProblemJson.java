package io.actormesh.runtime.ingress.problem;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.actormesh.runtime.failure.Attempt;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FieldError;
import io.actormesh.runtime.failure.Started;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;

/** Writes problem documents (RFC 9457). */
public final class ProblemJson {

  private static final JsonFactory JSON = new JsonFactory();
  private static final String TYPE_PREFIX = "urn:actormesh:error:";

  private ProblemJson() {}

  public static byte[] write(ProblemDetails problem, String requestId) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(512);
    try (JsonGenerator json = JSON.createGenerator(bytes)) {
      json.writeStartObject();
      writeStandardMembers(problem, json);
      writeExtensionMembers(problem, requestId, json);
      json.writeEndObject();
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to write JSON to a byte array", e);
    }
    return bytes.toByteArray();
  }

  private static void writeStandardMembers(ProblemDetails problem, JsonGenerator json)
      throws IOException {
    json.writeStringField("type", TYPE_PREFIX + problem.code().code());
    json.writeStringField("title", problem.code().meaning());
    json.writeNumberField("status", problem.status());
    json.writeStringField("detail", problem.detail());
  }

  private static void writeExtensionMembers(
      ProblemDetails problem, String requestId, JsonGenerator json) throws IOException {
    json.writeStringField("code", problem.code().code());
    if (!problem.service().isEmpty()) {
      json.writeStringField("service", problem.service());
    }
    if (!problem.operation().isEmpty()) {
      json.writeStringField("operation", problem.operation());
    }
    if (problem.path() != null) {
      json.writeStringField("path", problem.path());
    }
    writeErrors(problem, json);
    json.writeStringField("started", lower(problem.started()));
    if (problem.phase() != null) {
      json.writeStringField("phase", lower(problem.phase()));
    }
    if (!problem.attempts().isEmpty()) {
      writeAttempts(problem, json);
    }
    if (problem.limit() != null) {
      json.writeObjectFieldStart("limit");
      json.writeStringField("name", problem.limit().name());
      json.writeNumberField("value", problem.limit().value());
      json.writeEndObject();
    }
    json.writeStringField("fix", fix(problem));
    json.writeStringField("requestId", requestId);
  }

  /** Returns the most specific advice that invites no retry of a request that may have run. */
  private static String fix(ProblemDetails problem) {
    FailureCode code = problem.code();
    if (problem.status() == RetryStatuses.UNKNOWN_OUTCOME && code.started() == Started.NO) {
      return "The request may have taken effect. Check its outcome before you send it again.";
    }
    if (problem.fix() != null) {
      return problem.fix();
    }
    if (code == FailureCode.BAD_REQUEST && problem.path() == null && problem.fields().isEmpty()) {
      return "Correct the request; the problem's detail describes the error.";
    }
    // The advice of these codes assumes their most common limit.
    String limit = problem.limit() == null ? "" : problem.limit().name();
    if (code.fix().contains(limit)) {
      return code.fix();
    }
    String raise = "raise the limit " + limit + ".";
    return switch (code) {
      case BODY_TOO_LARGE -> "Send a smaller body, or " + raise;
      case BODY_TIMEOUT -> "Send the body without long pauses, or " + raise;
      case REPLY_TOO_LARGE ->
          "Return a smaller reply, or " + raise + " The service has already processed the call.";
      case DEADLINE ->
          problem.phase() == null ? "Make the service respond sooner, or " + raise : code.fix();
      case INGRESS_LIMIT ->
          "Retry after the suggested delay, or "
              + (limit.startsWith("memory.") ? "give the node a larger heap." : raise);
      default -> code.fix();
    };
  }

  private static void writeErrors(ProblemDetails problem, JsonGenerator json) throws IOException {
    if (!problem.fields().isEmpty()) {
      json.writeArrayFieldStart("errors");
      for (FieldError error : problem.fields()) {
        json.writeStartObject();
        json.writeStringField("field", error.field());
        json.writeStringField("message", error.message());
        json.writeEndObject();
      }
      json.writeEndArray();
    }
    if (problem.error() != null) {
      json.writeStringField("error", problem.error().name());
      json.writeFieldName("data");
      json.writeRawValue(problem.error().json());
    }
  }

  private static void writeAttempts(ProblemDetails problem, JsonGenerator json) throws IOException {
    json.writeArrayFieldStart("attempts");
    for (Attempt attempt : problem.attempts()) {
      json.writeStartObject();
      json.writeStringField("endpoint", attempt.endpoint());
      json.writeNumberField("elapsedMs", attempt.elapsed().toMillis());
      json.writeStringField("code", attempt.code().code());
      json.writeStringField("started", lower(attempt.started()));
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static String lower(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
