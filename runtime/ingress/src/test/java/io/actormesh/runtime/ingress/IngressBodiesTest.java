package io.actormesh.runtime.ingress;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.ingress.request.IngressSettings;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IngressBodiesTest {

  /** An ingress that limits request bodies to 1000 bytes. */
  private static IngressFixture ingress;

  @BeforeAll
  static void open() throws Exception {
    // The ingress keeps discarding a rejected body until the body timeout expires. Use a short
    // timeout, because several tests wait for it to expire.
    ingress = new IngressFixture(withBodyTimeout(Duration.ofSeconds(3)));
  }

  @AfterAll
  static void close() {
    ingress.close();
  }

  @BeforeEach
  void resetGateway() {
    await().atMost(Duration.ofSeconds(20)).until(() -> ingress.reservedForBodies() == 0);
    ingress.gateway.messages.clear();
    ingress.gateway.replyWith(new Shop.Greeting("x"));
  }

  @Test
  void responseMatchesExpectedBytes() throws Exception {
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      String response =
          connection
              .send(
                  RawHttp.head(
                          "POST /shop/greet HTTP/1.1",
                          "Host: a",
                          "Content-Type: application/json",
                          "X-Request-Id: r1",
                          "Content-Length: 14")
                      + "{\"name\":\"Ann\"}")
              .response()
              .replaceFirst("traceparent: [0-9a-f-]{55}", "traceparent: T")
              .replaceFirst("Date: [^\r]+", "Date: D");

      assertThat(response)
          .isEqualTo(
              "HTTP/1.1 200 OK\r\nX-Request-Id: r1\r\ntraceparent: T\r\nDate: D\r\n"
                  + "Content-Type: application/json\r\nContent-Length: 12\r\n\r\n{\"text\":\"x\"}");
    }
  }

  @Test
  void reassemblesChunkedBody() throws Exception {
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      connection.send(
          RawHttp.head(
                  "POST /shop/greet HTTP/1.1",
                  "Host: a",
                  "Content-Type: application/json",
                  "Transfer-Encoding: chunked")
              + "7\r\n{\"name\"\r\n");
      String response = connection.send("7\r\n:\"Ann\"}\r\n0\r\n\r\n").response();

      assertThat(response).startsWith("HTTP/1.1 200 ");
      assertThat(ingress.gateway.messages).containsExactly(new Shop.Greet("Ann", null));
    }
  }

  @Test
  void acceptsBodyOfExactlyTheLimit() throws Exception {
    String name = "n".repeat(1000 - "{\"name\":\"\"}".length());

    HttpResponse<String> fixedLength =
        ingress.send(ingress.post("/shop/greet", "{\"name\":\"" + name + "\"}"));
    HttpResponse<String> streamed = ingress.send(chunked("{\"name\":\"" + name + "\"}"));

    assertThat(List.of(fixedLength.statusCode(), streamed.statusCode())).containsExactly(200, 200);
  }

  @ParameterizedTest
  @ValueSource(ints = {1001, 1500, 100_000})
  void clientThatSendsOversizedBodyBeforeReadingReceives413(int length) throws Exception {
    HttpResponse<String> response = ingress.send(chunked(" ".repeat(length)));

    assertThat(response.statusCode()).isEqualTo(413);
  }

  @Test
  void discardsRejectedBodyAndKeepsConnectionOpen() throws Exception {
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      connection.send(
          RawHttp.head(
                  "POST /nowhere HTTP/1.1",
                  "Host: a",
                  "Content-Type: application/json",
                  "Content-Length: 10")
              + "12345");
      String rejected = connection.send("67890").response();
      String next =
          connection.send("GET /orders?customer=a HTTP/1.1\r\nHost: a\r\n\r\n").response();

      assertThat(rejected).startsWith("HTTP/1.1 404 ").doesNotContain("Connection: close");
      assertThat(next).startsWith("HTTP/1.1 200 ");
    }
  }

  @Test
  void sends100ContinueForAcceptableRequest() throws Exception {
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      String interimResponse =
          connection
              .send(
                  RawHttp.head(
                      "POST /shop/greet HTTP/1.1",
                      "Host: a",
                      "Content-Type: application/json",
                      "Expect: 100-continue",
                      "Content-Length: 14"))
              .head();
      String response = connection.send("{\"name\":\"Ann\"}").response();

      assertThat(interimResponse).startsWith("HTTP/1.1 100 ");
      assertThat(response).startsWith("HTTP/1.1 200 ");
    }
  }

  @Test
  void rejectsExpectContinueRequestWithoutReadingBody() throws Exception {
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      String response =
          connection
              .send(
                  RawHttp.head(
                      "POST /shop/greet HTTP/1.1",
                      "Host: a",
                      "Content-Type: text/plain",
                      "Expect: 100-continue",
                      "Content-Length: 14"))
              .response();

      assertThat(response).startsWith("HTTP/1.1 415 ");
    }
  }

  @Test
  void callIsNotStartedIfDeadlineExpiresWhileReadingBody() throws Exception {
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      connection.send(
          RawHttp.head(
              "POST /shop/greet HTTP/1.1",
              "Host: a",
              "Content-Type: application/json",
              "Mesh-Deadline: 1ms",
              "Content-Length: 14"));
      await().atMost(Duration.ofSeconds(20)).until(() -> ingress.reservedForBodies() > 0);
      long admitted = System.nanoTime();
      await().until(() -> System.nanoTime() - admitted > Duration.ofMillis(1).toNanos());

      assertThat(connection.send("{\"name\":\"Ann\"}").response())
          .startsWith("HTTP/1.1 504 ")
          .contains("before the request body was read", "\"started\":\"no\",\"phase\":\"unsent\"");
    }
    assertThat(ingress.gateway.messages).isEmpty();
  }

  @Test
  void timesOutStalledBody() throws Exception {
    try (IngressFixture shortTimeout = new IngressFixture(withBodyTimeout(Duration.ofMillis(200)));
        RawHttp connection = new RawHttp(shortTimeout.ingress.port())) {
      String response =
          connection
              .send(
                  RawHttp.head(
                          "POST /shop/greet HTTP/1.1",
                          "Host: a",
                          "Content-Type: application/json",
                          "Content-Length: 14")
                      + "{\"na")
              .response();

      assertThat(response)
          .startsWith("HTTP/1.1 408 ")
          .contains("Timed out reading the request body", "after 200 ms");
      assertThat(shortTimeout.ingress.inFlight()).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Content-Length: 1000", "Transfer-Encoding: chunked"})
  @Tag("extended")
  void timesOutBodyThatArrivesByteByByte(String length) throws Exception {
    byte[] next =
        (length.endsWith("chunked") ? "1\r\n \r\n" : " ").getBytes(StandardCharsets.US_ASCII);
    try (IngressFixture shortTimeout = new IngressFixture(withBodyTimeout(Duration.ofMillis(500)));
        RawHttp slow = new RawHttp(shortTimeout.ingress.port())) {
      slow.send(
          RawHttp.head(
              "POST /shop/greet HTTP/1.1", "Host: a", "Content-Type: application/json", length));
      CompletableFuture<String> response = CompletableFuture.supplyAsync(slow::readUntilClosed);
      slow.sendUntil(response::isDone, next);

      assertThat(response.get(20, SECONDS))
          .startsWith("HTTP/1.1 408 ")
          .contains("Timed out reading the request body", "after 500 ms");
      assertThat(shortTimeout.gateway.messages).isEmpty();
    }
  }

  @Test
  void disconnectDuringBodyLeaksNothing() throws Exception {
    ingress.observer.completedRequests.clear();
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      connection.send(
          RawHttp.head(
                  "POST /shop/greet HTTP/1.1",
                  "Host: a",
                  "Content-Type: application/json",
                  "Content-Length: 14")
              + "{\"na");
      await().until(() -> ingress.reservedForBodies() > 0);
    }

    await()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(
            () ->
                assertThat(ingress.observer.completedRequests)
                    .containsExactly("POST /shop/greet 499"));
    await().until(() -> ingress.reservedForBodies() == 0);
    assertThat(ingress.ingress.inFlight()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /a b HTTP/1.1\r\nHost: a\r\n\r\n",
        "GET /%zz HTTP/1.1\r\nHost: a\r\n\r\n",
        "GET /orders HTTP/1.1\r\n\r\n",
        "POST /shop/greet HTTP/1.1\r\nHost: a\r\nContent-Length: x\r\n\r\n",
        "POST /shop/greet HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\n",
      })
  void malformedRequestReceivesProblemDocument(String request) throws Exception {
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      String response = connection.send(request).response();

      assertThat(response)
          .matches("(?s)HTTP/1.1 (400|505) .*")
          .contains("Content-Type: application/problem+json")
          .contains("\"code\":\"MESH-BAD-REQUEST\"")
          .contains("\"detail\":\"Invalid HTTP request: ");
    }
  }

  @Test
  void rejectsMalformedChunks() throws Exception {
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      String response =
          connection
              .send(
                  RawHttp.head(
                          "POST /shop/greet HTTP/1.1",
                          "Host: a",
                          "Content-Type: application/json",
                          "Transfer-Encoding: chunked")
                      + "zz\r\n")
              .response();

      assertThat(response).startsWith("HTTP/1.1 400 ").contains("MESH-BAD-REQUEST");
    }
  }

  @Test
  void servesOptionsAsteriskRequest() throws Exception {
    try (RawHttp connection = new RawHttp(ingress.ingress.port())) {
      String response = connection.send("OPTIONS * HTTP/1.1\r\nHost: a\r\n\r\n").response();

      assertThat(response)
          .startsWith("HTTP/1.1 204 ")
          .contains("Allow: GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS\r\n");
    }
  }

  private java.net.http.HttpRequest.Builder chunked(String body) {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    return ingress.post("/shop/greet", "").POST(BodyPublishers.ofByteArrays(List.of(bytes)));
  }

  static IngressSettings withBodyTimeout(Duration timeout) {
    IngressSettings s = IngressFixture.settings();
    return new IngressSettings(
        s.listener(),
        new IngressSettings.Requests(
            s.requests().maxInFlight(),
            s.requests().maxBody(),
            timeout,
            s.requests().timeout(),
            s.requests().maxDeadline(),
            s.requests().acceptPriority()),
        s.connections(),
        s.drain(),
        s.stream(),
        s.security(),
        s.api(),
        IngressFixture.HTTP);
  }
}
