package io.actormesh.runtime.admin;

import io.actormesh.runtime.controller.PolicyOutcome;
import io.actormesh.runtime.controller.PolicyPreview;
import io.actormesh.runtime.failure.FailureCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/** Converts the outcome of a policy change into an HTTP response. */
final class PolicyReplies {

  private static final String NOT_PERSISTED_WARNING =
      "No node has saved the policy to disk, so it will be lost if all nodes stop. Set"
          + " actormesh.policies.directory (MESH_POLICIES_DIR) to a writable directory.";

  private PolicyReplies() {}

  /**
   * Creates the HTTP response for the outcome of a policy change.
   *
   * @param name the name of the policy
   */
  static HttpResponse of(String name, PolicyOutcome outcome, String path) {
    String detail = String.join("\n", outcome.problems());
    return switch (outcome.status()) {
      case ACCEPTED -> {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("name", name);
        body.put("revision", outcome.revision());
        body.put("applied", outcome.applied().size() + "/" + outcome.nodes());
        body.put("missing", outcome.missing());
        body.put("kept", outcome.kept() + "/" + outcome.nodes());
        List<String> warnings = new ArrayList<>(outcome.warnings());
        if (outcome.kept() == 0) {
          warnings.add(NOT_PERSISTED_WARNING);
        }
        body.put("warnings", warnings);
        yield JsonResponses.json(outcome.missing().isEmpty() ? 200 : 202, body)
            .addHeader(etag(outcome.revision()));
      }
      case CONFLICT -> JsonResponses.problem(FailureCode.POLICY_CONFLICT, 412, detail, path);
      case INVALID -> JsonResponses.problem(FailureCode.BAD_REQUEST, 422, detail, path);
      case UNAVAILABLE -> JsonResponses.problem(FailureCode.NO_MAJORITY, 503, detail, path);
    };
  }

  /** Creates the HTTP response for a dry run that was compared with the given revision. */
  static HttpResponse of(PolicyPreview preview, long revision) {
    Map<String, Object> body = new LinkedHashMap<>();
    body.put("problems", preview.problems());
    body.put("warnings", preview.warnings());
    body.put("differences", preview.differences());
    body.put("missing", preview.missing());
    body.put("revision", revision);
    return JsonResponses.json(preview.problems().isEmpty() ? 200 : 422, body);
  }

  /**
   * Returns the {@code ETag} header for a revision. Clients send its value back in {@code
   * If-Match}.
   */
  static HttpHeader etag(long revision) {
    return RawHeader.create("ETag", "\"" + revision + "\"");
  }
}
