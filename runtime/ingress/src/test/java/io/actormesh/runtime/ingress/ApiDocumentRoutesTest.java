package io.actormesh.runtime.ingress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.runtime.ingress.openapi.DocsPage;
import io.actormesh.runtime.ingress.request.ApiSettings;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.route.RouteMethod;
import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.ParseOptions;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the routes that serve the OpenAPI document and the API documentation page. */
class ApiDocumentRoutesTest {

  private static IngressFixture ingress;

  @BeforeAll
  static void open() throws Exception {
    ingress = new IngressFixture(IngressFixture.settings());
  }

  @AfterAll
  static void close() {
    ingress.close();
  }

  private static HttpResponse<String> get(String path) throws Exception {
    return ingress.send(ingress.request("GET", path));
  }

  @Test
  void documentIsValidAndListsEveryRoute() throws Exception {
    HttpResponse<String> response = get("/openapi.json");
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.headers().firstValue("Content-Type")).hasValue("application/json");
    assertThat(
            new OpenAPIV3Parser()
                .readContents(response.body(), List.of(), new ParseOptions())
                .getMessages())
        .isEmpty();
    JsonNode paths = new ObjectMapper().readTree(response.body()).path("paths");
    List<String> described = new ArrayList<>();
    paths
        .properties()
        .forEach(
            path ->
                path.getValue()
                    .fieldNames()
                    .forEachRemaining(
                        method ->
                            described.add(
                                RouteMethod.valueOf(method.toUpperCase(java.util.Locale.ROOT))
                                    + " "
                                    + path.getKey().replaceAll("\\{[^}]*}", "{}"))));
    assertThat(described)
        .containsExactlyInAnyOrderElementsOf(
            new ExposedRoutes(List.of(Shop.EXPOSED))
                .all().stream().map(r -> r.method() + " " + r.template().shape()).toList());
  }

  @Test
  void matchingEtagReturnsNotModified() throws Exception {
    String etag = get("/openapi.json").headers().firstValue("ETag").orElseThrow();
    HttpResponse<String> revalidated =
        ingress.send(ingress.request("GET", "/openapi.json").header("If-None-Match", etag));
    assertThat(revalidated.statusCode()).isEqualTo(304);
    assertThat(revalidated.body()).isEmpty();
    assertThat(revalidated.headers().firstValue("ETag")).hasValue(etag);
    assertThat(
            ingress.send(ingress.request("GET", "/openapi.json").header("If-None-Match", "\"x\"")))
        .extracting(HttpResponse::statusCode)
        .isEqualTo(200);
  }

  @Test
  void headResponseHasNoBody() throws Exception {
    HttpResponse<String> response = ingress.send(ingress.request("HEAD", "/openapi.json"));
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.body()).isEmpty();
  }

  @Test
  void docsPageLoadsNoExternalResources() throws Exception {
    for (String path : DocsPage.PATHS) {
      HttpResponse<String> response = get(path);
      assertThat(response.statusCode()).as(path).isEqualTo(200);
      assertThat(response.body()).isEqualTo(new String(DocsPage.content(path), UTF_8));
      assertThat(response.headers().firstValue("Content-Security-Policy").orElse(""))
          .contains("default-src 'none'")
          .doesNotContain("unsafe", "http");
      assertThat(response.body()).as(path).doesNotContain("http://", "https://");
    }
    assertThat(get("/docs").headers().firstValue("Content-Type").orElse(""))
        .startsWith("text/html");
    assertThat(get("/docs/main.js").headers().firstValue("Content-Type").orElse(""))
        .startsWith("application/javascript");
  }

  @Test
  void docsPageUsesNoHtmlInjectionSinksOrEval() {
    for (String path : DocsPage.PATHS) {
      assertThat(new String(DocsPage.content(path), UTF_8))
          .as(path)
          .doesNotContain(
              "innerHTML", "outerHTML", "insertAdjacentHTML", "document.write", "srcdoc")
          .doesNotContain("DOMParser", "createContextualFragment", "eval(", "new Function");
    }
  }

  @Test
  void disabledRoutesReturnNotFound() throws Exception {
    IngressSettings s = IngressFixture.settings();
    ApiSettings disabled = new ApiSettings(false, false, "shop", "1", "/");
    IngressSettings withoutDocs =
        new IngressSettings(
            new IngressSettings.Listener(
                s.listener().host(), s.listener().port(), s.listener().http2(), Optional.empty()),
            s.requests(),
            s.connections(),
            s.drain(),
            s.stream(),
            s.security(),
            disabled,
            IngressFixture.HTTP);
    try (IngressFixture other = new IngressFixture(withoutDocs)) {
      assertThat(other.send(other.request("GET", "/openapi.json")).statusCode()).isEqualTo(404);
      assertThat(other.send(other.request("GET", "/docs")).statusCode()).isEqualTo(404);
    }
  }

  @Test
  void documentDescribesConfiguredSecurityScheme() throws Exception {
    String keys =
        "auth { required = on, api-keys.keys.ann.sha256 = \""
            + "0".repeat(64)
            + "\" }, access.rules = [{ allow = [anyone], routes = [\"/openapi.json\"] }]";
    try (IngressFixture other = new IngressFixture(IngressFixture.withConfig(keys))) {
      JsonNode document =
          new ObjectMapper().readTree(other.send(other.request("GET", "/openapi.json")).body());
      assertThat(document.path("security").toString()).isEqualTo("[{\"apiKey\":[]}]");
      assertThat(document.at("/components/securitySchemes/apiKey/name").asText())
          .isEqualTo("X-API-Key");
      assertThat(document.at("/paths/~1shop~1greet/post/responses").has("401")).isTrue();
    }
  }
}
