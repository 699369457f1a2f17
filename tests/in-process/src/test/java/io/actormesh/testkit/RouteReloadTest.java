package io.actormesh.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("full")
class RouteReloadTest {

  private static RouteFixture gateway;

  @BeforeAll
  static void start() throws IOException {
    gateway = new RouteFixture("");
  }

  @AfterAll
  static void stop() {
    gateway.close();
  }

  @Test
  void runningRequestKeepsItsRouteAndItsConnection() throws IOException {
    gateway.use(
        "{ prefix = /, service = going }", RouteFixture.endpoint("going", gateway.portOf("a")));
    Socket socket = gateway.connect();
    socket
        .getOutputStream()
        .write(
            "POST /kept/count HTTP/1.1\r\nHost: h\r\nContent-Length: 7\r\n\r\n123".getBytes(UTF_8));
    await()
        .until(
            () -> requireNonNull(gateway.servers.get("a")).requests.contains("POST /kept/count"));

    gateway.use("{ prefix = /, respond = 418 }");
    socket.getOutputStream().write("4567".getBytes(UTF_8));

    assertThat(RouteFixture.exchange(socket, "GET h /", ""))
        .startsWith("HTTP/1.1 200")
        .contains("\r\n\r\n7HTTP/1.1 418");
  }

  @Test
  void noRequestFailsWhileRoutesAndEndpointsChange() {
    gateway.use("{ prefix = /, service = a }");
    AtomicBoolean done = new AtomicBoolean();
    CompletableFuture<List<String>> statuses =
        CompletableFuture.supplyAsync(
            () ->
                Stream.generate(() -> gateway.send("POST h /").substring(9, 12))
                    .takeWhile(status -> !done.get())
                    .distinct()
                    .toList());

    for (int i = 0; i < 12; i++) {
      String service = "moving" + i / 2 % 2;
      String target = List.of("a", "b", "c").get(i % 3);
      gateway.use(
          "{ prefix = /, service = " + service + " }",
          RouteFixture.endpoint(service, gateway.portOf(target)));
      assertThat(gateway.send("GET h /")).contains("host=127.0.0.1:" + gateway.portOf(target));
    }
    done.set(true);

    assertThat(statuses.join()).containsExactly("200");
  }

  @Test
  void removedServiceIsNotReportedAsUnavailable() throws Exception {
    gateway.use(
        "{ prefix = /, service = retired }", RouteFixture.endpoint("retired", gateway.portOf("a")));
    assertThat(admin("/mesh/v1/services")).contains("retired");

    gateway.use("{ prefix = /, service = a }");

    assertThat(admin("/mesh/v1/services") + admin("/mesh/v1/check")).doesNotContain("retired");
  }

  @Test
  void accessRulesChangeWithTheRoutes() {
    gateway.use(
        "{ prefix = /, service = a }",
        "actormesh.ingress.access.rules = [{ deny = [anyone], routes = [\"/admin/*\"] }]");
    assertThat(gateway.destination("GET h /admin/users")).isEqualTo("403");

    gateway.use("{ prefix = /, service = a }");
    assertThat(gateway.destination("GET h /admin/users")).isEqualTo("a");
  }

  @ParameterizedTest
  @CsvSource({
    "actormesh.ingress.proxy += { prefix = / }, service",
    "actormesh.ingress.max-body = 2 MiB, only with a restart: actormesh.ingress.max-body",
    "actormesh.services.default.deadline = 9 s, only with a restart: actormesh.services.default.deadline",
    "actormesh.external.b.scheme = https, only with a restart: actormesh.external.b"
  })
  void invalidChangeAppliesNothingAndIsReported(String change, String report) throws Exception {
    gateway.use("{ prefix = /, service = a }");

    assertThat(
            gateway.reload("actormesh.ingress.proxy = [{ prefix = /new, service = b }]\n" + change))
        .isFalse();

    assertThat(gateway.destination("GET h /new")).isEqualTo("a");
    assertThat(readiness()).contains("the previous routes remain in use", report);
    assertThat(admin("/metrics")).contains("mesh_ingress_routes_stale 1");
    gateway.use("{ prefix = /, service = a }");
    assertThat(readiness()).doesNotContain("previous routes");
    assertThat(admin("/metrics")).contains("mesh_ingress_routes_stale 0");
  }

  @Test
  void serviceIsAddedWithItsPolicyWhichRuntimePoliciesOverride() throws Exception {
    String route = "{ prefix = /, service = added }";
    String service = RouteFixture.endpoint("added", gateway.portOf("a"));
    gateway.use(route, service + "actormesh.services.added.access.rules = [{ deny = [anyone] }]");
    assertThat(gateway.destination("GET h /")).isEqualTo("403");
    gateway.use(route, service);
    assertThat(gateway.destination("GET h /")).isEqualTo("a");
    URI policy =
        URI.create("http://127.0.0.1:" + gateway.node.adminPort() + "/mesh/v1/policies/added");
    HttpRequest put =
        HttpRequest.newBuilder(policy)
            .PUT(HttpRequest.BodyPublishers.ofString("deadline = 50 ms"))
            .build();
    assertThat(
            HttpClient.newHttpClient().send(put, HttpResponse.BodyHandlers.ofString()).statusCode())
        .isEqualTo(200);

    gateway.use(route, service + "actormesh.services.added.deadline = 50 s");

    assertThat(gateway.send("GET h /hang")).startsWith("HTTP/1.1 504");
  }

  private static String readiness() throws Exception {
    return admin("/health/ready");
  }

  private static String admin(String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + gateway.node.adminPort() + path);
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
        .body();
  }
}
