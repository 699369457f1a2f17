package io.actormesh.runtime.node.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.lease.LeaseTerms;
import io.actormesh.membership.pekko.ControlJackson;
import io.actormesh.membership.pekko.PekkoDefaults;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.PekkoOverrides;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.Tally;
import io.actormesh.runtime.node.feature.Feature;
import io.actormesh.runtime.node.plan.ApplicationConfig;
import io.actormesh.runtime.node.plan.ApplicationSystem;
import io.actormesh.runtime.node.plan.Hosting;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.time.TicklessScheduler;
import io.actormesh.test.OpenSsl;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the application's {@code pekko.*} settings are merged with the mesh's settings. */
class PekkoSettingsTest {

  private static final String DEFAULT_NAME = "actormesh";

  private static final String CLUSTER_APPLICATION =
      """
      pekko {
        actor.provider = cluster
        remote.artery {
          canonical { hostname = "127.0.0.2", port = 2551 }
          advanced.maximum-frame-size = 1m
        }
        cluster {
          seed-nodes = ["pekko://Shop@127.0.0.2:2551", "pekko://Shop@[::1]:2552"]
          downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"
          app-version = "2.1.0"
          split-brain-resolver {
            active-strategy = static-quorum
            static-quorum.quorum-size = 2
            stable-after = 20 seconds
          }
        }
      }
      """;

  private record Result(NodePlan plan, Config system, Config mesh, List<Finding> warnings) {
    String warning(String key) {
      List<Finding> found = warnings.stream().filter(each -> each.path().equals(key)).toList();
      assertThat(found).as("warnings about %s in %s", key, warnings).hasSize(1);
      return found.get(0).toString();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "actormesh.cluster { profile = fast, split-brain { strategy = static-quorum, quorum-size ="
            + " 2 } }",
        "actormesh.discovery { method = kubernetes, kubernetes.namespace = shop }",
        "actormesh.discovery { method = dns, dns.nameservers = [\"127.0.0.1\"] }",
        "pekko.serialization.jackson.verbose-debug-logging = on",
        "pekko.actor.serialization-bindings { \"java.lang.Record\" = jackson-cbor }"
      })
  void everyKeyThatTheMeshSetsHasRule(String settings) {
    for (String name : List.of(DEFAULT_NAME, "Shop")) {
      assertThat(PekkoOverrides.keysWithoutRule(load(name, settings).mesh())).isEmpty();
    }
  }

  @Test
  void meshTlsSatisfiesPekkoTlsAndItsKeysHaveRules(@TempDir Path folder) throws Exception {
    OpenSsl openssl = OpenSsl.in(folder);
    openssl.authority("ca");
    openssl.nearlyExpired("ca", "node", "subjectAltName=IP:127.0.0.1");
    Result result =
        load(
            DEFAULT_NAME,
            """
            pekko.remote.artery.transport = tls-tcp
            actormesh.cluster.tls { enabled = on, key-file = "%s", certificate-file = "%s", authority-file = "%s" }
            """
                .formatted(
                    openssl.file("node.key"), openssl.file("node.pem"), openssl.file("ca.pem")));

    assertThat(result.warnings()).isEmpty();
    assertThat(PekkoOverrides.keysWithoutRule(result.mesh())).isEmpty();
  }

  @Test
  void schedulerIsTicklessUnlessTheApplicationSelectsOne() {
    String key = "pekko.scheduler.implementation";
    Result tuned = load(DEFAULT_NAME, "pekko.scheduler.tick-duration = 5ms");
    assertThat(tuned.system().getString(key)).isEqualTo(TicklessScheduler.class.getName());
    assertThat(tuned.system().getString("pekko.scheduler.tick-duration")).isEqualTo("5ms");
    assertThat(tuned.warnings()).isEmpty();

    for (String selected :
        List.of(
            "org.apache.pekko.actor.LightArrayRevolverScheduler",
            "org.apache.pekko.testkit.ExplicitlyTriggeredScheduler")) {
      Result result = load(DEFAULT_NAME, key + " = " + selected);
      assertThat(result.system().getString(key)).isEqualTo(selected);
      assertThat(result.warnings()).isEmpty();
    }
  }

  @Test
  void keyWithoutRuleIsDetectedAndStillReported() {
    Config mesh = ConfigFactory.parseString("pekko.loglevel = ERROR");
    Config application = ConfigFactory.parseString("pekko.loglevel = INFO");

    assertThat(PekkoOverrides.keysWithoutRule(mesh)).containsExactly("pekko.loglevel");
    assertThat(PekkoOverrides.of(mesh, application).warnings()).hasSize(1);
  }

