package io.actormesh.grpc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;
import static org.junit.jupiter.api.parallel.ResourceAccessMode.READ;

import ch.qos.logback.classic.Level;
import io.actormesh.test.CapturedLogs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs every kind of access rule against proxy routes, other clusters, stored data and pages. */
@Tag("extended")
@Execution(CONCURRENT)
class EntryPointAccessTest {

  private static final String RULE_BY_PATH =
      """
      ingress.access.rules = [{ deny = [anyone], routes = ["/echo/root", "GET /own/{x}", "/billing/root", "/shop.Cart/*",
        "/.actormesh/*", "/openapi.json", "/grpc/*", "/grpc.reflection.*", "/grpc.health.*"] }]
      """;

  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  /** The lock that keeps the requests of other tests out of the captured logs. */
  private static final String LOGS = "access-and-audit-logs";

  @TempDir Path folder;

  private static final List<String> CALLS =
      List.of(
          "Contract route",
          "gRPC method",
          "Pekko HTTP route that calls a service",
          "Pekko HTTP route that calls an external service",
          "HTTP proxy route",
          "gRPC proxy route");
  private static final List<String> OTHER_CLUSTER = List.of("Call from another cluster");
  private static final List<String> DATA =
      List.of(
          "Service that publishes to a topic",
          "Service that queries a view",
          "Service that manages entities");
  private static final List<String> DESCRIPTIONS = List.of("API description", "gRPC reflection");
  private static final List<String> HEALTH = List.of("gRPC health check");

  /** Returns each kind of rule with the groups of entry points that it denies. */
  static Stream<Arguments> rules() {
    return Stream.of(
        Arguments.of(
            "Ingress rule by operation",
            """
            ingress.access.rules = [{ deny = [anyone], routes = ["lab/echo", "billing/get", "cart/add-item"] }]
            """,
            List.of(CALLS)),
        Arguments.of(
            "Ingress default",
            """
            ingress.access { default = deny, rules = [{ allow = [anyone], routes = ["reports/*"] }] }
            """,
            List.of(CALLS, DESCRIPTIONS)),
        Arguments.of(
            "Service rule by caller",
            forEachService("rules = [{ deny = [ingress, \"service:reports\", \"cluster:east\"] }]"),
            List.of(CALLS, OTHER_CLUSTER, DATA)),
        Arguments.of(
            "Service rule by identity and operation",
            """
            services.lab.access.rules = [{ deny = ["identity:ann"], operations = [echo] }]
            services.billing.access.rules = [{ deny = ["identity:ann"], operations = [get] }]
            services.cart.access.rules = [{ deny = ["identity:ann"], operations = [add-item] }]
            services.news.access.rules = [{ deny = ["identity:ann"], operations = [publish] }]
            services.accounts.access.rules = [{ deny = ["identity:ann"], operations = ["entities.*", "views.read"] }]
            """,
            List.of(CALLS, OTHER_CLUSTER, DATA)),
        Arguments.of(
            "Service default",
            forEachService("default = deny, rules = [{ allow = [\"identity:bob\"] }]"),
            List.of(CALLS, OTHER_CLUSTER, DATA)));
  }

  private static String forEachService(String access) {
    return Stream.of("lab", "billing", "cart", "news", "accounts")
        .map(service -> "services." + service + ".access { " + access + " }\n")
        .collect(Collectors.joining());
  }

  @Tag("full")
  @ParameterizedTest(name = "{0}")
  @MethodSource("rules")
  @ResourceLock(value = LOGS, mode = READ)
  void ruleDeniesOnlyItsEntryPoints(String kind, String rules, List<List<String>> denied)
      throws Exception {
    try (EntryPoints mesh = new EntryPoints(folder, rules)) {
      for (List<String> group : List.of(CALLS, OTHER_CLUSTER, DATA, DESCRIPTIONS, HEALTH)) {
        for (String entryPoint : group) {
          // Another cluster and a view can still be unavailable, which is neither of the two
          // results.
          String result =
              await(entryPoint)
                  .atMost(TIMEOUT)
                  .until(() -> mesh.request(entryPoint), text -> text.matches("OK|denied"));
          assertThat(result).as(entryPoint).isEqualTo(denied.contains(group) ? "denied" : "OK");
        }
      }
    }
  }

