package io.actormesh.samples.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the MCP endpoint with the JDK's client. */
class McpHandlerTest {
  static final String ASSISTANT = "a".repeat(64);
  static final String OPERATOR = "b".repeat(64);

  private static final JsonMapper JSON = new JsonMapper();
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final String CURRENT = "2026-07-28";
  private static final String OPEN =
      "{'title':'Printer','customer':{'name':'Ann','email':'ann@example.org'}}";

  private static MeshCluster mesh;

  static MeshCluster startMesh(String config) {
    var misspelled = new McpHandler("test", "1", new OperationTools("tickets/opne"));
    return MeshCluster.builder()
        .config(config)
        .environment(index -> Map.of("ASSISTANT_API_KEY", ASSISTANT, "OPERATOR_API_KEY", OPERATOR))
        .each((node, index) -> McpApp.declare(node).route("POST /misspelled", misspelled))
        .start();
  }

  @BeforeAll
  static void start() {
    mesh = startMesh("");
  }

  @AfterAll
  static void stop() {
    mesh.close();
  }

  @Test
  void listsChosenOperationsWithTheirSchemas() throws IOException {
    JsonNode tools = body(request("tools/list")).at("/result/tools");

    assertThat(tools)
        .extracting(tool -> tool.get("name").asText())
        .containsExactly("tickets_close", "tickets_open", "tickets_search");
    assertThat(tools.at("/1/description").asText()).isEqualTo("Opens a support ticket.");
    JsonNode schema = tools.at("/1/inputSchema");
    assertThat(schema.get("required"))
        .extracting(JsonNode::asText)
        .containsExactly("title", "customer");
    assertThat(schema.at("/properties/title/description").asText())
        .contains("summary of the problem");
    String customer = schema.at("/properties/customer/$ref").asText();
    assertThat(schema.at(customer.substring(1) + "/properties/email/type").asText())
        .isEqualTo("string");
  }

  @Test
  void schemaOfARecursiveTypeIsSelfContained() throws IOException {
    JsonNode operation =
        json(
            "{'requestBody':{'content':{'application/json':{'schema':{'$ref':'#/components/schemas/Tree'}}}}}");
    JsonNode components =
        json("{'Tree':{'properties':{'left':{'$ref':'#/components/schemas/Tree'}}},'Other':{}}");

    assertThat(OperationTools.inputSchema(operation, components).get("$defs"))
        .isEqualTo(json("{'Tree':{'properties':{'left':{'$ref':'#/$defs/Tree'}}}}"));
  }

  @Test
  void accessRuleOfTheOperationDeniesOneCaller() throws IOException {
    String ticket =
        "{'id':" + json(text(call(ASSISTANT, "tickets_open", OPEN), false)).get("id") + "}";

    assertThat(text(call(ASSISTANT, "tickets_close", ticket), true)).contains("MESH-FORBIDDEN");
    assertThat(text(call(OPERATOR, "tickets_close", ticket), false)).contains("Printer");
  }

  @Test
  void declaredErrorsAndInvalidArgumentsAreToolErrors() throws IOException {
    assertThat(text(call(OPERATOR, "tickets_close", "{'id':999}"), true))
        .contains("No open ticket has the ID 999");
    assertThat(text(call(OPERATOR, "tickets_close", "{'id':true}"), true))
        .contains("$.id: expected");
    assertThat(text(call(OPERATOR, "tickets_open", "null"), true)).contains("title", "customer");
  }

  @Test
  void otherOperationsAreNotTools() throws IOException {
    assertError(call(OPERATOR, "tickets_purge", "{}"), 200, RpcException.INVALID_PARAMS);
  }

  @Test
  void ingressChecksKeyOriginAndMethod() {
    assertThat(send(call("c".repeat(64), "tickets_search", "{}")).statusCode()).isEqualTo(401);
    assertThat(send(request("tools/list").header("Origin", "https://other.example")).statusCode())
        .isEqualTo(403);
    assertThat(send(request("tools/list").GET()).statusCode()).isEqualTo(405);
  }

  @Test
  void acceptsOnlyLocalOrigins() throws IOException {
    String local = "http://" + mesh.uri("/").getAuthority();
    var rebound =
        request("tools/list")
            .header("Origin", "http://rebound.example")
            .header("Sec-Fetch-Site", "same-origin");

    assertError(rebound, 403, RpcException.INVALID_REQUEST);
    assertThat(send(request("tools/list").header("Origin", local)).statusCode()).isEqualTo(200);
  }

