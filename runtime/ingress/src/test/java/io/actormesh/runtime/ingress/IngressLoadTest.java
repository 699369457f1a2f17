package io.actormesh.runtime.ingress;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.telemetry.HardLimitUsage;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class IngressLoadTest {

  @Test
  void rejectsRequestOverInFlightLimitWithoutParsingBody() throws Exception {
    try (IngressFixture ingress = new IngressFixture(withMaxInFlight(2))) {
      List<CompletableFuture<Object>> waiting = new CopyOnWriteArrayList<>();
      ingress.gateway.respondWith(message -> addPendingCall(waiting));
      List<CompletableFuture<HttpResponse<String>>> admitted = new ArrayList<>();
      for (int i = 0; i < 2; i++) {
        admitted.add(
            ingress.client.sendAsync(
                ingress.post("/shop/greet", "{\"name\":\"Ann\"}").build(),
                BodyHandlers.ofString()));
      }
      await().atMost(Duration.ofSeconds(20)).until(() -> waiting.size() == 2);

      HttpResponse<String> rejected = ingress.send(ingress.post("/shop/greet", "not even JSON"));

      assertThat(rejected.statusCode()).isEqualTo(503);
      assertThat(rejected.headers().firstValue("retry-after")).contains("1");
      assertThat(rejected.body())
          .isEqualTo(
              "{\"type\":\"urn:actormesh:error:MESH-INGRESS-LIMIT\","
                  + "\"title\":\""
                  + FailureCode.INGRESS_LIMIT.meaning()
                  + "\",\"status\":503,"
                  + "\"detail\":\"The limit of 2 concurrent requests has been reached;"
                  + " shop/greet holds the largest share.\","
                  + "\"code\":\"MESH-INGRESS-LIMIT\",\"service\":\"shop\","
                  + "\"operation\":\"greet\",\"started\":\"no\","
                  + "\"limit\":{\"name\":\"ingress.max-in-flight\",\"value\":2},"
                  + "\"fix\":\""
                  + FailureCode.INGRESS_LIMIT.fix()
                  + "\","
                  + "\"requestId\":\"r1\"}");
      assertThat(ingress.observer.completedRequests).containsExactly("(refused) 503");
      assertThat(ingress.observer.exceededLimits).containsExactly(FailureCode.INGRESS_LIMIT);
      assertThat(ingress.ingress.limitUsage())
          .contains(new HardLimitUsage("ingress.max-in-flight", 2, 2));

      waiting.forEach(future -> future.complete(new Shop.Greeting("x")));
      for (CompletableFuture<HttpResponse<String>> future : admitted) {
        assertThat(future.get(20, SECONDS).statusCode()).isEqualTo(200);
      }
      assertThat(ingress.ingress.inFlight()).isZero();
      ingress.gateway.replyWith(new Shop.Greeting("x"));
      assertThat(ingress.send(ingress.post("/shop/greet", "{\"name\":\"Ann\"}")).statusCode())
          .isEqualTo(200);
    }
  }

  @Test
  void connectionRemainsUsableAfterRejectedRequest() throws Exception {
    try (IngressFixture ingress = new IngressFixture(withMaxInFlight(1));
        RawHttp first = new RawHttp(ingress.ingress.port());
        RawHttp second = new RawHttp(ingress.ingress.port())) {
      List<CompletableFuture<Object>> waiting = new CopyOnWriteArrayList<>();
      ingress.gateway.respondWith(message -> addPendingCall(waiting));
      first.send("GET /orders/1 HTTP/1.1\r\nHost: a\r\n\r\n");
      await().atMost(Duration.ofSeconds(20)).until(() -> waiting.size() == 1);

      second.send(
          RawHttp.head(
                  "POST /shop/greet HTTP/1.1",
                  "Host: a",
                  "Content-Type: application/json",
                  "Content-Length: 14")
              + "{\"name\"");
      String rejected = second.send(":\"Ann\"}").response();
      waiting.get(0).complete(new Shop.Order(1, List.of()));
      String served = first.response();
      ingress.gateway.replyWith(new Shop.Order(2, List.of()));
      String next = second.send("GET /orders/2 HTTP/1.1\r\nHost: a\r\n\r\n").response();

      assertThat(rejected).startsWith("HTTP/1.1 503 ").contains("Retry-After: 1");
      assertThat(served).startsWith("HTTP/1.1 200 ");
      assertThat(next).startsWith("HTTP/1.1 200 ");
    }
  }

  @Test
  void sheddableRequestsCannotUseReservedPermits() throws Exception {
    try (IngressFixture ingress = new IngressFixture(settings(4, true))) {
      List<CompletableFuture<Object>> waiting = new CopyOnWriteArrayList<>();
      ingress.gateway.respondWith(message -> addPendingCall(waiting));
      List<CompletableFuture<HttpResponse<String>>> admitted = new ArrayList<>();
      for (int i = 1; i <= 3; i++) {
        admitted.add(greet(ingress, "sheddable"));
        int sent = i;
        await().atMost(Duration.ofSeconds(20)).until(() -> waiting.size() == sent);
      }
      HttpResponse<String> rejected = greet(ingress, "sheddable").get(20, SECONDS);
      assertThat(rejected.statusCode()).isEqualTo(503);
      assertThat(rejected.body()).contains("MESH-INGRESS-LIMIT", "sheddable", "only 3 of the 4");
      assertThat(rejected.body()).contains("{\"name\":\"ingress.max-in-flight\",\"value\":3}");

      admitted.add(greet(ingress, "normal"));
      await().atMost(Duration.ofSeconds(20)).until(() -> waiting.size() == 4);
      waiting.forEach(future -> future.complete(new Shop.Greeting("x")));
      for (CompletableFuture<HttpResponse<String>> future : admitted) {
        assertThat(future.get(20, SECONDS).statusCode()).isEqualTo(200);
      }
    }
  }

  private static CompletableFuture<HttpResponse<String>> greet(
      IngressFixture ingress, String priority) {
    return ingress.client.sendAsync(
        ingress.post("/shop/greet", "{\"name\":\"Ann\"}").header("Mesh-Priority", priority).build(),
        BodyHandlers.ofString());
  }

  @Test
  void acceptsPriorityHeaderWhenEnabled() throws Exception {
    try (IngressFixture ingress = new IngressFixture(withPriority())) {
      int status =
          ingress
              .send(
                  ingress
                      .post("/shop/greet", "{\"name\":\"Ann\"}")
                      .header("Mesh-Priority", "Critical"))
              .statusCode();
      HttpResponse<String> unknown =
          ingress.send(
              ingress.post("/shop/greet", "{\"name\":\"Ann\"}").header("Mesh-Priority", "top"));

      assertThat(status).isEqualTo(200);
      assertThat(ingress.gateway.options.get(0).priority())
          .isEqualTo(io.actormesh.runtime.call.Priority.CRITICAL);
      assertThat(unknown.statusCode()).isEqualTo(400);
      assertThat(unknown.body())
          .contains("Invalid Mesh-Priority 'top'", "critical, high, normal or sheddable");
    }
  }

  private static CompletableFuture<Object> addPendingCall(List<CompletableFuture<Object>> waiting) {
    CompletableFuture<Object> future = new CompletableFuture<>();
    waiting.add(future);
    return future;
  }

  private static IngressSettings withMaxInFlight(int max) {
    return settings(max, false);
  }

  private static IngressSettings withPriority() {
    return settings(10, true);
  }

  private static IngressSettings settings(int maxInFlight, boolean acceptPriority) {
    IngressSettings s = IngressFixture.settings();
    return new IngressSettings(
        s.listener(),
        new IngressSettings.Requests(
            maxInFlight,
            s.requests().maxBody(),
            s.requests().bodyTimeout(),
            s.requests().timeout(),
            s.requests().maxDeadline(),
            acceptPriority),
        s.connections(),
        s.drain(),
        s.stream(),
        s.security(),
        s.api(),
        IngressFixture.HTTP);
  }
}