  @Test
  @ResourceLock(value = LOGS, mode = READ)
  void ingressRuleByPathDeniesEveryEntryPointThatItNames() throws Exception {
    ruleDeniesOnlyItsEntryPoints(
        "Ingress rule by path", RULE_BY_PATH, List.of(CALLS, OTHER_CLUSTER, DESCRIPTIONS, HEALTH));
  }

  @Test
  @ResourceLock(value = LOGS, mode = READ)
  void rulesSelectOnlyWhatTheyName() throws Exception {
    String rules =
        """
        ingress.access.rules = [{ deny = [anyone], routes = ["/echo/root"] }]
        services.billing.access.rules = [{ deny = [ingress] }]
        services.accounts.access.rules = [{ deny = [anyone], operations = ["entities.manage"] }]
        services.default.throttle { rate = 1000, burst = 1000 }
        """;
    try (EntryPoints mesh = new EntryPoints(folder, rules)) {
      assertThat(List.of(mesh.get("/echo/ann"), mesh.echo("ann"), mesh.run("read")))
          .containsOnly("OK");
      assertThat(List.of(mesh.get("/echo/%72oot/"), mesh.run("erase"), mesh.get("/own/callback")))
          .containsOnly("denied");
      assertThat(mesh.admin("/mesh/v1/check", EntryPoints.READ_TOKEN))
          .contains(
              "limits in services.default do not apply to these external services: billing, cart");
    }
  }

  @Tag("full")
  @Test
  @ResourceLock(LOGS)
  void logsDescribeEveryRequestAndOnlyWritersSeeCauses() throws Exception {
    try (CapturedLogs audit = CapturedLogs.of("actormesh.audit").withLevel(Level.INFO).start();
        CapturedLogs access = CapturedLogs.of("actormesh.access").start();
        EntryPoints mesh = new EntryPoints(folder, "")) {
      assertThat(mesh.run("erase")).isEqualTo("OK");
      assertThat(audit.messages())
          .anySatisfy(
              line ->
                  assertThat(line)
                      .contains("who=reports identity=ann", "ERASE accounts/ann status=OK"));

      await().atMost(TIMEOUT).until(() -> mesh.request("Call from another cluster").equals("OK"));
      await()
          .untilAsserted(
              () ->
                  assertThat(access.messages())
                      .anySatisfy(
                          line ->
                              assertThat(line)
                                  .contains(
                                      "\"caller\":\"ann\"",
                                      "\"cluster\":\"east\",\"service\":\"lab\",\"operation\":\"echo\"")));

      assertThat(
              mesh.west
                  .client(EntryPoints.ACCOUNTS)
                  .<Long>ask(replyTo -> new EntryPoints.Deposit("eve", -1, replyTo)))
          .failsWithin(TIMEOUT);
      await()
          .untilAsserted(
              () ->
                  assertThat(mesh.admin("/mesh/v1/failures", EntryPoints.WRITE_TOKEN))
                      .contains("overdrawn"));
      assertThat(mesh.admin("/mesh/v1/failures", EntryPoints.READ_TOKEN))
          .contains("MESH-SERVICE-FAILED")
          .doesNotContain("overdrawn")
          .doesNotContainPattern("\\beve\\b");

      mesh.stopBilling();
      for (String path : List.of("/billing", "/own/external")) {
        assertThat(mesh.get(path))
            .contains("MESH-NO-ROUTE", "request ID")
            .doesNotContain("127.0.0.1");
      }
    }
  }
}
