package io.actormesh.spring.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.LoadedSettings;
import io.actormesh.runtime.config.SpringFiles;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;

class SpringSettingsTest {

  record GetBalance(ActorRef<Long> replyTo) {}

  private static final ServiceContract<GetBalance> LEDGER =
      ServiceContract.of("main-ledger", GetBalance.class);

  private static Config yaml(String text) throws IOException {
    return load(
        new YamlPropertySourceLoader()
            .load("application.yml", new ByteArrayResource(text.getBytes(UTF_8)))
            .get(0));
  }

  /** Fails if a node would reject the configuration. */
  private static Config validated(Config config) {
    Findings findings = new Findings();
    Config normalized = LoadedSettings.load(config, Map.of(), findings).config();
    var unused = ConfiguredPolicies.load(config, findings);
    assertThat(findings.errors()).isEmpty();
    return normalized;
  }

  private static Config load(PropertySource<?>... sources) {
    StandardEnvironment environment = new StandardEnvironment();
    Stream.of(sources).forEach(environment.getPropertySources()::addLast);
    return new SpringSettings(environment, List.of(LEDGER)).load(false);
  }

  @Test
  void unknownPropertyIsAnError() throws IOException {
    assertThat(errorsOf(yaml("actormesh.edition: 2027.1")))
        .singleElement()
        .asString()
        .contains("actormesh.edition", "unknown key", "Remove it");
  }

  private static List<Finding> errorsOf(Config config) {
    Findings findings = new Findings();
    var unused = LoadedSettings.load(config, Map.of(), findings);
    return findings.errors();
  }

  @Test
  void earlierSourceReplacesAWholeList() {
    Config config =
        load(
            new MapPropertySource(
                "profile", Map.of("actormesh.discovery.seeds", "${peer}:1, b:2", "peer", "a")),
            new MapPropertySource("file", Map.of("actormesh.discovery.seeds[0]", "c:3")));
    assertThat(config.getStringList("actormesh.discovery.seeds")).containsExactly("a:1", "b:2");
  }

  @Test
  void bracketsDenoteIndexesAndQuotedKeys() {
    Config config =
        load(
            new MapPropertySource(
                "file", Map.of("actormesh.services.cart.routes[0].split[version:2.0]", 10)));
    assertThat(
            config
                .getConfigList("actormesh.services.cart.routes")
                .get(0)
                .getInt("split.\"version:2.0\""))
        .isEqualTo(10);
  }

  @Test
  void variablesUseRelaxedNames() {
    Config config =
        load(
            new SystemEnvironmentPropertySource(
                "variables",
                Map.of("ACTORMESH_INGRESS_MAXBODY", "2 MiB", "ACTORMESH_SERVICE_HOST", "ignored")));
    assertThat(config.getString("actormesh.ingress.max-body")).isEqualTo("2 MiB");
    assertThat(config.hasPath("actormesh.service")).isFalse();
  }

  @Test
  void ingressIsClosedUnlessItIsUsed() {
    assertThat(load().getString("actormesh.ingress.port")).isEmpty();
    assertThat(
            new SpringSettings(new StandardEnvironment(), List.of())
                .load(true)
                .getInt("actormesh.ingress.port"))
        .isEqualTo(8081);
  }

