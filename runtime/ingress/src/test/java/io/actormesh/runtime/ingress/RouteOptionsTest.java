package io.actormesh.runtime.ingress;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.ingress.Users.Closed;
import io.actormesh.runtime.ingress.Users.CreateUser;
import io.actormesh.runtime.ingress.Users.Created;
import io.actormesh.runtime.ingress.Users.Lookup;
import io.actormesh.runtime.ingress.Users.NameTaken;
import io.actormesh.runtime.ingress.Users.Role;
import io.actormesh.runtime.ingress.Users.SetTags;
import io.actormesh.runtime.ingress.Users.User;
import io.actormesh.runtime.ingress.Users.Watch;
import io.actormesh.runtime.ingress.log.AccessLog;
import io.actormesh.runtime.ingress.request.RequestRecords;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.telemetry.TelemetrySettings;
import io.actormesh.test.CapturedLogs;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.pekko.Done;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the requests and responses of routes that have options. */
class RouteOptionsTest {

  private static final String ANN = "{\"name\":\"Ann\",\"age\":30}";
  private static final String WRAPPED = "{\"user\":" + ANN + ",\"tenant\":\"t\"}";
  private static final User USER = new User("Ann", 30);

  private static IngressFixture ingress;
  private static AccessLog log;

  @RegisterExtension static final CapturedLogs ACCESS_LOG = CapturedLogs.of("actormesh.access");

  @BeforeAll
  static void open() throws Exception {
    log =
        AccessLog.start(
            new NodeSettings.AccessLog(true, 1, true, Duration.ofSeconds(1), 1000),
            new Random(1),
            new CallMetrics(Ticker.system(), TelemetrySettings.DEFAULTS).output("access-log"));
    ingress =
        new IngressFixture(
            IngressFixture.withConfig("cors.origins = [\"https://shop.test\"]"),
            Users.exposed(),
            RequestRecords.of(log, null, InstantSource.system(), Ticker.system()));
  }

  @AfterAll
  static void close() throws Exception {
    ingress.close();
    log.close(Duration.ofSeconds(10)).toCompletableFuture().get(10, SECONDS);
  }

  @BeforeEach
  void reset() {
    ingress.gateway.messages.clear();
  }

  @Test
  void createBindsBodyAndHeaderAndRespondsWithLocation() throws Exception {
    HttpResponse<String> response = send(new Created(7), create(ANN));
    assertThat(summary(response)).isEqualTo("201 {\"id\":7}");
    assertThat(header(response, "Location")).isEqualTo("/users/Ann");
    CreateUser message = (CreateUser) ingress.gateway.messages.get(0);
    assertThat(List.of(message.user(), message.tenant())).containsExactly(USER, "acme");
  }

  @Test
  void replyTypeSelectsStatusInResponseMetricsAndAccessLog() throws Exception {
    HttpResponse<String> response = send(new NameTaken("Ann"), create(ANN));
    assertThat(summary(response)).isEqualTo("409 {\"name\":\"Ann\"}");
    assertThat(header(response, "Content-Type")).isEqualTo("application/json");
    assertThat(header(response, "Location")).isEmpty();
    assertThat(ingress.observer.completedRequests).contains("POST /users 409");
    assertThat(accessLog()).contains("\"status\":409");
  }

  @Test
  void statusOfSupertypeAppliesToItsSubtypes() throws Exception {
    HttpResponse<String> taken = send(new NameTaken("Ann"), ingress.post("/signups", WRAPPED));
    assertThat(summary(taken)).isEqualTo("400 {\"name\":\"Ann\"}");
    assertThat(header(taken, "X-Taken")).isEqualTo("Ann");
    assertThat(summary(send(new Closed(), ingress.post("/signups", WRAPPED)))).isEqualTo("400 ");
    HttpResponse<String> created = send(new Created(7), ingress.post("/signups", WRAPPED));
    assertThat(created.statusCode()).isEqualTo(303);
    assertThat(header(created, "Location")).isEqualTo("/users/7");
  }

  @Test
  void unionKeepsTypeNameUnlessRouteDeclaresStatusForType() throws Exception {
    assertThat(summary(send(new NameTaken("Ann"), ingress.post("/wrapped", WRAPPED))))
        .isEqualTo("200 {\"name-taken\":{\"name\":\"Ann\"}}");
    HttpResponse<String> created = send(new Created(7), ingress.post("/wrapped", WRAPPED));
    assertThat(summary(created)).isEqualTo("200 {\"created\":{\"id\":7}}");
    assertThat(header(created, "X-Id")).isEqualTo("7");
    assertThat(header(send(new Closed(), ingress.post("/wrapped", WRAPPED)), "X-Id")).isEmpty();
  }

