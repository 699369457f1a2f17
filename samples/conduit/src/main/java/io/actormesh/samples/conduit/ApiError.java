package io.actormesh.samples.conduit;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FieldError;
import io.actormesh.runtime.ingress.HttpFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** A rejected request. The API reports every failure as lists of messages by subject. */
final class ApiError extends RuntimeException {
  private static final long serialVersionUID = 1L;

  final int status;
  final String subject;

  ApiError(int status, String subject, String message) {
    super(message);
    this.status = status;
    this.subject = subject;
  }

  static HttpResponse respond(HttpFailure failure) {
    int status = failure.status() == 400 ? 422 : failure.status();
    Map<String, List<String>> errors = new TreeMap<>();
    for (FieldError each : failure.fieldErrors()) {
      String name = each.field().substring(each.field().indexOf('.') + 1);
      errors.computeIfAbsent(name, any -> new ArrayList<>()).add(each.message());
    }
    if (failure.error().orElse(null) instanceof ApiError error) {
      status = error.status;
      errors.put(error.subject, List.of(failure.detail()));
    } else if (failure.code() == FailureCode.UNAUTHENTICATED) {
      errors.put("token", List.of("is missing"));
    } else if (errors.isEmpty()) {
      errors.put("request", List.of(failure.detail()));
    }
    return failure.respond(status, Map.of("errors", errors));
  }
}