  @Test
  void defaultConfigurationHasNoWarningsAndUsesPekkosJacksonSerializer() {
    Result result = load(DEFAULT_NAME, "");

    assertThat(result.warnings()).isEmpty();
    assertThat(PekkoDefaults.isCustomized(result.system(), ControlJackson.SECTION)).isFalse();
    assertThat(result.system().getString("pekko.actor.serializers.jackson-cbor"))
        .startsWith("org.apache.pekko");
  }

  @Test
  void configurationOfPekkoClusterApplicationWorksUnchanged() {
    Result result = load("Shop", CLUSTER_APPLICATION);
    Config system = result.system();

    assertThat(result.warnings()).isEmpty();
    assertThat(result.plan().settings().cluster().seeds())
        .extracting(Object::toString)
        .containsExactly("127.0.0.2:2551", "[::1]:2552");
    assertThat(system.getList("pekko.cluster.seed-nodes")).isEmpty();
    assertThat(system.getString("pekko.remote.artery.canonical.hostname")).isEqualTo("127.0.0.2");
    assertThat(system.getInt("pekko.remote.artery.canonical.port")).isEqualTo(2551);
    assertThat(system.getBytes("pekko.remote.artery.advanced.maximum-frame-size"))
        .isEqualTo(1 << 20);
    assertThat(result.plan().settings().node().version()).isEqualTo("2.1.0");
    Config resolver = system.getConfig("pekko.cluster.split-brain-resolver");
    assertThat(resolver.getString("active-strategy")).isEqualTo("static-quorum");
    assertThat(LeaseTerms.of(system).stableAfter()).isEqualTo(20_000);
  }

  @Test
  void explicitMeshSettingsWinAndAreNamedInTheWarning() {
    Result result =
        load(
            "Shop",
            CLUSTER_APPLICATION + "actormesh.cluster.split-brain.stable-after = 9 s",
            Map.of("MESH_PORT", "7000", "MESH_SEEDS", "127.0.0.2:7000", "MESH_VERSION", "2.1.0"));

    assertThat(result.system().getInt("pekko.remote.artery.canonical.port")).isEqualTo(7000);
    assertThat(result.warning("pekko.remote.artery.canonical.port")).contains("MESH_PORT");
    assertThat(result.warning("pekko.cluster.seed-nodes")).contains("MESH_SEEDS");
    assertThat(result.warning("pekko.cluster.split-brain-resolver.stable-after"))
        .contains("actormesh.cluster.split-brain.stable-after");
    assertThat(result.warnings()).hasSize(3);
  }

  @Test
  void nodeWithTheDefaultSystemNameKeepsItsAddressAndStrategy() {
    Result result = load(DEFAULT_NAME, CLUSTER_APPLICATION, Map.of("MESH_SEEDS", "127.0.0.1:7355"));

    assertThat(result.plan().settings().node().host()).isEqualTo("127.0.0.1");
    assertThat(result.plan().settings().cluster().port()).isEqualTo(7355);
    assertThat(result.system().getString("pekko.cluster.split-brain-resolver.active-strategy"))
        .isEqualTo("keep-majority");
    assertThat(result.warning("pekko.remote.artery.canonical.port"))
        .contains("actormesh.cluster.port");
    assertThat(result.warning("pekko.cluster.split-brain-resolver.active-strategy"))
        .contains("actormesh.cluster.split-brain.strategy");
  }

