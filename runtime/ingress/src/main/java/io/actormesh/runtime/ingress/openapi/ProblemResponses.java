package io.actormesh.runtime.ingress.openapi;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.ReplyKind;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.ingress.problem.RetryStatuses;
import io.actormesh.runtime.ingress.route.ErrorCase;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  private static final Set<FailureCode> STREAM_CODES =
      EnumSet.of(
          FailureCode.STREAM_LIMIT,
          FailureCode.STREAM_UNREAD,
          FailureCode.TOO_MANY_STREAMS,
          FailureCode.ARGUMENT_FAILED);

  private final boolean secured;
  private final Optional<MappedErrors> mapped;
  private final Schemas schemas;
  private final TreeMap<String, ObjectNode> definitions = new TreeMap<>();

  ProblemResponses(ApiInfo info, Schemas schemas) {
    this.schemas = schemas;
    this.secured = !info.security().isEmpty();
    this.mapped = info.errors();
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
    Map<String, ObjectNode> described = new TreeMap<>();
    byStatus.forEach(
        (status, codes) ->
            described.put(status.toString(), withErrors(definition(status, codes), status, route)));
    mapped
        .map(errors -> errors.describe(described, schemas))
        .orElse(described)
        .forEach(
            (status, definition) -> {
              if (responses.get(status) instanceof ObjectNode reply) {
                merge(reply, definition);
              } else {
                responses.set(status, reference(status, definition));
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
    ObjectNode content = reply.withObjectProperty("content");
    for (Map.Entry<String, JsonNode> media : problem.withObjectProperty("content").properties()) {
      JsonNode own = content.replace(media.getKey(), media.getValue());
      if (own != null) {
        content
            .putObject(media.getKey())
            .putObject("schema")
            .putArray("anyOf")
            .add(own.get("schema"))
            .add(media.getValue().get("schema"));
      }
    }
    if (problem.has("x-codes")) {
      reply.set("x-codes", problem.get("x-codes"));
    }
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
      return route.deduplicated();
    }
    return switch (code.httpStatus()) {
      case 401 -> secured;
      case 403 ->
          secured || (code == FailureCode.FORBIDDEN && route.request().content().isPresent());
      case 499 -> false;
      case 406 -> route.sendsElements();
      case 422 -> route.operation().replyKind() == ReplyKind.STATUS;
      default ->
          !NON_ROUTE_CODES.contains(code)
              && (route.takesBody() || !BODY_CODES.contains(code))
              && (streams || !STREAM_CODES.contains(code));
    };
  }

  /**
   * Returns a reference to the response for the given status. Routes with the same codes share one
   * definition.
   */
  private ObjectNode reference(String status, ObjectNode definition) {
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
    try (InputStream json = ProblemResponses.class.getResourceAsStream("problem-schema.json")) {
      return (ObjectNode) JsonTrees.tree(requireNonNull(json).readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ObjectNode enumSchema(String description, String... values) {
    return JsonTrees.object("type", "string")
        .put("description", description)
        .set("enum", JsonTrees.array(List.of(values)));
  }
}
