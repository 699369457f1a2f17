package io.actormesh.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshStubs;
import io.actormesh.testkit.MeshTest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Positive;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests and the errors of a stateless service in front of entities. */
@Tag("extended")
@MeshTest(nodes = 1)
class FrontServiceTest {
  public sealed interface Command {}

  public record Draft(@NotBlank String title, @NotBlank String text, @Positive int pages) {}

  public record Create(@Valid Draft draft, ActorRef<String> replyTo) implements Command {}

  public record Find(String slug, Optional<Integer> limit, ActorRef<String> replyTo)
      implements Command {}

  public sealed interface Entity {}

  public record Read(@NotBlank String slug, ActorRef<String> replyTo) implements Entity {}

  static final class Missing extends RuntimeException {
    private static final long serialVersionUID = 1L;
    final Draft closest = new Draft("a", "b", 1);
    @JsonIgnore final String query;

    Missing(String query) {
      super("No such article");
      this.query = query;
    }
  }

  private static final int BURST = 640;
  private static final ServiceContract<Command> BLOG =
      ServiceContract.builder("blog", Command.class).errors(Missing.class).build();
  private static final ServiceContract<Entity> ARTICLES =
      ServiceContract.of("articles", Entity.class);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @EachNode
  static void describe(MeshNodeBuilder node) {
    node.host(ARTICLES, Placement.keyed("slug"), FrontServiceTest::article)
        .hostWith(
            BLOG,
            clients ->
                Behaviors.receive(Command.class)
                    .onMessage(
                        Find.class,
                        find -> {
                          MeshReplies.reply(find.replyTo(), find(find, clients));
                          return Behaviors.same();
                        })
                    .build())
        .expose(
            BLOG,
            http ->
                http.status(Missing.class, 404)
                    .post("/articles", Create.class, route -> route.body("draft"))
                    .get("/articles/{slug}", Find.class)
                    .put("/articles/{slug}", Find.class)
                    .delete(
                        "/articles/{slug}", Find.class, route -> route.status(Missing.class, 410)))
        .errorResponses(
            failure ->
                failure
                    .request()
                    .getHeader("Want")
                    .map(
                        want ->
                            failure.respond(
                                Integer.parseInt(want.value()),
                                List.of(
                                    failure.code(),
                                    failure.fieldErrors().size(),
                                    failure.error().isPresent())))
                    .orElse(failure.defaultResponse()));
  }

  /** Returns an entity that replies with its key. The popular one first waits for a whole burst. */
  private static Behavior<Entity> article(String slug) {
    List<Read> waiting = new ArrayList<>();
    return Behaviors.receive(Entity.class)
        .onMessage(
            Read.class,
            read -> {
              waiting.add(read);
              if (!slug.equals("popular") || waiting.size() == BURST) {
                waiting.forEach(each -> each.replyTo().tell(slug));
                waiting.clear();
              }
              return Behaviors.same();
            })
        .build();
  }

