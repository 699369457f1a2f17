package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonView;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.Members.Configure;
import io.actormesh.runtime.ingress.Members.Echo;
import io.actormesh.runtime.ingress.Members.Email;
import io.actormesh.runtime.ingress.Members.Found;
import io.actormesh.runtime.ingress.Members.Lookup;
import io.actormesh.runtime.ingress.Members.Nobody;
import io.actormesh.runtime.ingress.Members.Profile;
import io.actormesh.runtime.ingress.Members.Refresh;
import io.actormesh.runtime.ingress.Members.Register;
import io.actormesh.runtime.ingress.Members.Rename;
import io.actormesh.runtime.ingress.Members.Role;
import io.actormesh.runtime.ingress.Members.Search;
import io.actormesh.runtime.ingress.Members.Watch;
import io.actormesh.test.ModuleFiles;
import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.ParseOptions;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests that requests, responses, streams and the OpenAPI document apply Jackson annotations. */
class JsonAnnotationsOverHttpTest {
  private static final ServiceContract<Members> CONTRACT =
      ServiceContract.of("members", Members.class);
  private static final Profile ANN =
      new Profile(7, "Ann", "SECRET", "SECRET", new Email("a@b"), Role.ADMIN);
  private static final String REQUEST =
      "{\"first_name\":\"Ann\",\"password\":\"p\",\"email\":\"a@b\",\"role\":\"admin\"}";
  private static final String REPLY =
      "{\"id\":7,\"first_name\":\"Ann\",\"email\":\"a@b\",\"role\":\"admin\"}";

  private static IngressFixture ingress;
  private static JsonNode document;

  @BeforeAll
  static void open() throws Exception {
    ingress =
        new IngressFixture(
            IngressFixture.settings(),
            ExposedService.of(CONTRACT, JsonAnnotationsOverHttpTest::routes));
    document = new ObjectMapper().readTree(ingress.send(get("/openapi.json")).body());
  }

  private static void routes(RouteBuilder<Members> http) {
    http.withDefaultRoutes()
        .post(
            "/profiles",
            Register.class,
            route ->
                route.body("profile").responseHeader("Location", "/{reply.role}/{reply.email}"))
        .get("/search/{email}", Search.class, route -> route.status(Nobody.class, 404))
        .post(
            "/names/{id}{?tenant}",
            Rename.class,
            route -> route.notFoundIfEmpty("profile").responseHeader("X-Id", "{request.id}"))
        .get("/watch", Watch.class)
        .sse(Watch.class, event -> event.id("email").event("role"));
  }

  @AfterAll
  static void close() throws Exception {
    ingress.close();
  }

  @Test
  void bodyAndResponseHeadersUseJsonForm() throws Exception {
    HttpResponse<String> response = send(ANN, ingress.post("/profiles", REQUEST));

    assertThat(response.body()).isEqualTo(REPLY);
    assertThat(response.headers().firstValue("Location")).hasValue("/admin/a%40b");
    assertThat(lastMessage()).extracting("profile.password").isEqualTo("p");
  }

  @Test
  void requestWithJavaNamesSucceedsButDoesNotSetIgnoredFields() throws Exception {
    String body =
        """
        {"profile": {"id": 1, "firstName": "Ann", "password": "p", "passwordHash": "h",
                     "email": {"address": "a@b"}, "role": "ADMIN"}}
        """;

    assertThat(send(ANN, ingress.post("/members/register", body)).body()).isEqualTo(REPLY);
    assertThat(lastMessage())
        .extracting("profile.id", "profile.firstName", "profile.passwordHash")
        .containsExactly(0L, "Ann", null);
  }

  @Test
  void parametersHaveJsonNamesAndJavaNames() throws Exception {
    for (String query : List.of("min_role=guest", "minRole=GUEST&unrestricted=true")) {
      assertThat(send(new Found(List.of(ANN), "SECRET"), get("/search/a@b?" + query)).body())
          .isEqualTo("{\"profiles\":[" + REPLY + "],\"indexed\":true}");
      assertThat(lastMessage())
          .extracting("email", "minRole", "unrestricted")
          .containsExactly(new Email("a@b"), Role.GUEST, false);
    }
    assertThat(ingress.send(get("/search/a")).body()).contains("$.min_role: missing");
    assertThat(ingress.send(get("/search/a?min_role=x")).body())
        .contains("$.min_role", "[admin, guest]");
    assertThat(ingress.send(get("/search/a?x=1")).body()).contains("accepts min_role.");
    assertThat(ingress.send(get("/search/a?min_role=guest&minRole=GUEST")).body())
        .contains("specified 2 times");
    assertThat(send(Nobody.INSTANCE, get("/search/a?min_role=guest")).body()).isEmpty();
  }

  @Test
  void routeCanBindIgnoredComponentByName() throws Exception {
    Lookup reply = new Lookup(Optional.of(ANN), Optional.of("SECRET"));
    HttpResponse<String> response =
        send(reply, ingress.post("/names/5?tenant=t", "{\"name\":\"n\",\"id\":9}"));

    assertThat(response.body()).isEqualTo(REPLY);
    assertThat(response.headers().firstValue("X-Id")).hasValue("5");
    assertThat(lastMessage()).extracting("id", "tenant").containsExactly(5L, "t");
    assertThat(ingress.send(ingress.post("/names/5", "{\"name\":\"n\"}")).body())
        .contains("$.tenant: missing");
  }

