package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.CapturedLogs;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how the ingress handles malformed and ambiguous HTTP/1.1 requests, such as those used for
 * request smuggling.
 */
@Tag("full")
class HostileRequestsTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final String SPACES =
      "                                                                      ";
  private static final String BODY = "{\"name\":\"Ann\"}";
  private static final String CHUNKED = "Transfer-Encoding: chunked\r\n\r\n";
  private static final String ONE_CHUNK = "e\r\n" + BODY + "\r\n0\r\n\r\n";
  private static final String GET = "GET /orders/1 HTTP/1.1\r\nHost: a\r\n";

  private static IngressFixture ingress;

  @RegisterExtension final CapturedLogs errors = CapturedLogs.errors();

  @BeforeAll
  static void open() throws Exception {
    ingress = new IngressFixture(IngressFixture.settings(true));
  }

  @AfterAll
  static void close() {
    ingress.close();
  }

  @BeforeEach
  void setUp() {
    ingress.gateway.messages.clear();
    ingress.gateway.respondWith(
        message ->
            CompletableFuture.completedFuture(
                message instanceof Shop.Greet
                    ? new Shop.Greeting("x")
                    : new Shop.Order(1, List.of())));
  }

  @AfterEach
  void assertNoLeaksOrErrors() {
    await().atMost(TIMEOUT).until(() -> ingress.ingress.connections() == 0);
    await().atMost(TIMEOUT).until(() -> ingress.ingress.inFlight() == 0);
    assertThat(errors.events()).isEmpty();
  }

  /**
   * Verifies that a request is rejected if two servers could derive different body lengths from its
   * headers.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length: 14|Transfer-Encoding: chunked",
        "Transfer-Encoding: chunked|Content-Length: 4",
        "Content-Length: 14|Content-Length: 15",
        "Content-Length: 14, 14",
        "Content-Length: +14",
        "Content-Length: -1",
        "Content-Length: 0xe",
        "Content-Length: 99999999999999999999",
        "Content-Length : 14",
        "Transfer-Encoding: chunked, identity",
        "Transfer-Encoding: gzip, chunked",
        "Transfer-Encoding: identity",
        "Transfer-Encoding: xchunked|Content-Length: 14",
        "Transfer-Encoding: \"chunked\"|Content-Length: 14",
        "Transfer-Encoding: \u000bchunked|Content-Length: 14",
        "Transfer-Encoding : chunked|Content-Length: 14",
        "Transfer-Encoding: chunked|Transfer-Encoding: chunked",
        "Transfer-Encoding: chunked|Transfer-Encoding: identity",
        "X-A: b\rX-B: c|Content-Length: 14",
        "X-A: b\0|Content-Length: 14",
        "X\0A: b|Content-Length: 14",
        ": b|Content-Length: 14",
        "XA|Content-Length: 14",
        "Content-Length:",
        "Content-Length: |Content-Length: 14",
        "Content-Length: 14|Content-Length: 14",
        "Content-Length: 14|X-A: b| c",
        " X-A: b|Content-Length: 14",
        "X-A: b\nX-B: c|Content-Length: 14",
        "Content-Length: 14\n",
        "Content-Length: 1" + SPACES + "4",
        "Transfer-Encoding: chunked" + SPACES + ", gzip|Content-Length: 14",
        "Transfer-Encoding: chunked" + SPACES + ", gzip",
      })
  void rejectsAmbiguousBodyLengthAndClosesConnection(String headers) throws Exception {
    assertRejected(400, post(headers.replace("|", "\r\n") + "\r\n\r\n") + ONE_CHUNK);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ffffffffffffffff\r\n",
        "-e\r\n",
        "+e\r\n",
        "0xe\r\n",
        "zz\r\n",
        "d\r\n" + BODY + "\r\n0\r\n\r\n",
        "e\n" + BODY + "\r\n0\r\n\r\n",
        "e \r\n" + BODY + "\r\n0\r\n\r\n",
        "e;a=b\n" + BODY + "\r\n0\r\n\r\n",
        "e\r\n" + BODY + "\n0\r\n\r\n",
        "e\r\n" + BODY + "\r\n0\n\r\n",
        "e\r\n" + BODY + "\r\n0\r\nX-A: b\n\r\n",
        "e\r\n" + BODY + "\r\n0\r\nX-A: b\r\n c\r\n\r\n",
        "e\r\n" + BODY + "\r\n0\r\n\n",
        ";a=b\r\n",
      })
  void rejectsMalformedChunksAndClosesConnection(String chunks) throws Exception {
    assertRejected(400, post(CHUNKED) + chunks);
  }

  @Test
  void rejectsOversizedChunkExtension() throws Exception {
    String extension = "e;a=" + "b".repeat(8 << 20);
    assertRejected(400, post(CHUNKED) + extension + "\r\n" + BODY + "\r\n0\r\n\r\n");
  }

  @Test
  void rejectsTwoGibibyteChunkWithoutReadingItCompletely() throws Exception {
    assertRejected(413, post(CHUNKED) + "7fffffff\r\n" + BODY.repeat(10_000));
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      value = {
        "GET /orders/1|                                           400",
        "GET /orders/1 HTTP/1.1|                                  400",
        "GET /orders/1 HTTP/1.1^Host: a^Host: a|                  400",
        "GET /orders/1 HTTP/1.1^Host: a^Host: b|                  400",
        "GET /orders/1 HTTP/1.1^Host: a/b|                        400",
        "GET /orders/1 HTTP/1.1^Host: u@a|                        400",
        "GET http://b/orders/1 HTTP/1.1^Host: a|                  400",
        "GET ftp://a/orders/1 HTTP/1.1^Host: a|                   400",
        "GET FTPS://a/orders/1 HTTP/1.1^Host: a|                  400",
        "GET mailto:b@a HTTP/1.1^Host: a|                         400",
        "CONNECT a:80 HTTP/1.1^Host: a:80|                        400",
        "GET /orders/1#x HTTP/1.1^Host: a|                        400",
        "GET /orders/1 HTTP/1.2^Host: a|                          505",
        "GET /orders/1 HTTP/2.0^Host: a|                          505",
        "GET  /orders/1 HTTP/1.1^Host: a|                         400",
        "FOO /orders/1 HTTP/1.1^Host: a|                          501",
        "get /orders/1 HTTP/1.1^Host: a|                          501",
        "PRI * HTTP/2.0^Host: a|                                  505",
        "POST /shop/greet HTTP/1.0^Host: a^Transfer-Encoding: chunked| 400",
      },
      delimiter = '|')
  void rejectsInvalidRequestLineOrHeadersAndClosesConnection(String head, int status)
      throws Exception {
    assertRejected(status, head.replace("^", "\r\n") + "\r\n\r\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\u0016\u0003\u0001\u0002\0\u0001", "\u0080\u00ff\0\u0001", "\r\n\r\n"})
  void rejectsNonHttpBytes(String bytes) throws Exception {
    try (RawHttp client = new RawHttp(ingress.ingress.port())) {
      assertThat(client.send(bytes.repeat(20) + "\r\n\r\n").readRemaining())
          .startsWith("HTTP/1.1 ");
    }
    assertThat(ingress.gateway.messages).isEmpty();
  }

  /** Verifies that unusual framing is accepted as long as it is unambiguous. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length: 14||" + BODY,
        "Transfer-Encoding: chunked||e;a=b|" + BODY + "|0||",
        "Transfer-Encoding: chunked||0000000000000000000e|" + BODY + "|0||",
        "Transfer-Encoding: chunked||e|" + BODY + "|0|Content-Length: 5||",
      })
  void servesUnambiguousRequestExactlyOnce(String rest) throws Exception {
    try (RawHttp client = new RawHttp(ingress.ingress.port())) {
      String first = client.send(post(rest.replace("|", "\r\n"))).response();
      String next = client.send(GET + "\r\n").response();

      assertThat(first).startsWith("HTTP/1.1 200 ").contains("{\"text\":\"x\"}");
      assertThat(next).startsWith("HTTP/1.1 200 ").contains("{\"id\":1");
    }
    assertThat(ingress.gateway.messages).hasSize(2);
  }

  @Test
  void closesHttp10ConnectionAfterOneRequest() throws Exception {
    try (RawHttp client = new RawHttp(ingress.ingress.port())) {
      String response = client.send("GET /orders/1 HTTP/1.0\r\nHost: a\r\n\r\n").readRemaining();

      assertThat(response).startsWith("HTTP/1.1 200 ").contains("Connection: close");
    }
  }

  @Test
  void respondsToPipelinedRequestsInOrder() throws Exception {
    ingress.gateway.respondWith(
        message ->
            CompletableFuture.completedFuture(
                new Shop.Order(((Shop.GetOrder) message).id(), List.of())));
    StringBuilder requests = new StringBuilder();
    for (int i = 0; i < 3000; i++) {
      requests.append("GET /orders/").append(i).append(" HTTP/1.1\r\nHost: a\r\n\r\n");
    }
    try (RawHttp client = new RawHttp(ingress.ingress.port())) {
      client.send(requests.toString());
      for (int i = 0; i < 3000; i++) {
        assertThat(client.response()).contains("{\"id\":" + i + ",");
      }
    }
  }

  @Test
  void pipelinedRequestWaitsForPreviousResponse() throws Exception {
    CompletableFuture<Object> reply = new CompletableFuture<>();
    // Use a dedicated ingress. The pipelined requests may still be dispatched after the connection
    // is reset, which would disturb the next test.
    try (IngressFixture dedicated = new IngressFixture(IngressFixture.settings(true));
        RawHttp client = new RawHttp(dedicated.ingress.port())) {
      dedicated.gateway.respondWith(message -> reply);
      client.send((GET + "\r\n").repeat(100));
      await().atMost(TIMEOUT).until(() -> !dedicated.gateway.messages.isEmpty());

      assertThat(dedicated.ingress.inFlight()).isEqualTo(1);
      client.reset();
      await().atMost(TIMEOUT).until(() -> dedicated.ingress.connections() == 0);
      reply.complete(new Shop.Order(1, List.of()));
      await().atMost(TIMEOUT).until(() -> dedicated.ingress.inFlight() == 0);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "GET /ord",
        "GET /orders/1 HTTP/1.1\r\nHo",
        "POST /shop/greet HTTP/1.1\r\nHost: a\r\nContent-Length: 14\r\n\r\n",
        "POST /shop/greet HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n"
            + "Content-Length: 14\r\n\r\n{\"na",
        "POST /shop/greet HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n"
            + "Transfer-Encoding: chunked\r\n\r\n5\r\n{\"",
        "GET /orders/1 HTTP/1.1\r\nHost: a\r\n\r\n",
      })
  void connectionResetInAnyPhaseLeaksNothing(String sent) throws Exception {
    for (int i = 0; i < 20; i++) {
      new RawHttp(ingress.ingress.port()).send(sent).reset();
      new RawHttp(ingress.ingress.port()).send(sent).halfClose().close();
    }
    try (RawHttp other = new RawHttp(ingress.ingress.port())) {
      assertThat(other.send(GET + "\r\n").response()).startsWith("HTTP/1.1 200 ");
    }
    // Some connections may have been accepted but not read yet. Wait until they are all closed, so
    // that their requests are not attributed to the next test.
    await()
        .during(Duration.ofMillis(500))
        .atMost(TIMEOUT)
        .until(() -> ingress.ingress.connections() == 0);
  }

  @Test
  void disconnectBeforeResponseLeaksNothing() throws Exception {
    CompletableFuture<Object> reply = new CompletableFuture<>();
    ingress.gateway.respondWith(message -> reply);
    try (RawHttp disconnecting = new RawHttp(ingress.ingress.port())) {
      disconnecting.send(GET + "\r\n");
      await().atMost(TIMEOUT).until(() -> ingress.ingress.inFlight() == 1);
      disconnecting.reset();
    }
    reply.complete(new Shop.Order(1, List.of()));
  }

  @Test
  void disconnectDuringLargeResponseDoesNotAffectOtherClients() throws Exception {
    ingress.gateway.respondWith(
        message ->
            CompletableFuture.completedFuture(
                message instanceof Shop.GetOrder
                    ? new Shop.Order(1, List.of())
                    : new Shop.Greeting("x".repeat(8 << 20))));
    for (int i = 0; i < 10; i++) {
      try (RawHttp disconnecting = new RawHttp(ingress.ingress.port());
          RawHttp2 resetting = new RawHttp2(ingress.ingress.port());
          RawHttp other = new RawHttp(ingress.ingress.port())) {
        disconnecting.send("GET /orders?customer=a HTTP/1.1\r\nHost: a\r\n\r\n");
        assertThat(disconnecting.bytes(4 << 20)).hasSize(4 << 20);
        disconnecting.reset();
        int stream = resetting.getWithWindow("/orders?customer=a", 16 << 20);
        for (int read = 0; read < 4 << 20; ) {
          read += resetting.read(RawHttp2.DATA).payload().size();
        }
        resetting.frame(RawHttp2.RESET, 0, stream, new byte[4]);

        // The reset must affect neither other streams of the connection nor other clients.
        resetting.get("/orders/1");
        assertThat(resetting.read(RawHttp2.HEADERS).isOk()).isTrue();
        assertThat(other.send(GET + "\r\n").response()).startsWith("HTTP/1.1 200 ");
      }
    }
  }

  private static String post(String rest) {
    return "POST /shop/greet HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n" + rest;
  }

  private static void assertRejected(int status, String request) throws Exception {
    try (RawHttp client = new RawHttp(ingress.ingress.port())) {
      String response = client.send(request).readRemaining();

      assertThat(response)
          .startsWith("HTTP/1.1 " + status + " ")
          .contains("application/problem+json");
      assertThat(response.lastIndexOf("HTTP/1.1 ")).isZero();
    }
    assertThat(ingress.gateway.messages).isEmpty();
  }
}
