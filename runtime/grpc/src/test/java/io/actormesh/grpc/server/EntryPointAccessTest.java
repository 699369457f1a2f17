package io.actormesh.grpc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.actormesh.test.CapturedLogs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs every kind of access rule against every entry point, and compares the results with the table
 * in SECURITY.md.
 */
@Tag("extended")
class EntryPointAccessTest {

  private static final String RULE_BY_PATH =
      """
      ingress.access.rules = [{ deny = [anyone], routes = ["/echo/root", "GET /own/{x}", "/billing/root", "/shop.Cart/*",
        "/.actormesh/*", "/openapi.json", "/grpc/*", "/grpc.reflection.*", "/grpc.health.*"] }]
      """;

  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  @TempDir Path folder;

  /**
   * Returns each column of the table with its rules, and the exemptions that the node must report.
   */
  static Stream<Arguments> rules() {
    return Stream.of(
        Arguments.of(
            "Ingress rule by operation",
            """
            ingress.access.rules = [{ deny = [anyone], routes = ["lab/echo", "billing/get", "cart/add-item"] }]
            """,
            List.of("rules for lab do not cover", "rules for billing do not cover")),
        Arguments.of(
            "Ingress default",
            """
            ingress.access { default = deny, rules = [{ allow = [anyone], routes = ["reports/*"] }] }
            """,
            List.of("ingress.access.default does not cover")),
        Arguments.of(
            "Service rule by caller",
            forEachService("rules = [{ deny = [ingress, \"service:reports\", \"cluster:east\"] }]"),
            List.of()),
        Arguments.of(
            "Service rule by identity and operation",
            """
            services.lab.access.rules = [{ deny = ["identity:ann"], operations = [echo] }]
            services.billing.access.rules = [{ deny = ["identity:ann"], operations = [get] }]
            services.cart.access.rules = [{ deny = ["identity:ann"], operations = [add-item] }]
            services.news.access.rules = [{ deny = ["identity:ann"], operations = [publish] }]
            services.accounts.access.rules = [{ deny = ["identity:ann"], operations = ["entities.*", "views.read"] }]
            """,
            List.of()),
        Arguments.of(
            "Service default",
            forEachService("default = deny, rules = [{ allow = [\"identity:bob\"] }]"),
            List.of("without an allow rule: accounts, billing, cart, lab, news")));
  }

  private static String forEachService(String access) {
    return Stream.of("lab", "billing", "cart", "news", "accounts")
        .map(service -> "services." + service + ".access { " + access + " }\n")
        .collect(Collectors.joining());
  }

  @Tag("full")
  @ParameterizedTest(name = "{0}")
  @MethodSource("rules")
  void ruleAppliesAsDocumented(String column, String rules, List<String> exemptions)
      throws Exception {
    List<List<String>> table =
        Files.readAllLines(Path.of("../../SECURITY.md")).stream()
            .dropWhile(line -> !line.startsWith("| Entry point"))
            .takeWhile(line -> line.startsWith("|"))
            .map(line -> List.of(line.substring(2).split(" ?\\| ?")))
            .toList();
    assertThat(table).hasSize(15);
    int index = table.get(0).indexOf(column);

    try (EntryPoints mesh = new EntryPoints(folder, rules)) {
      for (List<String> row : table.subList(2, table.size())) {
        // Another cluster and a view can still be unavailable, which is neither of the two results.
        String result =
            await(row.get(0))
                .atMost(TIMEOUT)
                .until(() -> mesh.request(row.get(0)), text -> text.matches("OK|denied"));
        assertThat(result)
            .as(row.get(0))
            .isEqualTo(row.get(index).equals("Applies") ? "denied" : "OK");
      }
      String check = mesh.admin("/mesh/v1/check", EntryPoints.READ_TOKEN);
      assertThat(check.contains("CHECK-ACCESS")).as(check).isEqualTo(!exemptions.isEmpty());
      exemptions.forEach(exemption -> assertThat(check).contains(exemption));
    }
  }

  @Test
  void ingressRuleByPathAppliesAsDocumented() throws Exception {
    ruleAppliesAsDocumented("Ingress rule by path", RULE_BY_PATH, List.of());
  }

  @Test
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
