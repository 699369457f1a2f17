package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.contract.ServiceContract;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the limits of an upload route apply to all routes of its operation. */
class InputLimitsTest {
  private static final String NDJSON = "application/x-ndjson";

  sealed interface Command {}

  sealed interface Streamed extends Command {
    Source<byte[], NotUsed> file();
  }

  record Attach(FormFile file, ActorRef<Long> replyTo) implements Command {}

  record Upload(Optional<String> type, Source<byte[], NotUsed> file, ActorRef<Long> replyTo)
      implements Streamed {}

  record Replace(Optional<String> type, Source<byte[], NotUsed> file, ActorRef<Long> replyTo)
      implements Streamed {}

  record Store(Source<byte[], NotUsed> file, ActorRef<Long> replyTo) implements Streamed {}

  record Pipe(Source<byte[], NotUsed> file, ActorRef<Long> replyTo) implements Streamed {}

  private static final ExposedService<Command> EXPOSED =
      ExposedService.of(
          ServiceContract.of("files", Command.class),
          http ->
              http.withDefaultRoutes()
                  .put("/small", Upload.class, route -> image(route).maxBody(100))
                  .put("/large", Upload.class, route -> image(route).maxBody(300))
                  .put("/undeclared", Upload.class, InputLimitsTest::image)
                  .put(
                      "/attach",
                      Attach.class,
                      route -> route.rawBody("file", "image/*").maxBody(100))
                  .post("/lines", Upload.class)
                  .put("/icon", Replace.class, route -> image(route).maxBody(100))
                  .put("/photo", Replace.class, route -> image(route).maxBody(300))
                  .put("/store", Store.class, route -> route.rawBody("file", "*/*")));

  private static IngressFixture ingress;

  @CanIgnoreReturnValue
  private static RouteOptions image(RouteOptions route) {
    return route.rawBody("file", "image/*").fileType("file", "type");
  }

  @BeforeAll
  static void start() throws Exception {
    ingress = new IngressFixture(IngressFixture.withConfig(""), EXPOSED);
    ingress.gateway.respondWith(
        message ->
            message instanceof Attach attach
                ? CompletableFuture.completedFuture(attach.file().size())
                : ((Streamed) message)
                    .file()
                    .runFold(0L, (sum, chunk) -> sum + chunk.length, ingress.system)
                    .thenApply(sum -> sum));
  }

  @AfterAll
  static void stop() {
    ingress.close();
  }

  private static String element(int size) {
    return '"' + Base64.getEncoder().encodeToString(new byte[size]) + "\"\n";
  }

  private static HttpResponse<String> send(String method, String path, String type, String body)
      throws Exception {
    return ingress.send(
        ingress
            .request(method, path)
            .header("Content-Type", type)
            .method(method, BodyPublishers.ofString(body)));
  }

  private static int put(String path, int size) throws Exception {
    return send("PUT", path, "image/png", "x".repeat(size)).statusCode();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/files/upload", "/lines"})
  void smallestLimitAppliesToNdjson(String path) throws Exception {
    assertThat(send("POST", path, NDJSON, element(50).repeat(2)).body()).isEqualTo("100");
    HttpResponse<String> response = send("POST", path, NDJSON, element(50) + element(51));
    assertThat(response.statusCode()).isEqualTo(413);
    assertThat(response.body()).contains("limit of 100 bytes", "maxBody");
  }

  @ParameterizedTest
  @CsvSource({
    "/files/upload, 100",
    "/lines, 100",
    "/small, 100",
    "/undeclared, 100",
    "/large, 300"
  })
  void limitAppliesToWebSockets(String path, int limit) throws Exception {
    WebSocketClient client = WebSocketClient.open(ingress, path);
    client.send(element(limit));
    client.send(element(1));
    assertThat(client.awaitClose()).isEqualTo(1009);
    assertThat(client.next()).contains("limit of " + limit + " bytes");
  }

  @Test
  void defaultRouteHasTheStrictestLimitsOfTheDeclaredRoutes() throws Exception {
    String path = "/files/replace";
    assertThat(send("POST", path, NDJSON, element(100)).body()).isEqualTo("100");
    assertThat(send("POST", path, NDJSON, element(101)).statusCode()).isEqualTo(413);
    assertThat(send("POST", path + "?type=text/html", NDJSON, element(1)).statusCode())
        .isEqualTo(415);
    assertThat(ingress.send(crossSite(path)).statusCode()).isEqualTo(403);
  }

  @Test
  void routeKeepsItsOwnLimitAndOthersGetTheSmallest() throws Exception {
    assertThat(put("/large", 300)).isEqualTo(200);
    assertThat(put("/large", 301)).isEqualTo(413);
    assertThat(put("/undeclared", 100)).isEqualTo(200);
    assertThat(put("/undeclared", 101)).isEqualTo(413);
  }

  @Test
  void defaultLimitAppliesToOtherRoutesOfAFile() throws Exception {
    String body = element(501).repeat(2);
    assertThat(send("POST", "/files/store", NDJSON, body).statusCode()).isEqualTo(413);
    assertThat(send("POST", "/files/pipe", NDJSON, body).body()).isEqualTo("1002");
  }

  @Test
  void routeWithoutLimitsHasTheChecksOfTheOthers() throws Exception {
    assertThat(send("POST", "/lines?type=text/html", NDJSON, element(1)).statusCode())
        .isEqualTo(415);
    assertThat(ingress.send(crossSite("/lines")).statusCode()).isEqualTo(403);
  }

  private static HttpRequest.Builder crossSite(String path) {
    return ingress.request("POST", path).header("Origin", "https://other.example");
  }

  @Test
  void mediaTypeInTheQueryMustBeAccepted() throws Exception {
    assertThat(send("POST", "/files/upload?type=Image/png", NDJSON, element(1)).body())
        .isEqualTo("1");
    HttpResponse<String> response =
        send("POST", "/files/upload?type=text/html", NDJSON, element(1));
    assertThat(response.statusCode()).isEqualTo(415);
    assertThat(response.body()).contains("'type' (expected: image/*)");
  }

  private static int attach(String type, int size) throws Exception {
    String json =
        "{\"file\":{\"name\":\"a\",\"mediaType\":\""
            + type
            + "\",\"contents\":"
            + element(size)
            + "}}";
    return send("POST", "/files/attach", "application/json", json).statusCode();
  }

  @Test
  void limitsApplyToAFileInAJsonBody() throws Exception {
    assertThat(attach("image/png", 100)).isEqualTo(200);
    assertThat(attach("image/png", 101)).isEqualTo(413);
    assertThat(attach("text/html", 1)).isEqualTo(415);
  }

  @Test
  void pageOfAnotherSiteCannotPostAnEmptyFile() throws Exception {
    HttpRequest.Builder empty = ingress.request("POST", "/files/upload");
    assertThat(ingress.send(empty).body()).isEqualTo("0");
    assertThat(ingress.send(empty.header("Origin", "https://other.example")).statusCode())
        .isEqualTo(403);
  }

  @Test
  void openApiDocumentStatesTheLimits() throws Exception {
    assertThat(ingress.send(ingress.request("GET", "/openapi.json")).body())
        .contains(
            "one element per line. Uploads of more than 100 bytes are rejected. The file's media"
                + " type must be image/*.",
            "Uploads of more than 300 bytes are rejected.");
  }
}