  @Test
  void emptyReplyOrComponentIsNotFound() throws Exception {
    assertThat(summary(send(new Lookup(Optional.of(USER), "1"), get("/users/Ann"))))
        .isEqualTo("200 " + ANN);
    assertThat(summary(send(new Lookup(Optional.empty(), "1"), get("/users/Bob"))))
        .isEqualTo("404 ");
    assertThat(summary(send(Optional.empty(), get("/find/Bob")))).isEqualTo("404 ");
    assertThat(summary(send(Optional.empty(), ingress.request("HEAD", "/find/Bob"))))
        .isEqualTo("404 ");
    HttpResponse<String> found = send(Optional.of(USER), get("/find/Ann"));
    assertThat(summary(found)).isEqualTo("200 " + ANN);
    assertThat(header(found, "X-Age")).isEqualTo("30");
  }

  @Test
  void errorStatusAppliesOnlyToRejections() throws Exception {
    failWith(FailureCode.REJECTED);
    assertThat(summary(ingress.send(ingress.request("DELETE", "/users/Bob"))))
        .startsWith("404 ")
        .contains("\"status\":404", "MESH-REJECTED", "no such user");
    assertThat(ingress.send(get("/changes")).statusCode()).isEqualTo(403);
    assertThat(ingress.send(ingress.post("/remove/Bob", "")).statusCode()).isEqualTo(422);
    failWith(FailureCode.SERVICE_FAILED);
    assertThat(ingress.send(ingress.request("DELETE", "/users/Bob")).statusCode()).isEqualTo(520);
    assertThat(header(ingress.send(create(ANN)), "Location")).isEmpty();
  }

  @Test
  void statusAppliesToRepliesWithoutBody() throws Exception {
    Done done = Done.getInstance();
    assertThat(summary(send(done, ingress.request("DELETE", "/users/Ann")))).isEqualTo("204 ");
    assertThat(summary(send(done, ingress.post("/remove/Ann", "")))).isEqualTo("200 ");
    assertThat(summary(send(done, ingress.post("/touch", "")))).isEqualTo("204 ");
    assertThat(summary(send("discarded", tags("", "[]")))).isEqualTo("204 ");
  }

  @Test
  void bindsListBodyQueryHeadersAndCookie() throws Exception {
    HttpResponse<String> response =
        send(
            "ok",
            tags("?dryRun=true", "[\"a\",\"b\"]")
                .header("x-role", "ADMIN")
                .header("If-Match", "\"1,2\", \"3\"")
                .header("If-Match", "\"4\"")
                .header("Cookie", "xsid=0; sid=\"a=b\"; sid=other"));
    assertThat(header(response, "Cache-Control")).isEqualTo("no-store");
    SetTags message = (SetTags) ingress.gateway.messages.get(0);
    assertThat(message.tags()).containsExactly("a", "b");
    assertThat(message.dryRun()).hasValue(true);
    assertThat(message.role()).hasValue(Role.ADMIN);
    assertThat(message.versions()).containsExactly("\"1,2\"", "\"3\"", "\"4\"");
    assertThat(message.session()).hasValue("a=b");
  }

  @Test
  void invalidRequestNamesTheFieldHeaderOrCookie() throws Exception {
    assertInvalid(create("{\"name\":1,\"age\":2}"), "\"path\":\"$.name\"");
    assertInvalid(create("{\"user\":" + ANN + "}"), "$.user: unknown field");
    assertInvalid(create(""), "request body is missing");
    assertInvalid(create(" null "), "request body is missing");
    assertInvalid(create(ANN + "{}"), "trailing content");
    assertInvalid(ingress.post("/users", ANN), "header 'X-Tenant' is missing");
    assertInvalid(create(ANN).header("X-Tenant", "other"), "header 'X-Tenant' is invalid");
    assertInvalid(get("/me"), "cookie 'user' is missing");
  }

  @Test
  void componentOfHeaderCannotBeSentInBodyOrQuery() throws Exception {
    assertInvalid(ingress.post("/touch", "{\"name\":\"Bob\"}"), "not allowed in the body");
    assertInvalid(tags("?role=ADMIN", "[]"), "Unknown query parameter 'role'");
    assertInvalid(
        get("/me?name=Bob").header("Cookie", "user=Ann"), "Unknown query parameter 'name'");
    try (RawHttp client = new RawHttp(ingress.ingress.port())) {
      client.send(
          RawHttp.head(
              "GET /changes?tenant=other HTTP/1.1",
              "Host: localhost",
              "Connection: Upgrade",
              "Upgrade: websocket",
              "Sec-WebSocket-Version: 13",
              "Sec-WebSocket-Key: " + "A".repeat(22) + "=="));
      assertThat(client.response()).startsWith("HTTP/1.1 400").contains("parameter 'tenant'");
    }
  }

  @Test
  void headerAndCookieValuesAreNeitherEchoedNorLogged() throws Exception {
    HttpResponse<String> response =
        ingress.send(tags("", "[]").header("X-Role", "secret-1").header("Cookie", "sid=secret-2"));
    assertThat(summary(response))
        .startsWith("400 ")
        .contains("[ADMIN, GUEST]")
        .doesNotContain("secret");
    assertThat(accessLog()).contains("X-Role").doesNotContain("secret");
  }