  @Test
  void seedNodesOfAnotherSystemAreReportedWithTheirName() {
    Result unnamed = load(DEFAULT_NAME, CLUSTER_APPLICATION);

    assertThat(unnamed.plan().settings().cluster().seeds()).isEmpty();
    assertThat(unnamed.warning("pekko.cluster.seed-nodes")).contains("systemName(\"Shop\")");
    assertThatThrownBy(() -> load("Store", CLUSTER_APPLICATION))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContainingAll("pekko://Shop@", "'Store'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pekko.cluster.split-brain-resolver.stable-after | 10ms | actormesh.cluster.split-brain.stable-after
          pekko.cluster.split-brain-resolver.active-strategy | lease-majority | split-brain.strategy
          pekko.remote.artery.advanced.maximum-frame-size | 194KiB | max-entry-size
          pekko.remote.artery.canonical.port | 8080 | ingress.port
          pekko.cluster.seed-nodes | 7 | actormesh.discovery.seeds
          pekko.actor.provider | local | cluster provider
          pekko.remote.artery.transport | aeron-udp | actormesh.cluster.tls
          pekko.remote.artery.ssl.config-ssl-engine.key-store | node.jks | actormesh.cluster.tls
          pekko.cluster.downing-provider-class | com.example.Downing | actormesh.cluster.split-brain
          pekko.coordinated-shutdown.phases.before-service-unbind.timeout | 1s | actormesh.drain
          pekko.management.cluster.bootstrap.contact-point-discovery.discovery-method | config | actormesh.discovery.method
          pekko.cluster.sharding.distributed-data.majority-min-cap | 5 | write-majority-plus
          pekko.cluster.multi-data-center.self-data-center | west | two nodes
          pekko.actor.allow-java-serialization | on | Java deserialization
          """)
  void conflictingSettingIsReportedAndDoesNotStopTheStart(String key, String value, String fix) {
    assertThat(load("Shop", key + " = " + value).warning(key)).contains(fix);
  }

  @Test
  void applicationOverridesTheMeshsDefaults() {
    Result result =
        load(
            DEFAULT_NAME,
            """
            pekko.cluster { log-info = on, gossip-interval = 2s, roles = [backend] }
            pekko.actor.internal-dispatcher.executor = fork-join-executor
            pekko.coordinated-shutdown { exit-jvm = on, phases.before-service-unbind.timeout = 1h }
            """);
    Config pekko = result.system().getConfig("pekko");

    assertThat(result.warnings()).isEmpty();
    assertThat(pekko.getBoolean("cluster.log-info")).isTrue();
    assertThat(pekko.getDuration("cluster.gossip-interval")).hasSeconds(2);
    assertThat(pekko.getString("actor.internal-dispatcher.executor"))
        .isEqualTo("fork-join-executor");
    assertThat(pekko.getStringList("cluster.roles")).contains("backend");
    assertThat(pekko.getDuration("coordinated-shutdown.phases.before-service-unbind.timeout"))
        .hasHours(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"pekko.actor.internal-dispatcher", "pekko.remote.default-remote-dispatcher"})
  void applicationCanReplaceDispatcherWithAlias(String key) {
    Result result = load(DEFAULT_NAME, key + " = pekko.actor.default-dispatcher");

    assertThat(result.warnings()).isEmpty();
    assertThat(result.system().getString(key)).isEqualTo("pekko.actor.default-dispatcher");
  }

  @Test
  void replicatorSettingsApplyOnlyIfTheMeshHasSeparateReplicator() {
    String role = "pekko.cluster.distributed-data.role";
    String settings = role + " = cache, pekko.cluster.distributed-data.durable.keys = [\"*\"]";
    Result separate = load("Shop", settings);
    Result shared = load(DEFAULT_NAME, settings);

    assertThat(separate.warnings()).isEmpty();
    assertThat(separate.system().getString(role)).isEqualTo("cache");
    assertThat(separate.system().getDuration("pekko.cluster.distributed-data.gossip-interval"))
        .hasSeconds(2);
    assertThat(shared.system().getString(role)).isEmpty();
    assertThat(shared.warning(role)).contains("systemName");
    assertThat(shared.warning("pekko.cluster.distributed-data.durable.keys"))
        .contains("systemName");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pekko.remote.artery.transport = tls-tcp",
        "pekko.remote { artery.enabled = off, classic.enabled-transports ="
            + " [pekko.remote.classic.netty.ssl] }"
      })
  void pekkoTlsWithoutMeshTlsStopsTheStart(String settings) {
    assertThatThrownBy(() -> load(DEFAULT_NAME, settings))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContainingAll("pekko.remote.artery", "actormesh.cluster.tls.enabled = on");
  }

  private static Result load(String systemName, String settings) {
    return load(systemName, settings, Map.of());
  }

  private static Result load(String systemName, String settings, Map<String, String> environment) {
    ApplicationConfig application = new ApplicationConfig();
    application.add(ConfigFactory.parseString(settings));
    application.setSystem(ApplicationSystem.DEFAULT.withName(systemName));
    Hosting<?> keyed =
        new Hosting<>(
            Tally.CONTRACT,
            Placement.everywhere(),
            Optional.of(Placement.keyed("key")),
            (clients, key) -> Tally.create());
    NodePlan plan =
        NodePlan.of(
            application,
            environment,
            List.of(keyed),
            Map.of(),
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            null,
            Feature::validateAll);
    NodeConfig config = new NodeConfig(plan);
    List<Finding> warnings =
        Stream.concat(plan.warnings().stream(), config.warnings().stream())
            .filter(warning -> warning.path().startsWith("pekko"))
            .toList();
    return new Result(plan, config.system(), config.meshSettings(), warnings);
  }
}
