package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.ingress.request.IngressSettings;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests requests in the forms that load balancers, proxies, browsers and common client libraries
 * send.
 */
class CommonClientsTest {

  private static IngressFixture ingress;

  @BeforeAll
  static void open() throws Exception {
    ingress = new IngressFixture(IngressFixture.settings());
  }

  @AfterAll
  static void close() {
    ingress.close();
  }

  private static String status(String... lines) throws Exception {
    try (RawHttp client = new RawHttp(ingress.ingress.port())) {
      String head = client.send(RawHttp.head(lines)).head();
      return head.substring("HTTP/1.1 ".length(), head.indexOf("\r\n"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "GET /orders?customer=ann HTTP/1.0, 200 OK",
    "HEAD /orders?customer=ann HTTP/1.0, 200 OK",
    // This is the default health check of HAProxy.
    "OPTIONS / HTTP/1.0, 204 No Content",
    "GET /orders?customer=ann HTTP/1.1, 400 Bad Request"
  })
  void hostHeaderIsOptionalOnlyInHttp10(String line, String status) throws Exception {
    assertThat(status(line)).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({
    "GET /orders?customer=ann, '0\r\n\r\n', 200 OK",
    "GET /orders?customer=ann, '2\r\n{}\r\n0\r\n\r\n', 200 OK",
    "GET /orders?customer=ann, '3\r\n[1]\r\n0\r\n\r\n', 400 Bad Request",
    // An empty body is reported as missing, not as an unsupported media type.
    "POST /shop/greet, '0\r\n\r\n', 400 Bad Request",
    "POST /shop/greet, '2\r\n{}\r\n0\r\n\r\n', 415 Unsupported Media Type"
  })
  void emptyChunkedBodyIsTreatedAsNoBody(String line, String chunks, String status)
      throws Exception {
    try (RawHttp client = new RawHttp(ingress.ingress.port())) {
      String head = RawHttp.head(line + " HTTP/1.1", "Host: a", "Transfer-Encoding: chunked");
      String escaped = chunks.replace("\\r", "\r").replace("\\n", "\n");
      assertThat(client.send(head + escaped).response()).startsWith("HTTP/1.1 " + status);
    }
  }

  @Test
  void acceptsTrackingParametersAndBracketedListParameters() throws Exception {
    HttpResponse<String> response =
        ingress.send(
            ingress.request(
                "GET", "/orders?customer=ann&tags%5B%5D=a&tags%5B%5D=b&utm_source=mail"));
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(ingress.gateway.messages)
        .last()
        .isInstanceOfSatisfying(
            Shop.FindOrders.class,
            message -> assertThat(message.tags()).isEqualTo(List.of("a", "b")));
  }

  /**
   * Verifies that unescaped brackets, braces and pipes are accepted in a query. Axios sends them,
   * as do browsers for URLs that users type.
   */
  @ParameterizedTest
  @ValueSource(strings = {"tags[]=a|b&tags[]={c}", "tags[0]=a%7Cb&tags[1]=%7Bc%7D"})
  void acceptsQueryCharactersThatBrowsersDoNotEscape(String tags) throws Exception {
    assertThat(status("GET /orders?customer=ann&" + tags + " HTTP/1.1", "Host: a"))
        .isEqualTo("200 OK");
    assertThat(ingress.gateway.messages)
        .last()
        .isEqualTo(new Shop.FindOrders("ann", List.of("a|b", "{c}"), null));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/shop", "/shop/"})
  void servicePathWithoutOperationListsOperations(String path) throws Exception {
    HttpResponse<String> response = ingress.send(ingress.request("GET", path));
    assertThat(response.statusCode()).isEqualTo(404);
    assertThat(response.body()).contains("POST /shop/greet");
  }

  @Test
  void trailingSlashResolvesToSameRouteOrPage() throws Exception {
    assertThat(ingress.send(ingress.request("GET", "/orders/?customer=ann")).statusCode())
        .isEqualTo(200);
    HttpResponse<String> page = ingress.send(ingress.request("GET", "/openapi.json/"));
    assertThat(page.statusCode()).isEqualTo(301);
    assertThat(page.headers().firstValue("Location")).contains("../openapi.json");
  }

  @Test
  void inFlightLimitRejectionHasCorsHeaders() throws Exception {
    IngressSettings settings = IngressFixture.withConfig("cors.origins = [\"https://shop.test\"]");
    try (IngressFixture other = new IngressFixture(settings)) {
      other.gateway.respondWith(message -> new CompletableFuture<>());
      List<RawHttp> waiting = new ArrayList<>();
      try {
        for (int i = 0; i < settings.requests().maxInFlight(); i++) {
          waiting.add(
              new RawHttp(other.ingress.port())
                  .send(RawHttp.head("GET /orders/1 HTTP/1.1", "Host: a")));
        }
        await().until(() -> other.ingress.inFlight() == settings.requests().maxInFlight());

        HttpResponse<String> rejected =
            other.send(other.request("GET", "/orders/1").header("Origin", "https://shop.test"));
        assertThat(rejected.statusCode()).isEqualTo(503);
        assertThat(rejected.headers().firstValue("Access-Control-Allow-Origin"))
            .contains("https://shop.test");
        HttpResponse<String> preflight =
            other.send(
                other
                    .request("OPTIONS", "/orders/1")
                    .header("Origin", "https://shop.test")
                    .header("Access-Control-Request-Method", "GET"));
        assertThat(preflight.statusCode()).isEqualTo(204);
      } finally {
        for (RawHttp connection : waiting) {
          connection.close();
        }
      }
    }
  }

  /**
   * Simulates clients, such as Python's HTTP libraries, that send the entire body before they read
   * the response.
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void clientThatSendsOversizedBodyBeforeReadingReceives413(boolean chunked) throws Exception {
    int size = 30 * IngressFixture.settings().requests().maxBody();
    String[] head = {
      "POST /shop/greet HTTP/1.1",
      "Host: a",
      "Content-Type: application/json",
      chunked ? "Transfer-Encoding: chunked" : "Content-Length: " + size
    };
    try (RawHttp client = new RawHttp(ingress.ingress.port())) {
      client.send(RawHttp.head(head));
      byte[] part = new byte[size / 30];
      for (int sent = 0; sent < size; sent += part.length) {
        client.send(chunked ? Integer.toHexString(part.length) + "\r\n" : "");
        client.send(part);
        client.send(chunked ? "\r\n" : "");
      }
      client.send(chunked ? "0\r\n\r\n" : "");
      assertThat(client.response()).startsWith("HTTP/1.1 413 ");
    }
  }
}
