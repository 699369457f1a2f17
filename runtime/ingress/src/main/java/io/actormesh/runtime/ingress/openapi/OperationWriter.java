package io.actormesh.runtime.ingress.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.actormesh.runtime.codec.json.JsonSamples;
import io.actormesh.runtime.codec.json.JsonText;
import io.actormesh.runtime.codec.mapping.JsonField;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.ingress.route.HeaderParameter;
import io.actormesh.runtime.ingress.route.InputLimits;
import io.actormesh.runtime.ingress.route.RouteRestrictions;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Describes a route as an OpenAPI operation. */
final class OperationWriter {
  private static final Pattern AFTER_DASH = Pattern.compile("-(.)");

  private final ApiInfo info;
  private final Schemas schemas;
  private final ProblemResponses problems;
  private final Javadocs docs;
  private final JsonSamples samples = new JsonSamples();
  private final ReplyWriter replies;
  private final Set<String> ids = new HashSet<>();

  OperationWriter(ApiInfo info, Schemas schemas, ProblemResponses problems, Javadocs docs) {
    this.info = info;
    this.schemas = schemas;
    this.problems = problems;
    this.docs = docs;
    this.replies = new ReplyWriter(schemas, docs, samples);
  }

  /**
   * Returns the OpenAPI operation object for a route.
   *
   * @param pathNames the names of the path parameters as they appear in the document, in order
   */
  ObjectNode write(ApiRoute route, List<String> pathNames) {
    Operation<?> operation = route.operation();
    ObjectNode node = JsonTrees.object("operationId", route.id().orElseGet(() -> id(route)));
    node.putArray("tags").add(route.service());
    Optional<String> text = docs.of(operation.messageType());
    text.ifPresent(all -> node.put("summary", firstSentence(all)));
    Schemas.withDescription(node, text);
    if (operation.messageType().isAnnotationPresent(Deprecated.class)) {
      node.put("deprecated", true);
    }
    Optional<JsonNode> example = samples.message(operation).map(JsonTrees::tree);
    node.set("parameters", parameters(route, pathNames, example));
    body(route, example).ifPresent(body -> node.set("requestBody", withLimits(route, body)));
    ObjectNode responses = JsonTrees.object();
    replies.addTo(responses, route);
    if (route.isStreaming()
        && route.request().content().isEmpty()
        && route.response().body().isEmpty()
        && !RouteRestrictions.hidesReplyData(route.operation(), route.response())) {
      addWebSocket(route, node, responses);
    }
    problems.addTo(responses, route);
    node.set("responses", responses);
    // These extension fields identify the service and operation that the route calls.
    node.put("x-service", route.service()).put("x-operation", operation.name());
    return node;
  }

  /** Keeps the derived IDs from using a declared one. */
  void reserveId(String id) {
    ids.add(id);
  }

  private String id(ApiRoute route) {
    boolean conventional = route.path().equals("/" + route.service() + "/" + route.operation());
    String id =
        toCamelCase(route.service())
            + "_"
            + toCamelCase(route.operation().name())
            + (conventional ? "" : "_" + route.method().toLowerCase(java.util.Locale.ROOT));
    String unique = id;
    for (int number = 2; !ids.add(unique); number++) {
      unique = id + number;
    }
    return unique;
  }

  private static String toCamelCase(String kebab) {
    return AFTER_DASH.matcher(kebab).replaceAll(dash -> dash.group(1).toUpperCase(Locale.ROOT));
  }

  private static String firstSentence(String text) {
    int end = text.indexOf(". ");
    int paragraph = text.indexOf("\n\n");
    int stop = end < 0 ? paragraph : paragraph < 0 ? end + 1 : Math.min(end + 1, paragraph);
    return stop < 0 ? text : text.substring(0, stop);
  }

  private ArrayNode parameters(ApiRoute route, List<String> pathNames, Optional<JsonNode> example) {
    ArrayNode parameters = JsonTrees.object().arrayNode();
    for (int i = 0; i < pathNames.size(); i++) {
      String name = route.pathParameters().get(i);
      ObjectNode parameter =
          route.request().isKeyOnly(name, route.operation().message())
              ? entityKey(name)
              : parameter(route, component(route, name), example);
      parameters.add(
          parameter.put("name", pathNames.get(i)).put("in", "path").put("required", true));
    }
    for (String name : route.queryParameters()) {
      Component component = component(route, name);
      ObjectNode parameter = parameter(route, component, example).put("in", "query");
      if (route.request().commaSeparated().contains(name)) {
        parameter.put("style", "form").put("explode", false);
      }
      parameters.add(parameter.put("required", isRequired(route, component)));
    }
    for (HeaderParameter header : route.request().headers()) {
      if (route.ranges().offset().equals(Optional.of(header.component()))) {
        continue;
      }
      Component component = component(route, header.component());
      ObjectNode parameter = parameter(route, component, example).put("name", header.name());
      if (!header.cookie()
          && JsonText.denotesInstant(component.shape())
          && header.name().regionMatches(true, 0, "If-", 0, 3)) {
        parameter
            .put("example", "Mon, 04 May 2026 10:00:00 GMT")
            .set("schema", JsonTrees.object("type", "string"));
      }
      parameters.add(
          parameter.put("in", header.location()).put("required", isRequired(route, component)));
    }
    if (route.ranges().offset().isPresent()) {
      // Like the headers of preconditions, Range is otherwise left to the HTTP client.
      ObjectNode range = JsonTrees.object("name", "Range").put("in", "header");
      range.putObject("schema").put("type", "string");
      parameters.add(range.put("description", "One range of bytes, such as bytes=1000-."));
    }
    if (!route.bindsHeader("Last-Event-ID")) {
      route.lastEventId().ifPresent(name -> parameters.add(lastEventId(field(route, name))));
    }
    OpenApiHeaders.addParameters(parameters, info, route);
    return parameters;
  }

