package io.actormesh.samples.mcp;

import static io.actormesh.samples.mcp.RpcException.HEADER_MISMATCH;
import static io.actormesh.samples.mcp.RpcException.INVALID_PARAMS;
import static io.actormesh.samples.mcp.RpcException.INVALID_REQUEST;
import static io.actormesh.samples.mcp.RpcException.METHOD_NOT_FOUND;
import static io.actormesh.samples.mcp.RpcException.PARSE_ERROR;
import static io.actormesh.samples.mcp.RpcException.UNSUPPORTED_VERSION;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.actormesh.runtime.ingress.RouteRequest;
import io.actormesh.runtime.node.RouteHandler;
import io.actormesh.runtime.node.ServiceClients;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * The Streamable HTTP transport of the Model Context Protocol, for a server that has only tools. It
 * keeps no sessions, so any node can serve any request. The ingress has already checked the
 * client's credentials.
 *
 * @param name the name that the server reports to clients
 * @param version the version that the server reports to clients
 */
record McpHandler(String name, String version, OperationTools tools) implements RouteHandler {

  /** The revision in which each request describes itself. Earlier ones have a handshake. */
  private static final String CURRENT = "2026-07-28";

  private static final List<String> REVISIONS = List.of(CURRENT, "2025-11-25", "2025-06-18");
  private static final String REVISION_HEADER = "MCP-Protocol-Version";
  private static final String META = "io.modelcontextprotocol/";

  /**
   * The origins of the pages that may call the server. The ingress also accepts any origin that
   * equals the {@code Host} header, as that of a page does after DNS rebinding.
   */
  private static final Pattern ORIGINS =
      Pattern.compile("https?://(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?");

  /** A mapper that keeps the digits of decimal arguments. */
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();

  @Override
  public HttpResponse handle(RouteRequest request, ServiceClients clients) throws Exception {
    ObjectNode reply = JSON.createObjectNode().put("jsonrpc", "2.0");
    try {
      if (!request.header("Origin").stream().allMatch(ORIGINS.asMatchPredicate())) {
        throw new RpcException(403, INVALID_REQUEST, "Origin: expected a match of " + ORIGINS);
      }
      JsonNode message = parse(request.bytes());
      if (!message.has("id")) {
        // A notification has no reply.
        return HttpResponse.create().withStatus(202);
      }
      reply.set("id", message.get("id"));
      reply.set("result", result(request, message.path("method").asText(), message.path("params")));
      return response(200, reply);
    } catch (RpcException e) {
      ObjectNode error =
          reply.putObject("error").put("code", e.code).put("message", e.getMessage());
      if (e.code == UNSUPPORTED_VERSION) {
        error.putObject("data").put("requested", revision(request)).putPOJO("supported", REVISIONS);
      }
      return response(e.status, reply);
    }
  }

  private ObjectNode result(RouteRequest request, String method, JsonNode params) throws Exception {
    boolean current =
        revision(request).equals(CURRENT) || params.path("_meta").has(META + "protocolVersion");
    if (current) {
      requireMetadata(request, method, params);
    }
    if (!REVISIONS.contains(revision(request)) && (current || !method.equals("initialize"))) {
      throw new RpcException(
          400,
          UNSUPPORTED_VERSION,
          REVISION_HEADER + ": '" + revision(request) + "' (expected: one of " + REVISIONS + ")");
    }
    return current
        ? currentResult(request, method, params)
        : earlierResult(request, method, params);
  }

  private ObjectNode currentResult(RouteRequest request, String method, JsonNode params)
      throws Exception {
    ObjectNode result =
        switch (method) {
          case "server/discover" ->
              uncached(capabilities().putPOJO("supportedVersions", REVISIONS));
          case "tools/list" -> uncached(tools.list(request));
          case "tools/call" -> tools.call(request, params);
          default -> throw new RpcException(404, METHOD_NOT_FOUND, "Method not found: " + method);
        };
    result.putObject("_meta").putPOJO(META + "serverInfo", serverInfo());
    return result.put("resultType", "complete");
  }

  private ObjectNode earlierResult(RouteRequest request, String method, JsonNode params)
      throws Exception {
    return switch (method) {
      case "initialize" -> {
        String offered = params.path("protocolVersion").asText();
        yield capabilities()
            .put("protocolVersion", REVISIONS.indexOf(offered) > 0 ? offered : REVISIONS.get(1))
            .putPOJO("serverInfo", serverInfo());
      }
      case "ping" -> JSON.createObjectNode();
      case "tools/list" -> tools.list(request);
      case "tools/call" -> tools.call(request, params);
      // In these revisions, status 404 would mean that the session has ended.
      default -> throw new RpcException(200, METHOD_NOT_FOUND, "Method not found: " + method);
    };
  }

  private static JsonNode parse(byte[] body) throws RpcException {
    JsonNode message;
    try {
      message = JSON.readTree(body);
    } catch (IOException | NumberFormatException e) {
      throw new RpcException(400, PARSE_ERROR, "The request body is not valid JSON.");
    }
    JsonNode id = message.path("id");
    if (!message.path("jsonrpc").asText().equals("2.0")
        || !message.path("method").isTextual()
        || !(id.isMissingNode() || id.isTextual() || id.isNumber())) {
      throw new RpcException(
          400, INVALID_REQUEST, "Expected one JSON-RPC 2.0 request or notification.");
    }
    return message;
  }

  /** Checks that the headers, on which a proxy may have based a decision, agree with the body. */
  private static void requireMetadata(RouteRequest request, String method, JsonNode params)
      throws RpcException {
    for (String key : List.of(META + "protocolVersion", META + "clientCapabilities")) {
      if (!params.path("_meta").has(key)) {
        throw new RpcException(400, INVALID_PARAMS, "params._meta lacks the key " + key);
      }
    }
    requireHeader(
        request, REVISION_HEADER, params.path("_meta").path(META + "protocolVersion").asText());
    requireHeader(request, "Mcp-Method", method);
    if (method.equals("tools/call")) {
      String tool = params.path("name").asText();
      String encoded =
          "=?base64?" + Base64.getEncoder().encodeToString(tool.getBytes(UTF_8)) + "?=";
      if (!request.header("Mcp-Name").orElse("").equals(encoded)) {
        requireHeader(request, "Mcp-Name", tool);
      }
    }
  }

  private static void requireHeader(RouteRequest request, String header, String expected)
      throws RpcException {
    String value = request.header(header).orElse("");
    if (!value.equals(expected)) {
      throw new RpcException(
          400,
          HEADER_MISMATCH,
          header + ": '" + value + "' (expected: '" + expected + "', as in the body)");
    }
  }

  private static String revision(RouteRequest request) {
    return request.header(REVISION_HEADER).orElse("");
  }

  private Map<String, String> serverInfo() {
    return Map.of("name", name, "version", version);
  }

  private static ObjectNode capabilities() {
    return JSON.createObjectNode().putPOJO("capabilities", Map.of("tools", Map.of()));
  }

  private static ObjectNode uncached(ObjectNode result) {
    return result.put("ttlMs", 0).put("cacheScope", "private");
  }

  private static HttpResponse response(int status, JsonNode body) throws IOException {
    return HttpResponse.create()
        .withStatus(status)
        .withEntity(ContentTypes.APPLICATION_JSON, JSON.writeValueAsBytes(body));
  }
}