  @Test
  void classKeepsInitialValuesAndEnumMessageIsEmptyObject() throws Exception {
    assertThat(
            send(
                    Done.getInstance(),
                    ingress.post("/members/configure", "{\"sort\":\"age\",\"more\":1}"))
                .statusCode())
        .isEqualTo(204);
    assertThat(lastMessage())
        .isInstanceOf(Configure.class)
        .extracting("pageSize", "sort")
        .containsExactly(20, "age");

    assertThat(send(Done.getInstance(), ingress.post("/members/refresh", "{}")).statusCode())
        .isEqualTo(202);
    assertThat(lastMessage()).isEqualTo(Refresh.INSTANCE);
  }

  @Test
  void streamElementsUseJsonForm() throws Exception {
    Source<Profile, NotUsed> one = Source.single(ANN);
    assertThat(send(one, get("/watch?min_role=guest").header("Accept", "text/event-stream")).body())
        .contains("id: a@b", "event: admin", "data: " + REPLY);
    assertThat(
            send(one, get("/watch?min_role=guest").header("Accept", "application/x-ndjson")).body())
        .isEqualTo(REPLY + "\n");
    assertThat(WebSocketClient.open(ingress, "/watch?min_role=guest").next()).isEqualTo(REPLY);

    ingress.gateway.respondWith(
        message -> CompletableFuture.completedFuture(((Echo) message).profiles()));
    WebSocketClient socket = WebSocketClient.open(ingress, "/members/echo");
    socket.send(REQUEST);
    assertThat(socket.next()).isEqualTo(REPLY.replace("7", "0"));
  }

  @Test
  void routeCannotSendHiddenFields() {
    assertThatThrownBy(
            () ->
                ExposedService.of(
                    CONTRACT,
                    http ->
                        http.post(
                                "/a",
                                Register.class,
                                route -> route.responseHeader("X-A", "{reply.passwordHash}"))
                            .post(
                                "/b",
                                Register.class,
                                route ->
                                    route.responseHeader("X-B", "{request.profile.passwordHash}"))
                            .post("/c", Rename.class, route -> route.notFoundIfEmpty("token"))
                            .sse(Watch.class, event -> event.id("password"))))
        .isInstanceOfSatisfying(
            RouteException.class,
            e ->
                assertThat(e.findings())
                    .hasSize(4)
                    .allMatch(f -> f.problem().contains("hidden from JSON")));
  }

  sealed interface Payroll {}

  record Salary(@JsonView(Object.class) int amount) {}

  record GetSalary(ActorRef<Salary> replyTo) implements Payroll {}

  @Test
  void annotationThatCannotHideDataPreventsExposure() {
    assertThatThrownBy(() -> ExposedService.of(ServiceContract.of("payroll", Payroll.class)))
        .isInstanceOf(RouteException.class)
        .hasMessageContaining("Salary.amount: @JsonView");
  }

  @Test
  void documentDescribesJsonForm() {
    JsonNode schemas = document.at("/components/schemas");
    JsonNode profile = schemas.path("Profile");

    assertThat(document.toString())
        .doesNotContain(
            "passwordHash", "password_hash", "unrestricted", "queryPlan", "firstName", "ADMIN");
    assertThat(profile.path("required")).hasToString("[\"first_name\",\"email\",\"role\"]");
    assertThat(profile.at("/properties/id/readOnly").asBoolean()).isTrue();
    assertThat(profile.at("/properties/password/writeOnly").asBoolean()).isTrue();
    assertThat(profile.at("/properties/email")).hasToString("{\"type\":\"string\"}");
    assertThat(schemas.at("/Found/properties/indexed/readOnly").asBoolean()).isTrue();
    assertThat(schemas.at("/RefreshRequest/properties")).hasToString("{}");
    assertThat(schemas.path("ConfigureRequest").has("additionalProperties")).isFalse();
    assertThat(document.at("/paths/~1search~1{email}/get/parameters").findValuesAsText("name"))
        .startsWith("email", "min_role");
    JsonNode register = document.at("/paths/~1profiles/post");
    assertThat(register.at("/requestBody/content/application~1json/example").fieldNames())
        .toIterable()
        .containsExactly("first_name", "password", "email", "role");
    assertThat(register.at("/responses/200/content/application~1json/example").fieldNames())
        .toIterable()
        .containsExactly("id", "first_name", "email", "role");
  }

  @Test
  void documentIsValidAndExamplesConformToTheirSchemas() {
    assertThat(
            new OpenAPIV3Parser()
                .readContents(document.toString(), List.of(), new ParseOptions())
                .getMessages())
        .isEmpty();
    SchemaRegistry registry = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
    List<JsonNode> described = document.path("paths").findParents("example");
    assertThat(described).hasSizeGreaterThan(15);
    for (JsonNode node : described) {
      ObjectNode schema = node.path("schema").deepCopy();
      schema.set("components", document.path("components"));
      assertThat(registry.getSchema(schema).validate(node.path("example")))
          .as(node.toString())
          .isEmpty();
    }
  }

  @Test
  void pageShowsTestedExample() throws IOException {
    String page = Files.readString(Path.of("../../docs/reference/messages.md"));
    String source =
        Files.readString(
            ModuleFiles.path("src/test/java/io/actormesh/runtime/ingress/Members.java"));

    assertThat(source)
        .contains(
            page.replaceFirst("(?s).*?## Jackson annotations.*?```java\n(.*?)```.*", "$1")
                .indent(2)
                .replaceAll("(?m)^ +$", ""));
    assertThat(page).contains(REQUEST, REPLY);
  }

  private static HttpRequest.Builder get(String path) {
    return ingress.request("GET", path);
  }

  private static HttpResponse<String> send(Object reply, HttpRequest.Builder request)
      throws Exception {
    ingress.gateway.replyWith(reply);
    return ingress.send(request);
  }

  private static Object lastMessage() {
    return ingress.gateway.messages.get(ingress.gateway.messages.size() - 1);
  }
}
