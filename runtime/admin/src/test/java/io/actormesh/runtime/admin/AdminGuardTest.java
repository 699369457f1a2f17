package io.actormesh.runtime.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import io.actormesh.test.CapturedLogs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdminGuardTest {

  @RegisterExtension final CapturedLogs auditLog = CapturedLogs.of("actormesh.audit");

  @TempDir Path folder;
  private AdminGuard guard;

  @BeforeEach
  void setUp() throws IOException {
    String tokens =
        "ann write a123456789abcdef\ngrafana read g123456789abcdef\nops operate o123456789abcdef";
    Path file = Files.writeString(folder.resolve("tokens"), tokens);
    AdminAccess access =
        AdminAccess.of(Optional.empty(), Optional.of(file), Optional.empty(), false, true);
    FakeMesh mesh = new FakeMesh();
    List<AdminRoute> routes =
        Stream.of(
                new EntityRoutes(mesh, service -> fail("not called"), Runnable::run).routes(),
                new ConsumerRoutes(new FakeConsumers(Map.of()), mesh::now, Runnable::run).routes(),
                new PolicyRoutes(mesh, new NoPolicies(), Runnable::run).routes())
            .flatMap(List::stream)
            .toList();
    guard =
        new AdminGuard(
            access, new AdminRoutes(routes, request -> fail("not called")), Runnable::run);
  }

  @Test
  void removedTokenIsRevokedAlthoughAnotherLineIsMalformed() throws Exception {
    HttpRequest request = HttpRequest.GET("/mesh/v1/consumers");
    assertThat(send(request, "a123456789abcdef")).isEqualTo("ann");

    Files.writeString(folder.resolve("tokens"), "grafana read g123456789abcdef\nops operat o1");
    assertThat(send(request, "a123456789abcdef")).isEqualTo("401");
    assertThat(send(request, "g123456789abcdef")).isEqualTo("grafana");

    Files.delete(folder.resolve("tokens"));
    assertThat(send(request, "g123456789abcdef")).isEqualTo("403");
  }

  @Test
  void readingEntitiesRequiresWriteRole() throws Exception {
    for (String path :
        List.of("/mesh/v1/entities/cart/keys", "/mesh//v1/%65ntities/cart/events?key=a")) {
      assertThat(send(HttpRequest.GET(path), "g123456789abcdef")).isEqualTo("403");
      assertThat(send(HttpRequest.GET(path), "a123456789abcdef")).isEqualTo("ann");
    }
  }

  @Test
  void consumerRoutesRequireTheirRolesAndAreAudited() throws Exception {
    String mail = "/mesh/v1/consumers/mail";
    assertThat(send(HttpRequest.GET("/mesh/v1/consumers"), "g123456789abcdef"))
        .isEqualTo("grafana");
    assertThat(auditLog.messages()).isEmpty();
    for (HttpRequest request :
        List.of(HttpRequest.GET(mail), HttpRequest.POST(mail + "/retry?all=true"))) {
      assertThat(send(request, "g123456789abcdef")).isEqualTo("403");
      assertThat(send(request, "o123456789abcdef")).isEqualTo("ops");
    }
    for (String action : List.of("/retire?dryRun=true", "/skip?key=a%0Ab&sequenceNumber=7")) {
      assertThat(send(HttpRequest.POST(mail + action), "o123456789abcdef")).isEqualTo("403");
      assertThat(send(HttpRequest.POST(mail + action), "a123456789abcdef")).isEqualTo("ann");
    }
    assertThat(auditLog.messages())
        .hasSize(8)
        .last()
        .isEqualTo(
            "who=ann from=10.0.0.9 POST " + mail + "/skip?key=a%0Ab&sequenceNumber=7 status=200");
  }

  @Test
  void everyChangeIsAuditedRegardlessOfOutcome() throws Exception {
    String path = "/mesh/v1/policies/greeter";
    assertThat(send(HttpRequest.PUT(path + "?wait=1s"), "a123456789abcdef")).isEqualTo("ann");
    assertThat(send(HttpRequest.PUT(path), "g123456789abcdef")).isEqualTo("403");
    assertThat(send(HttpRequest.POST("/mesh/v1/nodes/n1/drain"), "wrong")).isEqualTo("401");
    assertThat(send(HttpRequest.GET(path), "g123456789abcdef")).isEqualTo("grafana");
    assertThat(send(HttpRequest.PUT(path + "?dryRun=true"), "g123456789abcdef"))
        .isEqualTo("grafana");
    assertThat(auditLog.messages())
        .isEqualTo(
            List.of(
                "who=ann from=10.0.0.9 PUT /mesh/v1/policies/greeter?wait=1s status=200",
                "who=grafana from=10.0.0.9 PUT /mesh/v1/policies/greeter status=403",
                "who=(\"eve?\") from=10.0.0.9 POST /mesh/v1/nodes/n1/drain status=401"));
  }

  @Test
  void probesAndMetricsRequireNoToken() throws Exception {
    assertThat(send(HttpRequest.GET("/health/ready"), "")).isEqualTo("eve\"");
    assertThat(send(HttpRequest.GET("/metrics"), "")).isEqualTo("eve\"");
    assertThat(send(HttpRequest.GET("/mesh/v1/nodes"), "")).isEqualTo("401");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/mesh",
        "/mesh/v1/nodes",
        "//mesh/v1/nodes",
        "/%6Desh//v1/nodes",
        "/cluster/members"
      })
  void alternativePathSpellingsRequireToken(String path) throws Exception {
    assertThat(send(HttpRequest.GET("http://10.0.0.1:7626" + path), "")).isEqualTo("401");
  }

  /**
   * Sends a request through the guard. Returns the X-Author header that the route receives, or the
   * status code if the request is rejected.
   */
  private String send(HttpRequest original, String token) throws Exception {
    HttpRequest request =
        original
            .addHeader(RawHeader.create("Authorization", "Bearer " + token))
            .addHeader(RawHeader.create("X-Author", "eve\""))
            .addAttribute(
                AttributeKeys.remoteAddress,
                RemoteAddress.create(
                    new InetSocketAddress(InetAddress.getByName("10.0.0.9"), 4711)));
    String[] author = {""};
    HttpResponse response =
        guard
            .handle(
                request,
                authorized -> {
                  author[0] = authorized.getHeader("X-Author").map(HttpHeader::value).orElse("");
                  return CompletableFuture.completedFuture(HttpResponse.create());
                })
            .toCompletableFuture()
            .get();
    int status = response.status().intValue();
    return status == 200 ? author[0] : Integer.toString(status);
  }
}
