package io.actormesh.runtime.ingress;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.ingress.Logins.Attach;
import io.actormesh.runtime.ingress.Logins.Export;
import io.actormesh.runtime.ingress.Logins.Import;
import io.actormesh.runtime.ingress.Logins.Reset;
import io.actormesh.runtime.ingress.Logins.Ticket;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.WebSocketHandshakeException;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that no form of a request to a route bypasses what the route hides, binds or limits. */
class RouteRestrictionsTest {

  private static final Ticket TICKET = new Ticket(Optional.of("Ann"), "secret");
  private static final ExposedService<Logins> EXPOSED =
      ExposedService.of(
          Logins.CONTRACT,
          http ->
              http.post("/reset", Reset.class, RouteRestrictionsTest::restrict)
                  .get("/reset", Reset.class, RouteRestrictionsTest::restrict)
                  .post("/form", Reset.class, route -> restrict(route.form()))
                  .get("/export", Export.class, route -> restrict(route.produces("text/plain")))
                  .post("/import", Import.class, route -> route.responseBody("name"))
                  .post("/attach", Attach.class, route -> route.form().maxBody(100))
                  .withDefaultRoutes(Attach.class));

  private static IngressFixture ingress;

  private static void restrict(RouteOptions route) {
    route.requestHeader("X-User", "user").responseBody("name");
  }

  @BeforeAll
  static void start() throws Exception {
    ingress = start("");
  }

  private static IngressFixture start(String config) throws Exception {
    IngressFixture started = new IngressFixture(IngressFixture.withConfig(config), EXPOSED);
    started.gateway.respondWith(
        message -> completedFuture(message instanceof Export ? Source.single(TICKET) : TICKET));
    return started;
  }

  @AfterAll
  static void stop() {
    ingress.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"*/*", "text/event-stream", "application/x-ndjson", "application/cbor"})
  void noMediaTypeRevealsAnOmittedField(String type) throws Exception {
    for (String path : List.of("/reset", "/export")) {
      HttpResponse<String> response =
          ingress.send(ingress.request("GET", path).header("Accept", type));

      assertThat(response.body() + response.headers()).contains("Ann").doesNotContain("secret");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/export", "/import"})
  void routeThatOmitsAFieldHasNoWebSocket(String path) {
    assertThatThrownBy(() -> WebSocketClient.open(ingress, path))
        .cause()
        .isInstanceOfSatisfying(
            WebSocketHandshakeException.class,
            failure -> assertThat(failure.getResponse().statusCode()).isEqualTo(400));
  }

  @Test
  void documentListsNoOmittedFieldOrUnexposedOperation() throws Exception {
    assertThat(ingress.send(ingress.request("GET", "/openapi.json")).body())
        .contains("/logins/attach")
        .doesNotContain("\"token\"", "purge", "x-websocket");
  }

  @ParameterizedTest
  @ValueSource(strings = {"convert", "ignore"})
  void onlyTheHeaderSetsABoundComponent(String unknownInput) throws Exception {
    try (IngressFixture own = start("unknown-input = " + unknownInput)) {
      for (HttpRequest.Builder request :
          List.of(
              own.post("/reset", "{\"user\":\"root\"}"),
              own.post("/reset?user=root", "{}"),
              own.request("GET", "/reset?user=root"),
              own.request("HEAD", "/reset?user[]=root"),
              own.request("GET", "/export?user=root"),
              own.request("POST", "/form")
                  .header("Content-Type", "application/x-www-form-urlencoded")
                  .POST(BodyPublishers.ofString("user=root")))) {
        assertThat(own.send(request).statusCode()).isIn(200, 400);
        assertThat(own.send(request.header("X-User", "ann")).statusCode()).isIn(200, 400);
      }
      assertThat(own.send(own.post("/reset", "{}").header("X-User", "ann")).statusCode())
          .isEqualTo(200);

      assertThat(own.gateway.messages.toString()).contains("ann").doesNotContain("root");
    }
  }

  @Test
  void textOfAFormCountsAgainstMaxBodyOnTheDefaultRoute() throws Exception {
    String file = "{\"name\":\"a\",\"mediaType\":\"text/plain\",\"contents\":\"\"}";
    String body = "{\"title\":\"" + "x".repeat(101) + "\",\"file\":" + file + "}";

    HttpResponse<String> response = ingress.send(ingress.post("/logins/attach", body));

    assertThat(response.statusCode()).as(response.body()).isEqualTo(413);
  }
}
