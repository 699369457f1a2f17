package io.actormesh.samples.conduit;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.FaultPlan;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import io.actormesh.testkit.SeededFaults;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
@MeshTest(nodes = 2)
class ConduitTest {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @EachNode
  static void describe(MeshNodeBuilder node) {
    ConduitApp.describe(node, "a secret that is long enough for HS256");
  }

  /** A client that alternates between the nodes. */
  private static final class Reader {
    private final MeshCluster mesh;
    private List<String> credentials = List.of();
    private int requests;

    Reader(MeshCluster mesh) {
      this.mesh = mesh;
    }

    Reader register(String name) throws IOException {
      JsonNode reply =
          call(
              201,
              "POST /users",
              "{'user':{'username':'NAME','email':'NAME@example.org','password':'password'}}"
                  .replace("NAME", name));
      credentials = List.of("Authorization", "Token " + reply.at("/user/token").asText());
      return this;
    }

    String publish(String title, String tag) throws IOException {
      return "/articles/"
          + call(
                  201,
                  "POST /articles",
                  "{'article':{'title':'"
                      + title
                      + "','description':'d','body':'b','tagList':['"
                      + tag
                      + "']}}")
              .at("/article/slug")
              .asText();
    }

    List<String> titles(String query) throws IOException {
      return call(200, "GET /articles" + query, "").findValuesAsText("title");
    }

    JsonNode call(int status, String request, String body, String... headers) throws IOException {
      String[] line = request.split(" ", 2);
      var response =
          send(
              mesh.uri(mesh.node(requests++ % 2), "/api" + line[1]),
              line[0],
              body,
              Stream.concat(credentials.stream(), Stream.of(headers)).toArray(String[]::new));
      assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
      return new ObjectMapper().readTree(response.body());
    }
  }

  @Test
  void listsFollowEachWrite(MeshCluster mesh) throws Exception {
    Reader ann = new Reader(mesh).register("ann");
    Reader bob = new Reader(mesh).register("bob");
    String first = ann.publish("First", "tea");
    String second = ann.publish("Second", "tea");
    bob.call(200, "POST /profiles/ann/follow", "");
    bob.call(200, "POST " + first + "/favorite", "");
    assertThat(bob.titles("/feed")).containsExactly("Second", "First");
    assertThat(bob.titles("?tag=tea&offset=1&limit=&lang=en")).containsExactly("First");
    assertThat(bob.titles("?tag=tea&author=ann&favorited=bob")).containsExactly("First");
    assertThat(bob.titles("?author=nobody")).isEmpty();

    bob.call(403, "DELETE " + second, "{}");
    ann.call(204, "DELETE " + second, "");
    ann.call(200, "PUT " + first, "{'article':{'tagList':['coffee'],'favorited':true}}");
    assertThat(bob.call(200, "GET /tags", "").toString()).contains("coffee").doesNotContain("tea");
  }

  @Test
  void repeatedCommentIsStoredOncePerUserAndKey(MeshCluster mesh) throws Exception {
    Reader cy = new Reader(mesh).register("cy");
    String comments = cy.publish("Third", "milk") + "/comments";
    for (Reader reader : List.of(cy, cy, new Reader(mesh).register("di"), cy)) {
      reader.call(201, "POST " + comments, "{'comment':{'body':'Nice'}}", "Idempotency-Key", "1");
    }
    assertThat(cy.call(200, "GET " + comments, "").findValuesAsText("username"))
        .containsExactly("cy", "di");
    cy.call(
        422,
        "POST /articles/" + "x".repeat(201) + "/comments",
        "{'comment':{'body':'Nice'}}",
        "Idempotency-Key",
        "2");
    cy.call(403, "DELETE " + comments + "/2", "");
  }

  @Test
  void failuresHaveTheFormatOfTheApi(MeshCluster mesh) throws Exception {
    Reader guest = new Reader(mesh);
    assertThat(guest.call(401, "GET /articles/feed", "").at("/errors/token/0").asText())
        .isEqualTo("is missing");
    assertThat(
            guest
                .call(422, "POST /users", "{'user':{'username':'','email':'x','password':'y'}}")
                .path("errors")
                .fieldNames())
        .toIterable()
        .containsExactly("email", "password", "username");
    assertThat(guest.call(404, "GET /articles/none", "").at("/errors/article/0").asText())
        .isEqualTo("not found");
    new Reader(mesh).register("ed");
    guest.call(401, "POST /users/login", "{'user':{'email':'ed@example.org','password':'wrong'}}");
    guest.call(
        200, "POST /users/login", "{'user':{'email':'ED@example.org','password':'password'}}");
  }

  @Test
  void oneOfSeveralRivalsGetsTheName(MeshCluster mesh) {
    for (String name : List.of("fay", "gus", "hal")) {
      var rivals =
          IntStream.range(0, 12)
              .mapToObj(i -> rename(mesh.node(i % 2).asService(), name + i, name))
              .toList();
      assertThat(rivals)
          .map(CompletableFuture::join)
          .containsOnlyOnce("saved")
          .containsOnly("saved", "has already been taken");
    }
  }

  @Test
  void claimOfAnInterruptedRegistrationBlocksNobodyAndItsLateWriteFails(MeshCluster mesh) {
    assertThat(
            mesh.client(Claims.CONTRACT)
                .<Boolean>ask(
                    r -> new Claims.Take("username:ivy", new Claims.Claim(0, ""), "interrupted", r))
                .join())
        .isTrue();
    assertThat(rename(mesh, "successor", "ivy").join()).isEqualTo("saved");
    assertThat(
            mesh.client(Users.CONTRACT)
                .<Boolean>ask(r -> new Users.Save("interrupted", 0, details("ivy"), r))
                .join())
        .isFalse();

    assertThat(rename(mesh, "successor", "joy").join()).isEqualTo("saved");
    assertThat(rename(mesh, "third", "ivy").join()).isEqualTo("saved");
  }

  @Test
  void nameStaysUniqueWhenRepliesAreLost(MeshCluster mesh) {
    List<String> ids = IntStream.range(0, 6).mapToObj(i -> "kim" + i).toList();
    SeededFaults faults = mesh.injectFaults(FaultPlan.seeded(3));
    try (faults) {
      for (int round = 0; round < 5; round++) {
        ids.stream().map(id -> rename(mesh, id, "kim")).toList().forEach(CompletableFuture::join);
      }
    }
    rename(mesh, ids.get(0), "kim").join();
    assertThat(ids)
        .map(
            id -> accounts(mesh).get(id).toCompletableFuture().join().details().author().username())
        .containsOnlyOnce("kim");
  }

  private static Accounts accounts(ServiceClients clients) {
    return new Accounts(clients.client(Users.CONTRACT), clients.client(Claims.CONTRACT));
  }

  private static CompletableFuture<String> rename(ServiceClients clients, String id, String name) {
    return accounts(clients)
        .update(id, old -> details(name))
        .handle(
            (saved, failure) ->
                failure == null
                    ? "saved"
                    : String.valueOf(requireNonNull(failure.getCause()).getMessage()))
        .toCompletableFuture()
        .orTimeout(60, SECONDS);
  }

  private static Users.Details details(String name) {
    return new Users.Details(
        new Users.Author(name, Optional.empty(), Optional.empty()), name + "@example.org", "");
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