  @Test
  void yamlSettingsAreReportedOnlyWithoutTheStarter(@TempDir Path folder) throws Exception {
    Files.writeString(folder.resolve("application.yml"), "actormesh:\n  profile: prod\n");
    try (var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, null)) {
      assertThat(SpringFiles.check(ConfigFactory.load(), loader)).hasSize(1);
      assertThat(SpringFiles.check(load(), loader)).isEmpty();
    }
  }

  @Test
  void valuesThatYamlConvertsAreRestoredOrRejected() {
    Config config = load(new MapPropertySource("file", Map.of("pekko.loglevel", false)));
    assertThat(config.getString("pekko.loglevel")).isEqualTo("off");
    assertThatThrownBy(
            () -> load(new MapPropertySource("file", Map.of("actormesh.node.version", 1.10))))
        .hasMessageContainingAll("actormesh.node.version", "quotes");
  }

  @ParameterizedTest
  @CsvSource({
    "ACTORMESH_SERVICES_CART_DEADLINE, services.cart.deadline",
    "ACTORMESH_SERVICES_MAINLEDGER_MAXATTEMPTS, services.main-ledger.max-attempts",
    "ACTORMESH_SERVICES_MAIN_LEDGER_MAX_ATTEMPTS, services.main-ledger.max-attempts",
    "ACTORMESH_SERVICES_ORDER_HISTORY_RETRY_MAX_BACKOFF, services.order-history.retry.max-backoff",
    "ACTORMESH_SERVICES_MAINLEDGER_OPERATIONS_GETBALANCE_DEADLINE, services.main-ledger.operations.get-balance.deadline",
    "ACTORMESH_EXTERNAL_BILLING_CONNECTTIMEOUT, external.billing.connect-timeout",
    "ACTORMESH_NODE_LABELS_TIER, node.labels.tier",
    "ACTORMESH_NODE_LABELS_FILE, node.labels-file",
    "ACTORMESH_NODE_HOSTED_CART_WEIGHT, node.hosted.cart.weight",
    "ACTORMESH_GROUPS_CANARY_VERSION, groups.canary.version"
  })
  void variableSetsAKeyThatNoFileDeclares(String variable, String key) {
    Config config = load(new SystemEnvironmentPropertySource("variables", Map.of(variable, "7")));

    assertThat(config.getString("actormesh." + key)).isEqualTo("7");
  }

  @Test
  void variablesFormAList() {
    Config config =
        load(
            new SystemEnvironmentPropertySource(
                "variables",
                Map.of(
                    "ACTORMESH_DISCOVERY_SEEDS_0",
                    "a:1",
                    "ACTORMESH_DISCOVERY_SEEDS_1_",
                    "b:2",
                    "ACTORMESH_INGRESS_PROXY_0_PREFIX",
                    "/a",
                    "ACTORMESH_INGRESS_PROXY_0_STRIPPREFIX",
                    "true")),
            new MapPropertySource("file", Map.of("actormesh.discovery.seeds[0]", "c:3")));

    assertThat(config.getStringList("actormesh.discovery.seeds")).containsExactly("a:1", "b:2");
    assertThat(config.getAnyRefList("actormesh.ingress.proxy"))
        .isEqualTo(List.of(Map.of("prefix", "/a", "strip-prefix", "true")));
  }

  @Test
  void springsFormsAreAccepted() throws IOException {
    Config config =
        validated(
            yaml(
                """
                actormesh:
                  node.labels: {}
                  drain.quietPeriod: PT2S
                  ingress:
                    max_body: 64KB
                    proxy:
                      - { prefix: /a, service: billing, idleTimeout: off, timeout: PT1M, stripPrefix: true }
                  external.billing.endpoints:
                    - { address: "127.0.0.1:1", labels: { inFlight: true } }
                  services.cart: { maxAttempts: 2, deadline: PT10S }
                pekko.actor.creationTimeout: PT7S
                """));

    assertThat(config.getDuration("actormesh.drain.quiet-period")).hasSeconds(2);
    assertThat(config.getBytes("actormesh.ingress.max-body")).isEqualTo(65_536);
    assertThat(config.getInt("actormesh.services.cart.max-attempts")).isEqualTo(2);
    assertThat(config.getDuration("actormesh.services.cart.deadline")).hasSeconds(10);
    assertThat(config.getDuration("pekko.actor.creation-timeout")).hasSeconds(7);
    assertThat(config.getConfigList("actormesh.ingress.proxy").get(0).getString("idle-timeout"))
        .isEqualTo("off");
    assertThat(
            config
                .getConfigList("actormesh.external.billing.endpoints")
                .get(0)
                .getString("labels.inFlight"))
        .as("a label, which keeps its spelling")
        .isEqualTo("true");
  }

  @Test
  void commandLineOverridesASystemProperty() {
    System.setProperty("actormesh.node.zone", "property");
    ConfigFactory.invalidateCaches();
    try {
      StandardEnvironment environment = new StandardEnvironment();
      assertThat(
              new SpringSettings(environment, List.of())
                  .load(false)
                  .getString("actormesh.node.zone"))
          .isEqualTo("property");

      environment
          .getPropertySources()
          .addFirst(new SimpleCommandLinePropertySource("--actormesh.node.zone=argument"));
      assertThat(
              new SpringSettings(environment, List.of())
                  .load(false)
                  .getString("actormesh.node.zone"))
          .isEqualTo("argument");
    } finally {
      System.clearProperty("actormesh.node.zone");
      ConfigFactory.invalidateCaches();
    }
  }
}
