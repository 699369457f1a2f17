package io.actormesh.runtime.ingress.openapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.ReplyKind;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.ingress.problem.RetryStatuses;
import io.actormesh.runtime.ingress.route.ErrorCase;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Describes the error responses of a route. */
final class ProblemResponses {
  static final String SCHEMA = "Problem";

  private static final String MEDIA_TYPE = "application/problem+json";

  /**
   * The failure codes that are not documented for routes, because they apply only to unmatched
   * requests, the admin API or canceled requests.
   */
  private static final Set<FailureCode> NON_ROUTE_CODES =
      EnumSet.of(
          FailureCode.UNKNOWN_SERVICE,
          FailureCode.UNKNOWN_NODE,
          FailureCode.POLICY_CONFLICT,
          FailureCode.VIEW_UNAVAILABLE,
          FailureCode.VIEW_BEHIND,
          FailureCode.STEP_ABANDONED,
          FailureCode.NOT_FOUND,
          FailureCode.METHOD_NOT_ALLOWED,
          FailureCode.CANCELLED);

  private static final Set<FailureCode> BODY_CODES =
      EnumSet.of(FailureCode.BODY_TOO_LARGE, FailureCode.BODY_TIMEOUT, FailureCode.MEDIA_TYPE);

  private static final Set<FailureCode> DEDUPLICATION_CODES =
      EnumSet.of(
          FailureCode.IDEMPOTENCY_KEY_REUSED,
          FailureCode.IDEMPOTENCY_KEY_IN_USE,
          FailureCode.REPLY_LOST);

  private final boolean secured;
  private final Schemas schemas;
  private final TreeMap<String, ObjectNode> definitions = new TreeMap<>();

  ProblemResponses(boolean secured, Schemas schemas) {
    this.schemas = schemas;
    this.secured = secured;
  }

  /**
   * Adds the error responses that a route can return to its {@code responses} object, which may
   * already contain a reply with the same status.
   */
  void addTo(ObjectNode responses, ApiRoute route) {
    TreeMap<Integer, List<FailureCode>> byStatus = new TreeMap<>();
    for (FailureCode code : FailureCode.values()) {
      if (canOccur(code, route)) {
        int status =
            code == FailureCode.REJECTED ? route.response().errorStatus() : code.httpStatus();
        byStatus.computeIfAbsent(status, s -> new ArrayList<>()).add(code);
      }
    }
    for (CompositeShape error : route.operation().errors().values()) {
      ErrorCase own = route.response().errors().get(error.rawType());
      int status =
          own != null
              ? own.status()
              : ErrorStatuses.of(error.rawType(), route.response().errorStatus());
      List<FailureCode> codes = byStatus.computeIfAbsent(status, s -> new ArrayList<>());
      if (!codes.contains(FailureCode.REJECTED)) {
        codes.add(FailureCode.REJECTED);
      }
    }
    if (!route.operation().idempotent() && !route.method().equals("GET")) {
      byStatus.put(
          RetryStatuses.UNKNOWN_OUTCOME,
          Arrays.stream(FailureCode.values())
              .filter(code -> code.started() != Started.NO && canOccur(code, route))
              .filter(code -> RetryStatuses.isRetried(code.httpStatus()))
              .toList());
    }
    byStatus.forEach(
        (status, codes) -> {
          ObjectNode definition = withErrors(definition(status, codes), status, route);
          if (responses.get(status.toString()) instanceof ObjectNode reply) {
            merge(reply, definition);
          } else {
            responses.set(status.toString(), reference(status, definition));
          }
        });
  }

