package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.client.limit.RemainingQuota;
import io.actormesh.runtime.failure.Attempt;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Phase;
import io.actormesh.runtime.failure.Started;
import java.net.InetAddress;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class IngressProblemsTest {

  private static IngressFixture ingress;

  @BeforeAll
  static void open() throws Exception {
    ingress = new IngressFixture(IngressFixture.settings());
  }

  @AfterAll
  static void close() {
    ingress.close();
  }

  @BeforeEach
  void resetRecorders() {
    ingress.gateway.messages.clear();
    ingress.observer.completedRequests.clear();
  }

  @Test
  void explainThroughAProxyRequiresAdminTokenAndDoesNotCallService() throws Exception {
    String ann = "{\"name\":\"Ann\"}";
    HttpResponse<String> rejected =
        ingress.send(
            ingress.post("/shop/greet", ann).headers("Via", "1.1 proxy", "X-Mesh-Explain", "1"));
    assertThat(rejected.statusCode()).isEqualTo(403);
    assertThat(rejected.body()).contains("MESH-FORBIDDEN", "X-Mesh-Explain: Bearer <token>");

    HttpResponse<String> explained =
        ingress.send(
            ingress
                .post("/shop/greet", ann)
                .headers("Via", "1.1 proxy", "X-Mesh-Explain", "Bearer admin"));
    assertThat(explained.statusCode()).isEqualTo(200);
    assertThat(explained.body()).contains("picked", "a/0");
    assertThat(ingress.gateway.messages).isEmpty();
  }

  @Test
  void problemDocumentContainsAllFailureDetails() throws Exception {
    ingress.gateway.failWith(
        MeshFailure.of(
            new FailureDetail(
                FailureCode.QUEUE_FULL,
                "shop",
                "greet",
                "Both endpoints rejected the call.",
                List.of(
                    new Attempt("a/0", Duration.ofMillis(3), FailureCode.QUEUE_FULL, Started.NO),
                    new Attempt("b/1", Duration.ofMillis(4), FailureCode.DRAINING, Started.NO)),
                Started.NO,
                Duration.ofMillis(1500))));

    HttpResponse<String> response = ingress.send(ingress.post("/shop/greet", "{\"name\":\"Ann\"}"));

    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.headers().firstValue("content-type")).contains("application/problem+json");
    assertThat(response.headers().firstValue("retry-after")).contains("2");
    assertThat(response.body())
        .isEqualTo(
            "{\"type\":\"urn:actormesh:error:MESH-QUEUE-FULL\",\"title\":\""
                + FailureCode.QUEUE_FULL.meaning()
                + "\",\"status\":503,\"detail\":\"Both endpoints rejected the call.\","
                + "\"code\":\"MESH-QUEUE-FULL\",\"service\":\"shop\","
                + "\"operation\":\"greet\",\"started\":\"no\",\"attempts\":["
                + "{\"endpoint\":\"a/0\",\"elapsedMs\":3,\"code\":\"MESH-QUEUE-FULL\",\"started\":\"no\"},"
                + "{\"endpoint\":\"b/1\",\"elapsedMs\":4,\"code\":\"MESH-DRAINING\",\"started\":\"no\"}],\"fix\":\""
                + FailureCode.QUEUE_FULL.fix()
                + "\",\"requestId\":\"r1\"}");
  }

  @Test
  void deadlineProblemReportsPhase() throws Exception {
    ingress.gateway.failWith(
        new DeadlineExceeded(
            FailureDetail.of(FailureCode.DEADLINE, "shop", "greet", "No reply within 20 ms."),
            Phase.RUNNING));

    HttpResponse<String> response = ingress.send(ingress.post("/shop/greet", "{\"name\":\"Ann\"}"));

    assertThat(response.statusCode()).isEqualTo(520);
    assertThat(response.headers().firstValue("retry-after")).isEmpty();
    assertThat(response.body())
        .isEqualTo(
            problem(
                520,
                "MESH-DEADLINE",
                FailureCode.DEADLINE.meaning(),
                "No reply within 20 ms.",
                "\"service\":\"shop\",\"operation\":\"greet\",",
                "\"started\":\"maybe\",\"phase\":\"running\",",
                FailureCode.DEADLINE.fix()));
  }

  @ParameterizedTest
  @EnumSource(FailureCode.class)
  void everyFailureCodeOfAReadMapsToItsHttpStatus(FailureCode code) throws Exception {
    ingress.gateway.failWith(
        MeshFailure.of(FailureDetail.of(code, "shop", "greet", "Simulated failure.")));

    HttpResponse<String> response = ingress.send(ingress.request("GET", "/orders/1"));

    int status = code.httpStatus();
    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.body()).contains("\"code\":\"" + code.code() + "\"");
    boolean mayQuoteException =
        switch (code) {
          case SERVICE_FAILED,
              STATE_UNAVAILABLE,
              REPLY_NOT_SERIALIZABLE,
              REPLY_NOT_READABLE,
              INTERNAL ->
              true;
          default -> false;
        };
    assertThat(response.body().contains("Simulated failure.")).isEqualTo(!mayQuoteException);
    assertThat(response.headers().firstValue("retry-after").isPresent())
        .isEqualTo(status == 503 || status == 429);
  }

  @Test
  void rateLimitHeadersReportRemainingQuota() throws Exception {
    ingress.gateway.quota = new RemainingQuota(100, 1, 7, 1);
    try {
      HttpResponse<String> response =
          ingress.send(ingress.post("/shop/greet", "{\"name\":\"Ann\"}"));

      assertThat(response.headers().firstValue("RateLimit-Policy")).contains("\"shop\";q=100;w=1");
      assertThat(response.headers().firstValue("RateLimit")).contains("\"shop\";r=7;t=1");
      assertThat(ingress.gateway.options.get(ingress.gateway.options.size() - 1).flow())
          .isEqualTo(InetAddress.getLoopbackAddress().hashCode());
    } finally {
      ingress.gateway.quota = null;
    }
  }

  @Test
  void exceedingByteRateRejectsNextRequest() throws Exception {
    AtomicLong clock = new AtomicLong();
    ingress.gateway.limitByteRate(100, clock::get);
    ingress.gateway.replyWith(new Shop.Greeting("x".repeat(275)));
    try {
      // At 100 bytes per second, the 14 request bytes and 286 response bytes use up three seconds
      // of quota. The burst allowance is only one second.
      HttpResponse<String> large = ingress.send(ingress.post("/shop/greet", "{\"name\":\"Ann\"}"));
      assertThat(large.statusCode()).isEqualTo(200);
      assertThat(large.headers().firstValue("RateLimit-Policy"))
          .contains("\"shop.bytes\";q=100;qu=\"content-bytes\";w=1");
      assertThat(large.headers().firstValue("RateLimit")).contains("\"shop.bytes\";r=0;t=3");

      clock.addAndGet(Duration.ofMillis(200).toNanos());
      HttpResponse<String> next = ingress.send(ingress.post("/shop/greet", "{\"name\":\"Ann\"}"));
      assertThat(next.statusCode()).isEqualTo(429);
      assertThat(next.headers().firstValue("Retry-After")).contains("2");
      assertThat(next.body())
          .contains("MESH-RATE-LIMIT", "100 bytes per second", "throttle.byte-rate");

      clock.addAndGet(Duration.ofSeconds(2).toNanos());
      assertThat(ingress.send(ingress.post("/shop/greet", "{\"name\":\"Ann\"}")).statusCode())
          .isEqualTo(200);
    } finally {
      ingress.gateway.bytes = null;
    }
  }

  @Test
  void internalErrorDoesNotExposeException() throws Exception {
    ingress.gateway.failWith(new IllegalArgumentException("secret"));

    HttpResponse<String> response = ingress.send(ingress.post("/shop/greet", "{\"name\":\"Ann\"}"));

    assertThat(response.statusCode()).isEqualTo(520);
    assertThat(response.body())
        .isEqualTo(
            problem(
                520,
                "MESH-INTERNAL",
                FailureCode.INTERNAL.meaning(),
                "Internal error in the ingress. For the cause, search the node's log for request ID"
                    + " r1.",
                "\"service\":\"shop\",\"operation\":\"greet\",",
                "\"started\":\"maybe\",",
                FailureCode.INTERNAL.fix()));
  }

  @Test
  void releasesPermitWhenGatewayThrows() throws Exception {
    ingress.gateway.respondWith(
        message -> {
          throw new IllegalStateException("broken");
        });

    HttpResponse<String> response = ingress.send(ingress.post("/shop/greet", "{\"name\":\"Ann\"}"));

    assertThat(response.statusCode()).isEqualTo(520);
    assertThat(ingress.ingress.inFlight()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{\"name\":1}",
        "{\"name\":\"Ann\",\"nane\":\"x\"}",
        "{}",
        "{\"name\":null}",
        "{\"name\":",
        "[]",
        "``",
        "{\"name\":\"Ann\"} x",
      })
  void rejectsInvalidMessageWith400AndJsonPath(String body) throws Exception {
    HttpResponse<String> response = ingress.send(ingress.post("/shop/greet", body));

    assertThat(response.statusCode()).as(response.body()).isEqualTo(400);
    assertThat(response.body())
        .contains("\"code\":\"MESH-BAD-REQUEST\",\"service\":\"shop\",\"operation\":\"greet\"")
        .containsPattern("\"detail\":\"\\$(\\.nan?[em]e?)?: [^\"]+\\.\"")
        .containsPattern("\"path\":\"\\$(\\.(name|nane))?\"");
    assertThat(ingress.gateway.messages).isEmpty();
  }

  @Test
  void reportsJsonPathOfNestedFieldWithWrongType() throws Exception {
    HttpResponse<String> response =
        ingress.send(
            ingress
                .post("/x", "")
                .uri(ingress.uri("/orders/ann"))
                .PUT(
                    BodyPublishers.ofString(
                        "{\"lines\":[{\"item\":\"a\",\"quantity\":1},"
                            + "{\"item\":\"b\",\"quantity\":\"two\"}]}")));

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("\"path\":\"$.lines[1].quantity\"");
  }

  @Test
  void rejectsFieldSetInBothBodyAndPath() throws Exception {
    HttpResponse<String> response =
        ingress.send(
            ingress
                .post("/x", "")
                .uri(ingress.uri("/orders/ann"))
                .PUT(BodyPublishers.ofString("{\"customer\":\"bob\",\"lines\":[]}")));

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body())
        .contains("$.customer: specified both in the body and as a parameter");
  }

  @Test
  void reportsJsonPathOfParameterWithWrongType() throws Exception {
    HttpResponse<String> response = ingress.send(ingress.request("GET", "/orders/seven"));

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("\"path\":\"$.id\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/orders?customer=a&custommer=b | Unknown query parameter 'custommer'."
            + " GET /orders accepts customer, tags.",
        "/orders?customer=%FF | query is not valid UTF-8",
        "/orders?customer=a%00 | query must not contain control characters",
        "/orders/7?x=1 | Unknown query parameter 'x'. GET /orders/{id} accepts no query"
            + " parameters",
      })
  void rejectsInvalidQuery(String path, String detail) throws Exception {
    HttpResponse<String> response = ingress.send(ingress.request("GET", path));

    assertThat(response.statusCode()).as(response.body()).isEqualTo(400);
    assertThat(response.body()).contains(detail);
  }

  @ParameterizedTest
  @CsvSource({"/orders/%2e%2e", "/orders/..", "/orders/.", "/orders/%2E", "/orders/7/../../x"})
  void rejectsDotSegments(String path) throws Exception {
    ingress.gateway.replyWith(new Shop.Greeting("x"));

    HttpResponse<String> response = ingress.send(ingress.request("DELETE", path));

    assertThat(response.statusCode()).isBetween(400, 405);
    assertThat(ingress.gateway.messages).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0s", "31s", "2", "-1s", "1h", "2s 3s", "99999999999s"})
  void rejectsInvalidDeadlineHeader(String header) throws Exception {
    HttpResponse<String> response =
        ingress.send(
            ingress.post("/shop/greet", "{\"name\":\"Ann\"}").header("Mesh-Deadline", header));

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("Mesh-Deadline '" + header + "' ");
    assertThat(ingress.gateway.messages).isEmpty();
  }

  @Test
  void unknownPathReturnsNotFound() throws Exception {
    HttpResponse<String> response = ingress.send(ingress.post("/nowhere/greet", "{}"));

    assertThat(response.statusCode()).isEqualTo(404);
    assertThat(response.body())
        .isEqualTo(
            problem(
                404,
                "MESH-NOT-FOUND",
                FailureCode.NOT_FOUND.meaning(),
                "No route matches POST /nowhere/greet.",
                "",
                "\"started\":\"no\",",
                FailureCode.NOT_FOUND.fix()));
    assertThat(ingress.observer.completedRequests).containsExactly("(no route) 404");
  }

  @ParameterizedTest
  @CsvSource({"/", "/shop/greet/", "//shop/greet", "/shop//greet", "/SHOP/greet"})
  void partialPathDoesNotMatch(String path) throws Exception {
    HttpResponse<String> response = ingress.send(ingress.request("GET", path));

    assertThat(response.statusCode()).isIn(404, 405);
  }

  @Test
  void unknownOperationErrorListsAvailableOperations() throws Exception {
    HttpResponse<String> response = ingress.send(ingress.post("/shop/geet", "{}"));

    assertThat(response.statusCode()).isEqualTo(404);
    assertThat(response.body())
        .contains("\"code\":\"MESH-UNKNOWN-OPERATION\",\"service\":\"shop\",\"operation\":\"geet\"")
        .contains("Available operations: greet, note, ");
  }

  @Test
  void methodNotAllowedListsAllowedMethods() throws Exception {
    HttpResponse<String> response = ingress.send(ingress.request("GET", "/shop/greet"));

    assertThat(response.statusCode()).isEqualTo(405);
    assertThat(response.headers().firstValue("allow")).contains("POST, OPTIONS");
    assertThat(response.body())
        .contains("GET is not allowed for /shop/greet", "allowed: POST, OPTIONS");
  }

  @ParameterizedTest
  @CsvSource({
    "application/x-www-form-urlencoded",
    "text/plain",
    "application/jsonp",
  })
  void rejectsNonJsonContentType(String type) throws Exception {
    HttpResponse<String> response =
        ingress.send(
            ingress.post("/shop/greet", "{\"name\":\"Ann\"}").setHeader("Content-Type", type));

    assertThat(response.statusCode()).as(response.body()).isEqualTo(415);
    assertThat(response.body()).contains("\"code\":\"MESH-MEDIA-TYPE\"");
    assertThat(ingress.gateway.messages).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "application/json; charset=utf-8",
    "application/json;charset=UTF-8",
    "application/vnd.shop+json"
  })
  void acceptsJsonContentTypeVariants(String type) throws Exception {
    ingress.gateway.replyWith(new Shop.Greeting("x"));

    HttpResponse<String> response =
        ingress.send(
            ingress.post("/shop/greet", "{\"name\":\"Ann\"}").setHeader("Content-Type", type));

    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
  }

  @Test
  void rejectsBodyOnRouteThatAcceptsNone() throws Exception {
    HttpResponse<String> response =
        ingress.send(
            ingress
                .post("/x", "")
                .uri(ingress.uri("/orders/7"))
                .method("DELETE", BodyPublishers.ofString("{\"id\":7}")));

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("DELETE /orders/{id} does not accept a request body");
  }

  @Test
  void unserializableReplyFailsTheRequest() throws Exception {
    ingress.gateway.respondWith(message -> CompletableFuture.completedFuture("not a Greeting"));

    HttpResponse<String> response = ingress.send(ingress.post("/shop/greet", "{\"name\":\"Ann\"}"));

    assertThat(response.statusCode()).isEqualTo(520);
    assertThat(ingress.ingress.inFlight()).isZero();
  }

  private static String problem(
      int status,
      String code,
      String title,
      String detail,
      String target,
      String extraFields,
      String fix) {
    return "{\"type\":\"urn:actormesh:error:"
        + code
        + "\",\"title\":\""
        + title
        + "\",\"status\":"
        + status
        + ",\"detail\":\""
        + detail
        + "\",\"code\":\""
        + code
        + "\","
        + target
        + extraFields
        + "\"fix\":\""
        + fix
        + "\",\"requestId\":\"r1\"}";
  }
}