  @Test
  void negotiatesTheRevision() throws IOException {
    assertThat(body(request("server/discover")).at("/result/supportedVersions/0").asText())
        .isEqualTo(CURRENT);
    JsonNode error =
        assertError(request("1999-01-01", "tools/list", ""), 400, RpcException.UNSUPPORTED_VERSION);
    assertThat(error.at("/data/supported/0").asText()).isEqualTo(CURRENT);
    for (var offer : Map.of("2025-06-18", "2025-06-18", "2024-11-05", "2025-11-25").entrySet()) {
      var initialize =
          post(
              "{'jsonrpc':'2.0','id':'a','method':'initialize','params':{'protocolVersion':'"
                  + offer.getKey()
                  + "'}}");
      assertThat(body(initialize).at("/result/protocolVersion").asText())
          .isEqualTo(offer.getValue());
    }
    assertThat(send(post("{'jsonrpc':'2.0','method':'notifications/initialized'}")).statusCode())
        .isEqualTo(202);
  }

  @Test
  void rejectsInvalidMessages() throws IOException {
    assertError(post("{"), 400, RpcException.PARSE_ERROR);
    assertError(post("[]"), 400, RpcException.INVALID_REQUEST);
    assertError(post(""), 400, RpcException.INVALID_REQUEST);
    assertError(request("prompts/list"), 404, RpcException.METHOD_NOT_FOUND);
    for (String header : new String[] {"Mcp-Name", "Mcp-Method", "MCP-Protocol-Version"}) {
      assertError(
          call(OPERATOR, "tickets_open", OPEN).setHeader(header, "other"),
          400,
          RpcException.HEADER_MISMATCH);
    }
  }

  @Test
  void listNamesAMisspelledOperation() throws IOException {
    JsonNode error =
        assertError(
            request("tools/list").uri(mesh.uri("/misspelled")), 200, RpcException.INTERNAL_ERROR);

    assertThat(error.get("message").asText()).contains("POST /tickets/opne");
  }

  @Test
  @Tag("full")
  void onlyTheListNeedsTheOpenApiDocument() throws IOException {
    try (MeshCluster other = startMesh("actormesh.ingress.openapi.enabled = off")) {
      URI uri = other.uri("/mcp");

      JsonNode error =
          assertError(request("tools/list").uri(uri), 200, RpcException.INTERNAL_ERROR);
      assertThat(error.get("message").asText()).contains("openapi.enabled = on");
      assertThat(text(call(ASSISTANT, "tickets_search", "{'text':''}").uri(uri), false))
          .isEqualTo("[]");
    }
  }

  private static HttpRequest.Builder call(String key, String tool, String arguments) {
    return request(CURRENT, "tools/call", "'name':'" + tool + "','arguments':" + arguments + ",")
        .header("Mcp-Name", tool)
        .setHeader("X-API-Key", key);
  }

  private static HttpRequest.Builder request(String method) {
    return request(CURRENT, method, "");
  }

  private static HttpRequest.Builder request(String revision, String method, String params) {
    String message =
        """
        {'jsonrpc':'2.0','id':1,'method':'%s','params':{%s'_meta':{
          'io.modelcontextprotocol/protocolVersion':'%s',
          'io.modelcontextprotocol/clientCapabilities':{}}}}
        """
            .formatted(method, params, revision);
    return post(message).header("MCP-Protocol-Version", revision).header("Mcp-Method", method);
  }

  private static HttpRequest.Builder post(String message) {
    return HttpRequest.newBuilder(mesh.uri("/mcp"))
        .POST(BodyPublishers.ofString(message.replace('\'', '"')))
        .header("Content-Type", "application/json")
        .header("Accept", "application/json, text/event-stream")
        .header("X-API-Key", ASSISTANT);
  }

  private static String text(HttpRequest.Builder call, boolean isError) throws IOException {
    JsonNode reply = body(call);
    assertThat(reply.at("/result/isError").asText()).as("%s", reply).isEqualTo("" + isError);
    return reply.at("/result/content/0/text").asText();
  }

  private static JsonNode assertError(HttpRequest.Builder request, int status, int code)
      throws IOException {
    HttpResponse<String> response = send(request);
    JsonNode error = JSON.readTree(response.body()).path("error");
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    assertThat(error.path("code").asInt()).as(response.body()).isEqualTo(code);
    return error;
  }

  private static JsonNode body(HttpRequest.Builder request) throws IOException {
    return JSON.readTree(send(request).body());
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) {
    return HTTP.sendAsync(request.build(), BodyHandlers.ofString()).join();
  }

  /** Parses JSON that is written with single quotes. */
  private static JsonNode json(String text) throws IOException {
    return JSON.readTree(text.replace('\'', '"'));
  }
}