  /**
   * Extends the schema of a response by the names and the fields of the declared errors that have
   * its status.
   */
  private ObjectNode withErrors(ObjectNode response, int status, ApiRoute route) {
    List<ErrorCase> errors =
        route.response().errors().values().stream()
            .filter(each -> each.status() == status)
            .sorted(Comparator.comparing(ErrorCase::name))
            .toList();
    if (errors.isEmpty()) {
      return response;
    }
    ObjectNode members =
        response
            .withObjectProperty("content")
            .withObjectProperty(MEDIA_TYPE)
            .putObject("schema")
            .putArray("allOf")
            .add(JsonTrees.ref("schemas", SCHEMA))
            .addObject()
            .put("type", "object")
            .putObject("properties");
    members.set(
        "error",
        enumSchema(
            "The name of the service's error.",
            errors.stream().map(ErrorCase::name).toArray(String[]::new)));
    ArrayNode alternatives =
        members.putObject("data").put("description", "The fields of that error.").putArray("anyOf");
    for (ErrorCase error : errors) {
      ObjectNode fields =
          alternatives
              .addObject()
              .put("type", "object")
              .put("title", error.name())
              .putObject("properties");
      error.fields().forEach(field -> fields.set(field.name(), schemas.of(field.shape())));
    }
    return response;
  }

  /** Adds a problem response to a reply, because OpenAPI allows only one response per status. */
  private static void merge(ObjectNode reply, ObjectNode problem) {
    reply.put(
        "description",
        reply.path("description").asText() + "\n\n" + problem.path("description").asText());
    reply.withObjectProperty("content").setAll(problem.withObjectProperty("content"));
    reply.set("x-codes", problem.get("x-codes"));
  }

  /** Returns the shared response definitions that routes refer to. */
  ObjectNode responses() {
    ObjectNode all = JsonTrees.object();
    definitions.forEach(all::set);
    return all;
  }

  private boolean canOccur(FailureCode code, ApiRoute route) {
    boolean streams = route.operation().streamsReply() || route.operation().streamsArgument();
    if (code == FailureCode.AUTHENTICATOR_FAILED) {
      return secured;
    }
    if (DEDUPLICATION_CODES.contains(code)) {
      return route.operation().deduplicated();
    }
    return switch (code.httpStatus()) {
      case 401, 403 -> secured;
      case 499 -> false;
      case 406 -> route.operation().streamsReply();
      case 422 -> route.operation().replyKind() == ReplyKind.STATUS;
      default ->
          !NON_ROUTE_CODES.contains(code)
              && (route.takesBody() || !BODY_CODES.contains(code))
              && (streams || !code.name().startsWith("STREAM"));
    };
  }

  /**
   * Returns a reference to the response for the given status. Routes with the same codes share one
   * definition.
   */
  private ObjectNode reference(int status, ObjectNode definition) {
    for (int number = 1; ; number++) {
      String name = "Problem" + status + (number == 1 ? "" : "-" + number);
      if (definitions.computeIfAbsent(name, n -> definition).equals(definition)) {
        return JsonTrees.ref("responses", name);
      }
    }
  }

  private static ObjectNode definition(int status, List<FailureCode> codes) {
    Set<String> names = new TreeSet<>();
    codes.forEach(code -> names.add(code.code()));
    StringBuilder text = new StringBuilder();
    codes.forEach(
        code ->
            text.append("- ").append(code.code()).append(": ").append(code.meaning()).append('\n'));
    ObjectNode response = JsonTrees.object("description", text.toString().strip());
    ObjectNode headers = OpenApiHeaders.responses();
    if (status == 503 || status == 429) {
      headers.set("Retry-After", JsonTrees.ref("headers", "Retry-After"));
    }
    response.set("headers", headers);
    ObjectNode media = JsonTrees.object();
    // Use a plain $ref. If the schema had any additional keyword, client generators would create a
    // separate class for each status.
    media.set("schema", JsonTrees.ref("schemas", SCHEMA));
    media.set("example", example(codes.get(0)).put("status", status));
    response.set("content", JsonTrees.object().set(MEDIA_TYPE, media));
    response.set("x-codes", JsonTrees.array(names));
    return response;
  }

