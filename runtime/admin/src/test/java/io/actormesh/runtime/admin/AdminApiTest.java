package io.actormesh.runtime.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.telemetry.TelemetrySettings;
import io.actormesh.runtime.telemetry.prometheus.PrometheusExporter;
import io.actormesh.test.GeneratedPage;
import io.actormesh.test.report.MarkdownTable;
import io.swagger.v3.parser.OpenAPIV3Parser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Verifies the admin API's OpenAPI document against its routes, and generates its reference page.
 */
class AdminApiTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final SchemaRegistry SCHEMAS =
      SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
  private static final Set<String> METHODS = Set.of("get", "put", "post", "patch", "delete");

  /**
   * The paths whose responses are not validated against their schemas. Each of these responses is a
   * stub from a test fake, an unbounded stream, or not JSON.
   */
  private static final Set<String> UNVALIDATED_PATHS =
      Set.of(
          "/mesh/v1/services/{name}/explain",
          "/mesh/v1/policies/{name}",
          "/mesh/v1/tap",
          "/cluster/domain-events",
          "/metrics");

  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final CallMetrics METRICS =
      new CallMetrics(Ticker.system(), TelemetrySettings.DEFAULTS);
  private static final PrometheusExporter EXPORTER = new PrometheusExporter(METRICS);

  private static AdminServer server;
  private static JsonNode document;

  private record Route(String method, String path, JsonNode operation) {
    String tag() {
      return operation.at("/tags/0").asText();
    }
  }

  @BeforeAll
  static void start() throws Exception {
    METRICS.edge("cart", "stock", "reserve", "n2/0").recordStart();
    MeshStats stats = new MeshStats(List.of(NodeStats.of("n1", METRICS, List.of())), List.of("n2"));
    server =
        AdminServer.start(
                KIT.system(),
                "127.0.0.1",
                0,
                Optional.empty(),
                new AdminServer.Sources(
                    "n1",
                    new ReadinessChecks(),
                    METRICS,
                    EXPORTER,
                    new FakeMesh(),
                    timeout -> CompletableFuture.completedFuture(stats),
                    AdminAccess.of(
                        Optional.empty(), Optional.empty(), Optional.empty(), true, true),
                    address -> CompletableFuture.completedFuture(true),
                    (address, service, weight) -> CompletableFuture.completedFuture(""),
                    (nodes, dryRun) -> CompletableFuture.completedFuture(List.copyOf(nodes)),
                    service -> new FakeEntities(),
                    new FakeConsumers(Map.of()),
                    new NoPolicies(),
                    (filter, node) -> Source.empty(),
                    new FakeHistory(),
                    request -> CompletableFuture.completedStage(JsonResponses.json(200, Map.of()))))
            .toCompletableFuture()
            .get(10, TimeUnit.SECONDS);
    document = JSON.readTree(send("get", "/mesh/v1/openapi.json").body());
  }

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
    EXPORTER.close();
  }

  @Test
  void openApiDocumentIsValid() {
    assertThat(new OpenAPIV3Parser().readContents(document.toString()).getMessages()).isEmpty();
  }

  @Test
  void documentedPathsMatchServedPaths() throws Exception {
    JsonNode index = JSON.readTree(send("get", "/mesh/v1").body()).path("paths");
    List<String> servedPaths = new ArrayList<>();
    index.forEach(path -> servedPaths.add(path.asText()));

    assertThat(servedPaths).containsExactlyInAnyOrderElementsOf(fieldNames(document.path("paths")));
    for (Route route : routes()) {
      assertThat(send(route.method(), route.path()).statusCode())
          .as(route.method() + " " + route.path())
          .isNotIn(405, 500)
          .satisfies(status -> assertThat(status == 404 && !route.path().contains("{")).isFalse());
    }
  }

  @Test
  void responsesConformToTheirSchemas() throws Exception {
    for (Route route : routes()) {
      if (route.method().equals("get") && !UNVALIDATED_PATHS.contains(route.path())) {
        HttpResponse<String> response = send("get", route.path());
        if (response.statusCode() == 200) {
          ObjectNode schema =
              route.operation().at("/responses/200/content/application~1json/schema").deepCopy();
          schema.set("components", document.path("components"));
          assertThat(SCHEMAS.getSchema(schema).validate(JSON.readTree(response.body())))
              .as(route.path() + ": " + response.body())
              .isEmpty();
        }
      }
    }
  }

  @Test
  void referencePageMatchesDocument() throws IOException {
    assertThat(routes())
        .extracting(Route::tag)
        .isSubsetOf(document.path("tags").findValuesAsText("name"));
    StringBuilder page = new StringBuilder();
    for (JsonNode tag : document.path("tags")) {
      String name = tag.path("name").asText();
      MarkdownTable table = new MarkdownTable("Route", "Role", "Parameters", "Description");
      routes().stream()
          .filter(route -> route.tag().equals(name))
          .forEach(route -> addRow(table, route));
      page.append(("## " + name + "\n\n" + table + "\n" + tag.path("description").asText()).strip())
          .append("\n\n");
    }
    page.append("## Statuses\n\n")
        .append(document.at("/components/schemas/WorkStatus/description").asText());
    GeneratedPage.check("reference/admin-api.md", "openapi.yaml", page.toString());
  }

  private static void addRow(MarkdownTable table, Route route) {
    String method = route.method().toUpperCase(Locale.ROOT);
    var request =
        org.apache.pekko.http.javadsl.model.HttpRequest.create(route.path().replaceAll("[{}]", ""))
            .withMethod(HttpMethods.lookup(method).orElseThrow());
    AdminRole role = server.routes().find(request).map(AdminRoute::role).orElse(AdminRole.READ);
    List<String> parameters = new ArrayList<>();
    for (JsonNode each : route.operation().path("parameters")) {
      JsonNode parameter =
          each.has("$ref") ? document.at(each.path("$ref").asText().substring(1)) : each;
      String name = "`" + parameter.path("name").asText() + "`";
      // An exploded object stands for parameters with arbitrary names.
      if (!parameter.path("in").asText().equals("path") && !parameter.has("explode")) {
        parameters.add(parameter.has("required") ? "**" + name + "**" : name);
      }
    }
    table.row(
        "`" + method + " " + route.path() + "`",
        route.path().matches("/(mesh|cluster)/.*") ? role.label() : "none",
        String.join(", ", parameters),
        (route.operation().path("summary").asText()
                + ". "
                + route.operation().path("description").asText())
            .strip());
  }

  private static List<Route> routes() {
    List<Route> routes = new ArrayList<>();
    for (Map.Entry<String, JsonNode> path : document.path("paths").properties()) {
      for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
        assertThat(METHODS).contains(method.getKey());
        routes.add(new Route(method.getKey(), path.getKey(), method.getValue()));
      }
    }
    return routes;
  }

  private static List<String> fieldNames(JsonNode node) {
    return node.properties().stream().map(Map.Entry::getKey).toList();
  }

  private static HttpResponse<String> send(String method, String path) throws Exception {
    String name = path.contains("/nodes/") ? "n1" : "stock";
    String query = path.endsWith("/instance") ? "?id=ann" : "";
    URI uri =
        URI.create(
            "http://127.0.0.1:" + server.port() + path.replaceAll("\\{\\w+\\}", name) + query);
    HttpRequest request =
        HttpRequest.newBuilder(uri)
            .method(method.toUpperCase(Locale.ROOT), HttpRequest.BodyPublishers.ofString(""))
            .build();
    return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
  }
}