  @Test
  void insertedValuesAreEncoded() throws Exception {
    HttpResponse<String> response = send("a/b=; é\r\nX-Other: 1", tags("", "[]"));
    assertThat(header(response, "X-Encoded")).isEqualTo("a%2Fb%3D%3B%20%C3%A9%0D%0AX-Other%3A%201");
    assertThat(header(response, "X-Plain")).isEqualTo("a/b=; %C3%A9%0D%0AX-Other: 1");
    assertThat(header(response, "Set-Cookie"))
        .isEqualTo("sid=a/b=%3B%20%C3%A9%0D%0AX-Other:%201; HttpOnly");
    assertThat(header(response, "X-Other")).isEmpty();
    assertThat(send("", tags("", "[]")).headers().firstValue("Set-Cookie")).isEmpty();
  }

  @Test
  void oversizedHeaderFailsWithoutInvitingRetry() throws Exception {
    assertThat(summary(send("/".repeat(3000), tags("", "[]"))))
        .startsWith("520 ")
        .contains("MESH-REPLY-TOO-LARGE", "X-Encoded", "\"started\":\"yes\"");
  }

  @Test
  void responseToGetVariesByBoundHeaders() throws Exception {
    HttpResponse<String> response =
        send(new Lookup(Optional.empty(), "v1"), get("/me").header("Cookie", "user=Ann"));
    assertThat(response.headers().allValues("Vary")).contains("Cookie");
    assertThat(header(response, "ETag")).isEqualTo("\"v1\"");
  }

  @Test
  void corsAllowsAndExposesDeclaredHeaders() throws Exception {
    HttpResponse<String> preflight =
        ingress.send(
            ingress
                .request("OPTIONS", "/users")
                .header("Origin", "https://shop.test")
                .header("Access-Control-Request-Method", "POST"));
    assertThat(header(preflight, "Access-Control-Allow-Headers").split(", ", -1))
        .contains("Authorization", "X-Tenant", "If-Match")
        .doesNotContain("sid", "x-request-id")
        .doesNotHaveDuplicates();
    HttpResponse<String> response =
        send(new Created(7), create(ANN).header("Origin", "https://shop.test"));
    assertThat(header(response, "Access-Control-Expose-Headers"))
        .contains("X-Request-Id", "Location", "ETag")
        .doesNotContain("Set-Cookie");
  }

  @Test
  void streamedReplyAndWebSocketReceiveBoundHeader() throws Exception {
    assertThat(summary(send(Source.single(USER), get("/changes").header("X-Tenant", "acme"))))
        .startsWith("200 ")
        .contains(ANN);
    WebSocketClient socket = WebSocketClient.open(ingress, "/changes", "X-Tenant", "other");
    assertThat(socket.texts.poll(20, SECONDS)).isEqualTo(ANN);
    socket.socket.abort();
    assertThat(ingress.gateway.messages)
        .extracting(message -> ((Watch) message).tenant().orElse(""))
        .containsExactly("acme", "other");
  }

  @Test
  void streamedArgumentSupportsResponseOptions() throws Exception {
    HttpResponse<String> response =
        send(
            new Created(7),
            ingress
                .post("/imports", ANN + "\n")
                .setHeader("Content-Type", "application/x-ndjson")
                .header("X-Tenant", "acme"));
    assertThat(summary(response)).isEqualTo("201 {\"id\":7}");
    assertThat(header(response, "Location")).isEqualTo("/acme/imports/7");
    await().until(() -> ingress.observer.closedStreams.contains("POST /imports completed"));
  }

  @Test
  void explanationIgnoresResponseOptions() throws Exception {
    HttpResponse<String> response =
        ingress.send(create(ANN).header("X-Mesh-Explain", "Bearer admin"));
    assertThat(summary(response)).startsWith("200 ").contains("picked");
    assertThat(header(response, "Location")).isEmpty();
  }

  private static void assertInvalid(HttpRequest.Builder request, String detail) throws Exception {
    assertThat(summary(ingress.send(request))).startsWith("400 ").contains(detail);
    assertThat(ingress.gateway.messages).isEmpty();
  }

  private static void failWith(FailureCode code) {
    ingress.gateway.failWith(
        MeshFailure.of(FailureDetail.of(code, "registry", "delete-user", "no such user")));
  }

  private static HttpResponse<String> send(Object reply, HttpRequest.Builder request)
      throws Exception {
    ingress.gateway.replyWith(reply);
    return ingress.send(request);
  }

  private static HttpRequest.Builder get(String path) {
    return ingress.request("GET", path);
  }

  private static HttpRequest.Builder create(String json) {
    return ingress.post("/users", json).header("X-Tenant", "acme");
  }

  private static HttpRequest.Builder tags(String query, String json) {
    return ingress.post("/users/Ann/tags" + query, "").PUT(BodyPublishers.ofString(json));
  }

  private static String summary(HttpResponse<String> response) {
    return response.statusCode() + " " + response.body();
  }

  private static String header(HttpResponse<String> response, String name) {
    return response.headers().firstValue(name).orElse("");
  }

  private static String accessLog() throws Exception {
    log.flush(Duration.ofSeconds(10)).toCompletableFuture().get(10, SECONDS);
    return String.join("\n", ACCESS_LOG.messages());
  }
}
