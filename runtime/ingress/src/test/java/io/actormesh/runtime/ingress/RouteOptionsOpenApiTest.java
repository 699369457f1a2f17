package io.actormesh.runtime.ingress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.runtime.ingress.contract.ApiDocumentRoutes;
import io.actormesh.runtime.ingress.openapi.ApiInfo;
import io.actormesh.runtime.ingress.openapi.OpenApi;
import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.ParseOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class RouteOptionsOpenApiTest {

  private static final String SCHEMA = "/content/application~1json/schema";

  private static String text;
  private static JsonNode document;

  @BeforeAll
  static void generate() throws IOException {
    byte[] json =
        OpenApi.document(
            new ApiInfo("users", "1", "/", true, true, List.of()),
            Users.exposed().routes().stream()
                .map(r -> ApiDocumentRoutes.toApiRoute(r, null))
                .toList());
    text = new String(json, UTF_8);
    document = new ObjectMapper().readTree(json);
  }

  @Test
  void documentIsValid() {
    assertThat(
            new OpenAPIV3Parser().readContents(text, List.of(), new ParseOptions()).getMessages())
        .isEmpty();
    assertThat(document.findValuesAsText("$ref"))
        .allSatisfy(ref -> assertThat(document.at(ref.substring(1)).isObject()).as(ref).isTrue());
  }

  @Test
  void describesBoundBodyHeadersAndCookies() {
    JsonNode create = operation("/users", "post");
    assertThat(create.at("/requestBody" + SCHEMA + "/$ref").asText()).endsWith("/User");
    assertThat(create.at("/requestBody/required").asBoolean()).isTrue();
    assertThat(parameters(create)).contains("header X-Tenant true");
    assertThat(parameters(operation("/users/{name}/tags", "put")))
        .startsWith(
            "path name true",
            "query dryRun false",
            "header X-Role false",
            "header If-Match false",
            "cookie sid false");
    JsonNode touch = operation("/touch", "post");
    assertThat(parameters(touch)).filteredOn(p -> p.matches("(?i).*x-request-id.*")).hasSize(1);
    assertThat(resolve(touch.at("/requestBody" + SCHEMA)).path("properties")).isEmpty();
  }

  @Test
  void describesStatusBodyAndHeadersOfEachReplyType() {
    JsonNode responses = operation("/users", "post").path("responses");
    assertThat(responses.has("200")).isFalse();
    assertThat(responses.at("/201" + SCHEMA + "/$ref").asText()).endsWith("/Created");
    assertThat(responses.at("/201/headers").has("Location")).isTrue();
    assertThat(responses.at("/409" + SCHEMA + "/$ref").asText()).endsWith("/NameTaken");
    assertThat(responses.at("/409/headers").has("Location")).isFalse();
    assertThat(operation("/users/{name}/tags", "put").at("/responses/204").has("content"))
        .isFalse();
  }

  @Test
  void replyAndProblemCanShareStatus() {
    JsonNode response = operation("/signups", "post").at("/responses/400");
    assertThat(response.path("content").fieldNames())
        .toIterable()
        .containsExactly("application/json", "application/problem+json");
    assertThat(response.path("x-codes").toString()).contains("MESH-BAD-REQUEST");
  }

  @Test
  void describesNotFoundAndErrorStatus() {
    JsonNode get = operation("/users/{name}", "get").path("responses");
    assertThat(get.at("/200" + SCHEMA + "/$ref").asText()).endsWith("/User");
    assertThat(get.at("/404/description").asText()).contains("does not exist");
    JsonNode delete = operation("/users/{name}", "delete").path("responses");
    assertThat(delete.has("422")).isFalse();
    assertThat(resolve(delete.path("404")).path("x-codes").toString()).contains("MESH-REJECTED");
  }

  private static JsonNode operation(String path, String method) {
    return document.path("paths").path(path).path(method);
  }

  private static JsonNode resolve(JsonNode node) {
    return node.has("$ref") ? document.at(node.get("$ref").asText().substring(1)) : node;
  }

  private static List<String> parameters(JsonNode operation) {
    List<String> all = new ArrayList<>();
    for (JsonNode entry : operation.path("parameters")) {
      JsonNode p = resolve(entry);
      all.add(p.path("in").asText() + " " + p.path("name").asText() + " " + p.path("required"));
    }
    return all;
  }
}
