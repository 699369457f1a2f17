package io.actormesh.durable.entities;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.ModuleFiles;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the application of the guide "Coming from Pekko". Only node 1 hosts the entities. */
@MeshTest(
    nodes = 2,
    config =
        """
        actormesh.keyed.partitions = 8
        actormesh.ingress.auth.api-keys.keys {
          desk { sha256 = "6bbd32ca2c389b0a3702460e9091c91120d991bf0af874f8eb68e3c1afb48164", roles = [librarian] }
          guest { sha256 = "c4a6a634ee1bb1629d4f6dc1917e4f5ff3a3dc404601fc6d77e692e965411e0e" }
        }
        actormesh.ingress.access {
          default = deny
          rules = [
            { allow = [anyone],           routes = ["book/get-state"] }
            { allow = ["role:librarian"], routes = ["POST /loans/{isbn}"] }
          ]
        }
        """)
@Tag("extended")
class ComingFromPekkoTest {

  private static final String LIBRARIAN = "desk-0123456789abcdef";
  private static final String GUEST = "guest-0123456789abcdef";
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  static final ServiceContract<Book.Command> BOOK = ServiceContract.of("book", Book.Command.class);

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    if (index == 1) {
      node.host(BOOK, Placement.keyed().storing(Book.Event.class, Book.State.class), Book::new);
    }
    node.routes(
        context -> {
          ServiceClient<Book.Command> books = context.client(BOOK);
          return context.withRequest(
              request ->
                  new LoanRoutes(
                          context.system(), isbn -> books.forRequest(request).forKey(isbn).ref())
                      .route());
        });
    node.expose(
        BOOK,
        http -> http.get("/books/{isbn}", Book.GetState.class, route -> route.entityKey("isbn")));
  }

  @BeforeEach
  void awaitService(MeshCluster mesh) {
    mesh.awaitVisible("book", 1);
  }

  private static HttpResponse<String> borrow(MeshCluster mesh, String isbn, String apiKey)
      throws Exception {
    return send(
        HttpRequest.newBuilder(mesh.uri(mesh.node(0), "/loans/" + isbn))
            .header("X-API-Key", apiKey)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(BodyPublishers.ofString("reader=Ann")));
  }

  private static String state(MeshCluster mesh, String isbn) throws Exception {
    return send(HttpRequest.newBuilder(mesh.uri(mesh.node(0), "/books/" + isbn))).body();
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return HTTP.sendAsync(request.build(), BodyHandlers.ofString()).get(25, SECONDS);
  }

  @Test
  void loanIsStoredAndRecovered(MeshCluster mesh) throws Exception {
    assertThat(borrow(mesh, "1", LIBRARIAN).statusCode()).isEqualTo(201);
    mesh.entities("book").passivate("1").toCompletableFuture().get(25, SECONDS);

    assertThat(state(mesh, "1")).isEqualTo("{\"reader\":\"Ann\"}");
    HttpResponse<String> second = borrow(mesh, "1", LIBRARIAN);
    assertThat(second.statusCode()).isEqualTo(409);
    assertThat(second.body()).isEqualTo("The book is on loan");
  }

  @Test
  void onlyLibrariansCanLend(MeshCluster mesh) throws Exception {
    assertThat(borrow(mesh, "2", GUEST).statusCode()).isEqualTo(403);
    assertThat(state(mesh, "2")).isEqualTo("{\"reader\":\"\"}");
  }

  @Test
  void guideQuotesCompiledCode() throws IOException {
    String text = Files.readString(Path.of("../../docs/coming-from-pekko.md"));
    String page = text.substring(0, text.indexOf("## Migrating an existing journal"));
    Path folder = ModuleFiles.path("src/test/java/io/actormesh/durable/entities");
    String sources =
        Files.readString(folder.resolve("Book.java"))
            + Files.readString(folder.resolve("ComingFromPekkoTest.java"));

    assertThat(
            Pattern.compile("```(?:java|hocon)\n(.*?)```", Pattern.DOTALL).matcher(page).results())
        .hasSize(6)
        .allSatisfy(block -> assertThat(sources).containsIgnoringWhitespaces(block.group(1)));
  }
}