  private static ObjectNode example(FailureCode code) {
    return JsonTrees.object("type", "urn:actormesh:error:" + code.code())
        .put("title", code.meaning())
        .put("status", code.httpStatus())
        .put("detail", code.meaning())
        .put("code", code.code())
        .put("started", code.started().name().toLowerCase(java.util.Locale.ROOT))
        .put("fix", code.fix())
        .put("requestId", "8c0d5f1c7a3e42b9");
  }

  /**
   * Returns the schema of the problem document, with the RFC 9457 members and the ingress's
   * extension members.
   */
  static ObjectNode schema() {
    ObjectNode schema =
        JsonTrees.object("type", "object")
            .put(
                "description",
                "Describes why a request failed (RFC 9457) and whether it is safe to retry.");
    ObjectNode properties = JsonTrees.object();
    properties.set("type", JsonTrees.object("type", "string").put("format", "uri"));
    properties.set("title", stringSchema("A summary of the error code's meaning."));
    properties.set(
        "status", JsonTrees.object("type", "integer").put("description", "The HTTP status."));
    properties.set("detail", stringSchema("A description of this occurrence of the problem."));
    properties.set("code", stringSchema("The stable, machine-readable error code."));
    properties.set("service", stringSchema("The called service. Absent if no route matched."));
    properties.set("operation", stringSchema("The called operation. Absent if no route matched."));
    properties.set("path", stringSchema("The JSON path of the invalid part of the request."));
    properties.set(
        "started",
        enumSchema(
            "Whether the service started processing the call. If 'no', a retry is safe.",
            "no",
            "maybe",
            "yes"));
    properties.set(
        "phase",
        enumSchema(
            "The phase that the call was in when its deadline expired.",
            "unsent",
            "sent",
            "queued",
            "running"));
    ObjectNode attempts =
        JsonTrees.object("type", "array")
            .put("description", "The attempts that were made, in order.");
    attempts.set("items", attempt());
    properties.set("attempts", attempts);
    properties.set("limit", limit());
    properties.set("errors", fieldErrors());
    properties.set("fix", stringSchema("A suggestion for fixing the problem."));
    properties.set("requestId", stringSchema("The request ID, as in the X-Request-Id header."));
    schema.set("properties", properties);
    // requestId is optional, because a request that the HTTP parser rejects may not have an ID.
    schema.set("required", JsonTrees.array(List.of("type", "title", "status", "detail", "code")));
    return schema;
  }

  private static ObjectNode fieldErrors() {
    ObjectNode list =
        JsonTrees.object("type", "array").put("description", "The invalid fields of the request.");
    ObjectNode properties = list.putObject("items").put("type", "object").putObject("properties");
    properties.set("field", stringSchema("The path of the field, such as lines[2].quantity."));
    properties.set("message", stringSchema("The problem with the field."));
    return list;
  }

  private static ObjectNode limit() {
    ObjectNode limit =
        JsonTrees.object("type", "object")
            .put("description", "The limit that was reached, if any.");
    ObjectNode properties = JsonTrees.object();
    properties.set(
        "name",
        stringSchema("The name of the limit, as used in the configuration and in metrics."));
    properties.set("value", JsonTrees.object("type", "integer").put("format", "int64"));
    limit.set("properties", properties);
    return limit;
  }

  private static ObjectNode attempt() {
    ObjectNode attempt = JsonTrees.object("type", "object");
    ObjectNode properties = JsonTrees.object();
    properties.set("endpoint", JsonTrees.object("type", "string"));
    properties.set("elapsedMs", JsonTrees.object("type", "integer").put("format", "int64"));
    properties.set("code", JsonTrees.object("type", "string"));
    properties.set(
        "started",
        enumSchema("Whether the endpoint started processing the call.", "no", "maybe", "yes"));
    attempt.set("properties", properties);
    return attempt;
  }

  private static ObjectNode stringSchema(String description) {
    return JsonTrees.object("type", "string").put("description", description);
  }

  private static ObjectNode enumSchema(String description, String... values) {
    ObjectNode schema = stringSchema(description);
    ArrayNode all = schema.putArray("enum");
    Arrays.stream(values).forEach(all::add);
    return schema;
  }
}
