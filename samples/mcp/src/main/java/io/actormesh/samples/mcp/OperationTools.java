package io.actormesh.samples.mcp;

import static io.actormesh.samples.mcp.RpcException.INTERNAL_ERROR;
import static io.actormesh.samples.mcp.RpcException.INVALID_PARAMS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.actormesh.runtime.ingress.RouteRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * The operations that are available as tools. Their descriptions and schemas come from the OpenAPI
 * document. A call is forwarded to the operation's default route, so it is subject to the access
 * rules, validation and limits of that route.
 */
final class OperationTools {
  private static final JsonMapper JSON = new JsonMapper();
  private static final String COMPONENTS = "#/components/schemas/";
  private static final long READ_TIMEOUT_MILLIS = 30_000;
  private static final long MAX_REPLY_BYTES = 8 * 1024 * 1024;

  /** The paths of the default routes, by the name of the tool. */
  private final Map<String, String> paths = new TreeMap<>();

  /**
   * Selects the operations. {@code tickets/open} becomes the tool {@code tickets_open}.
   *
   * @param operations exposed operations that have a default route and no streams
   */
  OperationTools(String... operations) {
    for (String operation : operations) {
      paths.put(operation.replaceAll("[/-]", "_"), "/" + operation);
    }
  }

  /** Returns the result of {@code tools/list}, including tools that the client may not call. */
  ObjectNode list(RouteRequest request) throws Exception {
    Reply reply = forward(request, HttpRequest.GET("/openapi.json"));
    if (!reply.succeeded()) {
      throw new RpcException(
          200,
          INTERNAL_ERROR,
          "The tools' schemas are unavailable. Set actormesh.ingress.openapi.enabled = on, and allow this client to GET /openapi.json. The response was: "
              + reply.body());
    }
    JsonNode document = JSON.readTree(reply.body());
    ObjectNode result = JSON.createObjectNode();
    ArrayNode tools = result.putArray("tools");
    for (Map.Entry<String, String> tool : paths.entrySet()) {
      JsonNode operation = document.path("paths").path(tool.getValue()).path("post");
      if (operation.isMissingNode()) {
        throw new RpcException(
            200,
            INTERNAL_ERROR,
            "The tool "
                + tool.getKey()
                + " needs the default route POST "
                + tool.getValue()
                + ". Check the operation's name, and expose its service.");
      }
      tools
          .addObject()
          .put("name", tool.getKey())
          .put("description", operation.path("description").asText())
          .set("inputSchema", inputSchema(operation, document.at("/components/schemas")));
    }
    return result;
  }

  /** Returns the result of {@code tools/call}. A problem document becomes a tool error. */
  ObjectNode call(RouteRequest request, JsonNode params) throws Exception {
    String name = params.path("name").asText();
    String path = paths.get(name);
    if (path == null) {
      throw new RpcException(
          200,
          INVALID_PARAMS,
          "Unknown tool: '" + name + "' (expected: one of " + paths.keySet() + ")");
    }
    String arguments = params.hasNonNull("arguments") ? params.get("arguments").toString() : "{}";
    Reply reply =
        forward(
            request, HttpRequest.POST(path).withEntity(ContentTypes.APPLICATION_JSON, arguments));
    ObjectNode result = JSON.createObjectNode().put("isError", !reply.succeeded());
    String text = reply.body().isEmpty() ? "The call has been accepted." : reply.body();
    result.putArray("content").addObject().put("type", "text").put("text", text);
    return result;
  }

  /**
   * Returns the schema of the request body as a self-contained one. The schemas that it refers to
   * go into {@code $defs}, because a recursive type cannot be inlined.
   */
  static ObjectNode inputSchema(JsonNode operation, JsonNode components) {
    JsonNode body = operation.at("/requestBody/content/application~1json/schema");
    if (body.has("$ref")) {
      body = components.path(body.get("$ref").asText().substring(COMPONENTS.length()));
    }
    ObjectNode schema = body.isObject() ? body.deepCopy() : JSON.createObjectNode();
    Deque<JsonNode> references = new ArrayDeque<>(schema.findParents("$ref"));
    while (!references.isEmpty()) {
      ObjectNode reference = (ObjectNode) references.remove();
      String name = reference.get("$ref").asText().substring(COMPONENTS.length());
      reference.put("$ref", "#/$defs/" + name);
      if (!schema.path("$defs").has(name)) {
        JsonNode definition = components.get(name).deepCopy();
        schema.withObjectProperty("$defs").set(name, definition);
        references.addAll(definition.findParents("$ref"));
      }
    }
    return schema.put("type", "object");
  }

  private static Reply forward(RouteRequest request, HttpRequest other) throws Exception {
    HttpResponse response = request.forward(other).toCompletableFuture().get();
    var body = response.entity().toStrict(READ_TIMEOUT_MILLIS, MAX_REPLY_BYTES, request.system());
    return new Reply(
        response.status().isSuccess(), body.toCompletableFuture().get().getData().utf8String());
  }

  private record Reply(boolean succeeded, String body) {}
}