  private static ObjectNode entityKey(String name) {
    ObjectNode parameter =
        JsonTrees.object("name", name).put("description", "The key of the entity.");
    parameter.putObject("schema").put("type", "string");
    return parameter.put("example", "key-1");
  }

  private ObjectNode lastEventId(JsonField component) {
    ObjectNode parameter =
        JsonTrees.object("name", "Last-Event-ID")
            .put("in", "header")
            .put(
                "description",
                "The ID of the last event that the client received. Overrides any other value of '"
                    + component.name()
                    + "'.");
    parameter.set("schema", schemas.ofParameter(component.shape()));
    return parameter.put("required", false);
  }

  private ObjectNode parameter(ApiRoute route, Component component, Optional<JsonNode> example) {
    JsonField field = field(route, component.name());
    ObjectNode parameter = JsonTrees.object("name", field.name());
    Schemas.withDescription(parameter, docs.of(route.operation().messageType(), component.name()));
    parameter.set("schema", schemas.ofParameter(route.operation().message(), component.name()));
    example
        .filter(message -> field.inRequests())
        .map(message -> message.get(field.name()))
        .ifPresent(value -> parameter.set("example", value));
    return parameter;
  }

  private JsonField field(ApiRoute route, String component) {
    return schemas.field(route.operation().message(), component);
  }

  private boolean isRequired(ApiRoute route, Component component) {
    return component.required() || field(route, component.name()).required();
  }

  private static Component component(ApiRoute route, String name) {
    return route.operation().message().components().stream()
        .filter(component -> component.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private Optional<ObjectNode> body(ApiRoute route, Optional<JsonNode> example) {
    Operation<?> operation = route.operation();
    if (!route.takesBody()) {
      return Optional.empty();
    }
    if (route.request().content().isPresent()) {
      return Optional.of(FormBodies.describe(route, schemas));
    }
    if (operation.argumentElement().isPresent()) {
      return Optional.of(streamBody(operation.argumentElement().get()));
    }
    if (route.request().body().isPresent()) {
      return Optional.of(componentBody(route, component(route, route.request().body().get())));
    }
    List<JsonField> fields =
        schemas.mapping(operation.message()).fields().stream()
            .filter(field -> field.inRequests() && !route.binds(field.javaName()))
            .toList();
    ObjectNode media = JsonTrees.object();
    media.set("schema", schemas.body(operation.message(), route.method(), fields));
    example.ifPresent(
        message -> media.set("example", ((ObjectNode) message.deepCopy()).retain(names(fields))));
    ObjectNode body = JsonTrees.object();
    body.set("content", JsonTrees.object().set(ReplyWriter.JSON, media));
    return Optional.of(body.put("required", fields.stream().anyMatch(JsonField::required)));
  }

  /** Appends the limits of the operation to the description of a request body. */
  private static ObjectNode withLimits(ApiRoute route, ObjectNode body) {
    InputLimits limits = route.request().limits();
    StringBuilder text = new StringBuilder(body.path("description").asText());
    limits
        .maxBytes()
        .ifPresent(max -> text.append(" Uploads of more than " + max + " bytes are rejected."));
    if (route.request().content().isEmpty() && !limits.mediaTypes().isEmpty()) {
      text.append(
          " The file's media type must be " + String.join(" or ", limits.mediaTypes()) + ".");
    }
    return text.isEmpty() ? body : body.put("description", text.toString().strip());
  }

  private ObjectNode componentBody(ApiRoute route, Component component) {
    ObjectNode body = JsonTrees.object();
    Schemas.withDescription(body, docs.of(route.operation().messageType(), component.name()));
    body.set("content", JsonTrees.object().set(ReplyWriter.JSON, media(component.shape())));
    return body.put("required", isRequired(route, component));
  }

  private static List<String> names(List<JsonField> fields) {
    return fields.stream().map(JsonField::name).toList();
  }

  private ObjectNode media(Shape shape) {
    return replies.media(shape, samples.requestValue(shape));
  }

  private ObjectNode streamBody(Shape element) {
    ObjectNode body = JsonTrees.object("description", "A stream with one element per line.");
    body.set("content", JsonTrees.object().set(ReplyWriter.NDJSON, media(element)));
    return body.put("required", true);
  }

  /**
   * Describes the route's WebSocket in the extension field {@code x-websocket}, because OpenAPI
   * does not support WebSockets. Only GET routes list the 101 response, because only a GET request
   * can be upgraded.
   */
  private void addWebSocket(ApiRoute route, ObjectNode node, ObjectNode responses) {
    ObjectNode socket = JsonTrees.object("method", "GET");
    Operation<?> operation = route.operation();
    operation.argumentElement().ifPresent(sent -> socket.set("sends", schemas.of(sent)));
    operation
        .replyElement()
        .or(operation::reply)
        .filter(received -> !(received instanceof Shape.Nothing))
        .ifPresent(received -> socket.set("receives", schemas.of(received)));
    node.set("x-websocket", socket);
    if (route.method().equals("GET")) {
      responses.set(
          "101",
          ReplyWriter.response(
              "The connection was upgraded to a WebSocket. Each text message contains one element.",
              JsonTrees.object()));
    }
  }
}
