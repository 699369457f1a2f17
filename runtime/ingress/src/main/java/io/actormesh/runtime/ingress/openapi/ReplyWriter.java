package io.actormesh.runtime.ingress.openapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.actormesh.runtime.codec.json.JsonSamples;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.ingress.route.HeaderTemplate;
import io.actormesh.runtime.ingress.route.ResponseCase;
import io.actormesh.runtime.ingress.route.ResponseContent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Describes the responses that a route creates from the service's replies. */
final class ReplyWriter {
  static final String JSON = "application/json";
  static final String NDJSON = "application/x-ndjson";

  /** The supported media types for streams, starting with the preferred type. */
  private static final List<String> STREAM_MEDIA_TYPES =
      List.of(NDJSON, "application/jsonl", "text/event-stream");

  private final Schemas schemas;
  private final Javadocs docs;
  private final JsonSamples samples;

  ReplyWriter(Schemas schemas, Javadocs docs, JsonSamples samples) {
    this.schemas = schemas;
    this.docs = docs;
    this.samples = samples;
  }

  /** Adds a response for each status that a reply can have to the {@code responses} object. */
  void addTo(ObjectNode responses, ApiRoute route) {
    Operation<?> operation = route.operation();
    if (route.sendsElements()) {
      responses.set("200", response("A stream of elements.", streamContent(operation)));
      return;
    }
    List<ResponseCase> declared = route.response().cases();
    List<ResponseCase> all = declared.isEmpty() ? List.of(ResponseCase.of(operation)) : declared;
    all.stream()
        .collect(Collectors.groupingBy(ResponseCase::status, TreeMap::new, Collectors.toList()))
        .forEach((status, cases) -> responses.set(status.toString(), response(route, cases)));
    if (route.ranges().enabled()) {
      ObjectNode part = responses.withObjectProperty("200").deepCopy();
      part.withObjectProperty("headers")
          .putObject("Content-Range")
          .putObject("schema")
          .put("type", "string");
      responses.putIfAbsent(
          "206", part.put("description", "The bytes that the Range header selects."));
      responses.putIfAbsent(
          "416", response("The range starts after the end of the file.", JsonTrees.object()));
    }
    if (route.isConditional()) {
      responses.putIfAbsent("304", response("The client's copy is current.", JsonTrees.object()));
      responses.putIfAbsent(
          "412", response("A precondition of the request has failed.", JsonTrees.object()));
    }
  }

  private ObjectNode response(ApiRoute route, List<ResponseCase> cases) {
    Operation<?> operation = route.operation();
    String text =
        cases.stream()
            .map(reply -> description(operation, reply))
            .distinct()
            .collect(Collectors.joining("\n\n"));
    List<Shape> bodies = cases.stream().flatMap(c -> c.body().stream()).distinct().toList();
    Optional<ResponseContent> declared = route.response().body().filter(any -> !bodies.isEmpty());
    ObjectNode response =
        response(text, declared.map(this::content).orElseGet(() -> content(bodies)));
    Map<String, ObjectNode> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    declared
        .flatMap(ResponseContent::fileName)
        .ifPresent(name -> headers.put(name.name(), header(name)));
    for (ResponseCase reply : cases) {
      reply.headers().forEach(header -> headers.putIfAbsent(header.name(), header(header)));
    }
    response.withObjectProperty("headers").setAll(headers);
    return response;
  }

  private String description(Operation<?> operation, ResponseCase reply) {
    if (operation.oneWay()) {
      return "The one-way message was accepted for processing.";
    }
    if (reply.type() == ResponseCase.EMPTY) {
      return "The requested resource does not exist. The response has no body.";
    }
    if (reply.body().isPresent()) {
      return docs.of(reply.body().get().rawType()).orElse("The service's reply.");
    }
    return reply.status() < 300
        ? "The operation succeeded and has no response body."
        : docs.of(reply.type()).orElse("The service's reply. The response has no body.");
  }

  private ObjectNode content(ResponseContent declared) {
    String type =
        declared.mediaType().map(template -> template.constantValue().orElse("*/*")).orElse(JSON);
    return JsonTrees.object()
        .set(
            type,
            switch (declared.kind()) {
              case JSON -> media(declared.shape());
              case TEXT -> JsonTrees.object().set("schema", JsonTrees.object("type", "string"));
              case BYTES -> JsonTrees.object().set("schema", FormBodies.binary());
            });
  }

  private ObjectNode content(List<Shape> bodies) {
    ObjectNode content = JsonTrees.object();
    if (bodies.size() == 1) {
      content.set(JSON, media(bodies.get(0)));
    } else if (bodies.size() > 1) {
      // The bodies have no discriminator and can match several schemas, which oneOf would forbid.
      ArrayNode alternatives = content.putObject(JSON).putObject("schema").putArray("anyOf");
      bodies.forEach(body -> alternatives.add(schemas.of(body)));
    }
    return content;
  }

  /** Describes a header without its value, because the document is served to anonymous clients. */
  private static ObjectNode header(HeaderTemplate header) {
    ObjectNode schema = JsonTrees.object("type", "string");
    if (header.name().equalsIgnoreCase("Location")) {
      schema.put("format", "uri-reference");
    }
    return JsonTrees.object().set("schema", schema);
  }

  /**
   * Returns the content types of a streaming response. Each streaming media type is described by
   * the schema of one element. The JSON array of all elements is listed first, because client
   * generators support it.
   */
  private ObjectNode streamContent(Operation<?> operation) {
    Shape element = operation.replyElement().orElseThrow();
    ObjectNode content = JsonTrees.object();
    ObjectNode array = JsonTrees.object("type", "array");
    array.set("items", schemas.of(element));
    content.set(JSON, JsonTrees.object().set("schema", array));
    STREAM_MEDIA_TYPES.forEach(type -> content.set(type, media(element)));
    return content;
  }

  private ObjectNode media(Shape shape) {
    return media(shape, samples.value(shape));
  }

  /** Returns a media type object with the schema of the shape and an example. */
  ObjectNode media(Shape shape, Optional<byte[]> example) {
    ObjectNode media = JsonTrees.object();
    media.set("schema", schemas.of(shape));
    example.map(JsonTrees::tree).ifPresent(tree -> media.set("example", tree));
    return media;
  }

  static ObjectNode response(String description, ObjectNode content) {
    ObjectNode response = JsonTrees.object("description", description);
    response.set("headers", OpenApiHeaders.responses());
    if (!content.isEmpty()) {
      response.set("content", content);
    }
    return response;
  }
}
