package io.actormesh.validation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.Empty;
import io.actormesh.grpc.client.GrpcClient;
import io.actormesh.grpc.client.GrpcMethod;
import io.actormesh.runtime.codec.MessageValidator;
import io.actormesh.runtime.codec.mapping.DeclaredConstraints;
import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.InvalidRequest;
import io.actormesh.testkit.MeshCluster;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class BeanValidationTest {

  record Line(
      @NotBlank String name, @JsonProperty("qty") @Positive int quantity, @Email String mail) {}

  @SuppressWarnings("NullAway.Init") // The test omits the field.
  public static final class Bean {
    @NotNull public String owner;
  }

  sealed interface Command {}

  record Order(List<@Valid Line> lines, ActorRef<String> replyTo) implements Command {}

  record Own(@Valid Bean bean, ActorRef<String> replyTo) implements Command {}

  record Page(@Min(1) int size, ActorRef<String> replyTo) implements Command {}

  record Upload(Source<Line, NotUsed> lines, ActorRef<String> replyTo) implements Command {}

  record Names(Source<@NotBlank String, NotUsed> names, ActorRef<String> replyTo)
      implements Command {}

  /** A message whose reply is the failure of its stream. */
  record Tags(Source<@NotBlank String, NotUsed> tags, ActorRef<String> replyTo)
      implements Command {}

  record Note(@NotBlank String text) {}

  record Unchecked(@Valid Note checked, Note note) implements Command {}

  record Label(
      @Size(max = 3) Optional<String> code,
      @Min(1) int copies,
      @NotNull Optional<String> title,
      Map<@Size(max = 5) String, List<@Size(max = 7) String>> tags,
      ActorRef<String> replyTo)
      implements Command {}

  record Album(
      @NotEmpty @Size(max = 2) List<FormFile> photos, @Valid Line line, ActorRef<String> replyTo)
      implements Command {}

  record Opaque(@NotBlank Empty value) implements Command {}

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("orders", Command.class);
  private static final String INVALID = "{\"name\":\"\",\"qty\":-5,\"mail\":\"x\"}";
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static MeshCluster mesh;

  @BeforeAll
  static void start() {
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .each(
                (node, index) ->
                    node.host(CONTRACT, BeanValidationTest::service)
                        .expose(
                            CONTRACT,
                            http ->
                                http.withDefaultRoutes()
                                    .get("/pages/{size}", Page.class)
                                    .post("/orders/albums", Album.class, route -> route.form())))
            .start();
  }

  @AfterAll
  static void stop() {
    mesh.close();
  }

  private static Behavior<Command> service() {
    return Behaviors.receive(
        (actor, message) -> {
          if (message instanceof Order order) {
            order.replyTo().tell("ok");
          } else if (message instanceof Label label) {
            label.replyTo().tell("ok");
          } else if (message instanceof Names names) {
            var unused =
                names.names().run(actor.getSystem()).thenRun(() -> names.replyTo().tell("ok"));
          } else if (message instanceof Tags tags) {
            var unused =
                tags.tags()
                    .run(actor.getSystem())
                    .whenComplete((done, failure) -> tags.replyTo().tell(String.valueOf(failure)));
          } else if (message instanceof Upload upload) {
            var unused =
                upload.lines().run(actor.getSystem()).thenRun(() -> upload.replyTo().tell("ok"));
          }
          return Behaviors.same();
        });
  }

  private static String post(String operation, String type, String body) throws Exception {
    var response =
        HTTP.send(
            HttpRequest.newBuilder(mesh.uri("/orders/" + operation))
                .header("Content-Type", "application/" + type)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    return response.statusCode() + " " + response.body();
  }

  @Test
  void violationsGive400WithTheJsonNames() throws Exception {
    assertThat(post("order", "json", "{\"lines\":[" + INVALID + "]}"))
        .startsWith("400")
        .contains("lines[0].name: ", "lines[0].qty: ", "lines[0].mail: ");
    assertThat(post("own", "json", "{\"bean\":{}}")).startsWith("400").contains("bean.owner: ");
    assertThat(post("order", "json", "{\"lines\":[{\"name\":\"a\",\"qty\":1,\"mail\":\"a@b\"}]}"))
        .startsWith("200");
  }

  @Test
  void manyViolationsEndTheValidation() throws Exception {
    String lines = String.join(",", Collections.nCopies(20_000, INVALID));
    assertThat(post("order", "json", "{\"lines\":[" + lines + "]}"))
        .startsWith("400")
        .containsOnlyOnce("\"field\"");
  }

  @Test
  void streamElementsAreValidated() throws Exception {
    assertThat(post("upload", "x-ndjson", INVALID + "\n"))
        .startsWith("400")
        .contains("lines[].qty: ");
    assertThat(post("names", "x-ndjson", "\"a\"\n\"b\"\n")).startsWith("200");
    assertThat(post("names", "x-ndjson", "\"a\"\n\" \"\n")).startsWith("400").contains("names[]: ");
  }

  @Test
  void unusableConstraintAffectsNeitherValidRequestsNorOtherFields() throws Exception {
    assertThat(post("label", "json", "{\"code\":\"a\",\"copies\":1}")).startsWith("200");
    assertThat(post("label", "json", "{\"copies\":0}")).startsWith("400").contains("copies: ");
  }

  @Test
  void callsWithinTheMeshAreValidated() {
    assertThat(mesh.client(CONTRACT).<String>ask(replyTo -> new Page(0, replyTo)))
        .failsWithin(Duration.ofSeconds(20))
        .withThrowableThat()
        .havingCause()
        .isInstanceOf(InvalidRequest.class)
        .withMessageContaining("size: ");
  }

  @Test
  void streamElementsWithinTheMeshAreValidated() {
    Source<String, NotUsed> names = Source.from(List.of("a", " "));
    assertThat(mesh.client(CONTRACT).<String>ask(replyTo -> new Tags(names, replyTo)))
        .succeedsWithin(Duration.ofSeconds(20))
        .asString()
        .contains("MESH-ARGUMENT-FAILED", "tags[]: ");
  }

  @Test
  void violationsAreCounted() throws Exception {
    assertThat(post("own", "json", "{\"bean\":{}}")).startsWith("400");
    URI metrics = URI.create("http://127.0.0.1:" + mesh.node(0).adminPort() + "/metrics");
    assertThat(
            HTTP.send(HttpRequest.newBuilder(metrics).build(), HttpResponse.BodyHandlers.ofLines())
                .body())
        .anyMatch(line -> line.startsWith("mesh_calls_total") && line.contains("MESH-BAD-REQUEST"));
  }

  @Test
  void violationGivesInvalidArgumentOverGrpc() {
    String config =
        "actormesh.external.remote.endpoints = [{ address = \""
            + mesh.uri("/").getAuthority()
            + "\" }]";
    try (MeshCluster caller = MeshCluster.builder().nodes(1).config(config).start()) {
      assertThat(
              GrpcClient.of(caller.external("remote"))
                  .call(
                      GrpcMethod.of("orders.v1.Orders/Page", Empty.parser()),
                      Empty.getDefaultInstance()))
          .failsWithin(Duration.ofSeconds(20))
          .withThrowableThat()
          .withMessageContainingAll("INVALID_ARGUMENT", "size: ");
    }
  }

  @Test
  void filesAndJsonPartsOfAFormAreValidated() throws Exception {
    assertThat(post("albums", "x-www-form-urlencoded", "line=" + INVALID))
        .contains("photos: ", "line.qty: ");
  }

  @Test
  void openApiHasTheConstraints() throws Exception {
    JsonNode api =
        new ObjectMapper()
            .readTree(
                HTTP.send(
                        HttpRequest.newBuilder(mesh.uri("/openapi.json")).build(),
                        HttpResponse.BodyHandlers.ofString())
                    .body());
    assertThat(api.at("/components/schemas/Line").toString())
        .contains("\"minLength\":1", "\"exclusiveMinimum\":0", "\"format\":\"email\"");
    assertThat(api.at("/components/schemas/Bean/required/0").asText()).isEqualTo("owner");
    assertThat(api.at("/paths/~1pages~1{size}/get/parameters/0/schema/minimum").asInt())
        .isEqualTo(1);
    assertThat(api.at("/components/schemas/Note/properties/text").toString())
        .contains("string")
        .doesNotContain("minLength");
    JsonNode album =
        api.at("/paths/~1orders~1albums/post/requestBody/content/multipart~1form-data/schema");
    assertThat(album.at("/properties/photos").toString())
        .contains("\"minItems\":1", "\"maxItems\":2", "binary");
    assertThat(album.at("/required").toString()).isEqualTo("[\"photos\",\"line\"]");
    JsonNode label = api.at("/components/schemas/LabelRequest");
    assertThat(label.at("/properties/code").toString()).contains("string").doesNotContain("max");
    assertThat(label.at("/properties/copies/minimum").asInt()).isEqualTo(1);
    assertThat(label.at("/properties/tags/additionalProperties/items/maxLength").asInt())
        .isEqualTo(7);
    assertThat(label.at("/required").toString()).isEqualTo("[\"copies\"]");
  }

  @Test
  void constraintsWithoutEffectAreReported() {
    Operation<?> order = CONTRACT.operation("order").orElseThrow();
    assertThat(MessageValidator.DEFAULT.enforcementOf(order).problems()).isEmpty();
    assertThat(DeclaredConstraints.withoutProvider(order).toString())
        .contains("@Positive on quantity", "actormesh-validation");
    assertThat(problems("unchecked")).contains("Unchecked.note", "@Valid");
    assertThat(problems("opaque")).contains("ConstraintValidator");
    assertThat(problems("label")).contains("@Size on code", "HV000030").doesNotContain("@Min");
  }

  private static String problems(String operation) {
    return MessageValidator.DEFAULT
        .enforcementOf(CONTRACT.operation(operation).orElseThrow())
        .problems()
        .toString();
  }
}