  private static CompletionStage<String> find(Find find, ServiceClients clients) {
    return switch (find.slug()) {
      case "gone" -> CompletableFuture.failedFuture(new Missing("SELECT"));
      case "shed" -> CompletableFuture.failedFuture(MeshStubs.failure(FailureCode.QUEUE_FULL));
      default ->
          clients.onBehalfOf(find.replyTo()).client(ARTICLES).ask(r -> new Read(find.slug(), r));
    };
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      {'title':'','text':' ','pages':0}         | pages text title
      {}                                        | title text pages
      {'pages':{'a':[1]},'other':[2],'text':3}  | pages other text title
      {'pages':[1,                              | pages
      """)
  void problemListsEachInvalidField(String body, String fields, MeshCluster mesh) throws Exception {
    JsonNode problem =
        new ObjectMapper().readTree(send(mesh.uri("/articles"), "POST", body).body());
    assertThat(problem.path("errors").findValuesAsText("field")).containsExactly(fields.split(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      PUT    | /articles/a         | {'slug':'a'} | 200 | "a"
      PUT    | /articles/a         | {'slug':'b'} | 400 | different values
      GET    | /articles/a?limit=  | ``           | 200 | "a"
      GET    | /articles/a?lang=en | ``           | 400 | lang
      DELETE | /articles/a         | { }          | 200 | "a"
      DELETE | /articles/a         | {'a':1}      | 400 | request body
      GET    | /articles/%20       | ``           | 400 | slug: must not be blank
      GET    | /articles/LONG      | ``           | 400 | slug has 201 characters
      GET    | /articles/shed      | ``           | 503 | MESH-SERVICE-FAILED
      PUT    | /articles/shed      | ``           | 520 | MESH-SERVICE-FAILED
      GET    | /articles/gone      | ``           | 404 | "data":{"closest":{"title":"a","text":"b","pages":1}}
      DELETE | /articles/gone      | ``           | 410 | "error":"missing"
      POST   | /blog/find          | {'slug':'a'} | 404 | GET /articles/{slug}
      """)
  void requestGetsItsStatus(
      String method, String path, String body, int status, String text, MeshCluster mesh) {
    HttpResponse<String> response =
        send(mesh.uri(path.replace("LONG", "x".repeat(201))), method, body);
    assertThat(response.body()).contains(text);
    assertThat(response.statusCode()).isEqualTo(status);
  }

  @Test
  void openApiHasOnlyTheDeclaredRoutesAndTheirErrors(MeshCluster mesh) throws Exception {
    JsonNode api = new ObjectMapper().readTree(send(mesh.uri("/openapi.json"), "GET", "").body());
    assertThat(api.findValues("operationId")).hasSize(4);
    String gone =
        api.path("paths").path("/articles/{slug}").at("/delete/responses/410/$ref").asText();
    assertThat(api.at(gone.substring(1)).toString())
        .contains("missing", "closest")
        .doesNotContain("query");
  }

  @Test
  void oneFunctionMapsEveryFailure(MeshCluster mesh) {
    assertThat(send(mesh.uri("/articles"), "POST", "{}", "Want", "422").body())
        .isEqualTo("[\"BAD_REQUEST\",3,false]");
    assertThat(send(mesh.uri("/articles/gone"), "GET", "", "Want", "200").body())
        .isEqualTo("[\"REJECTED\",0,true]");
    assertThat(send(mesh.uri("/articles/shed"), "GET", "", "Want", "429").headers().map())
        .containsKeys("retry-after", "x-request-id");
    assertThat(send(mesh.uri("/other"), "GET", "", "Want", "418").statusCode()).isEqualTo(418);
    assertThat(send(mesh.uri("/other"), "GET", "", "Want", "an exception").body())
        .contains("MESH-NOT-FOUND");
  }

  @Test
  void statusOfAnUndeclaredErrorIsRefused() {
    assertThatThrownBy(
            () -> MeshNode.builder().expose(ARTICLES, http -> http.status(Missing.class, 404)))
        .hasMessageContaining("errors(Missing.class)");
  }

  @Test
  void burstForOneEntityWaits(MeshCluster mesh) {
    var articles = mesh.client(ARTICLES).withDeadline(Duration.ofSeconds(30));
    assertThat(
            Stream.generate(() -> articles.<String>ask(r -> new Read("popular", r)))
                .limit(BURST)
                .toList())
        .map(CompletableFuture::join)
        .containsOnly("popular");
  }

  private static HttpResponse<String> send(URI uri, String method, String body, String... headers) {
    var request =
        HttpRequest.newBuilder(uri)
            .timeout(Duration.ofSeconds(30))
            .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .header("Content-Type", "application/json");
    return HTTP.sendAsync(
            (headers.length == 0 ? request : request.headers(headers)).build(),
            HttpResponse.BodyHandlers.ofString())
        .join();
  }
}
