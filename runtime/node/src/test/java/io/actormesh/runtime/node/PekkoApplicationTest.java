package io.actormesh.runtime.node;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.test.UnusedPorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.ddata.Flag;
import org.apache.pekko.cluster.ddata.FlagKey;
import org.apache.pekko.cluster.ddata.Replicator;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.pattern.Patterns;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs an application that is configured only with Pekko settings, and that uses Cluster Sharding
 * and Distributed Data next to a keyed and a singleton service.
 */
@Tag("full")
class PekkoApplicationTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private static final ServiceContract<Tally.Command> SINGLE =
      ServiceContract.of("single", Tally.Command.class);

  /** Each of the sharding, singleton and replicator settings would break the mesh if it applied. */
  private static final String SETTINGS =
      """
      pekko {
        actor.provider = cluster
        remote.artery.canonical { hostname = "127.0.0.1", port = %d }
        cluster {
          seed-nodes = ["pekko://Shop@127.0.0.1:%d"]
          roles = [%s]
          sharding { role = backend, guardian-name = shards, remember-entities = on }
          sharding { distributed-data.durable.keys = [], state-store-mode = persistence }
          sharding.use-lease = missing-lease
          singleton { role = nobody, use-lease = missing-lease }
          distributed-data { role = backend, name = cache }
        }
      }
      """;

  private static final List<MeshNode> NODES = new ArrayList<>();

  @BeforeAll
  static void start() {
    int seed = UnusedPorts.next();
    NODES.add(builder(SETTINGS.formatted(seed, seed, "backend")).start());
    NODES.add(builder(SETTINGS.formatted(0, seed, "backend")).start());
    NODES.add(builder(SETTINGS.formatted(0, seed, "frontend")).start());
  }

  @AfterAll
  static void stop() throws Exception {
    for (MeshNode node : NODES) {
      get(node.kill());
    }
  }

  @Test
  void keyedAndSingletonServicesIgnoreTheApplicationsSettings() throws Exception {
    for (ServiceContract<Tally.Command> contract : List.of(Tally.CONTRACT, SINGLE)) {
      List<Integer> totals = new ArrayList<>();
      for (MeshNode node : NODES) {
        totals.add(
            get(node.asService()
                    .client(contract)
                    .<Tally.Total>ask(replyTo -> new Tally.Add("a", replyTo)))
                .value());
      }
      assertThat(totals).containsExactly(1, 2, 3);
    }
  }

  @Test
  void applicationsReplicatorHasItsRoleAndOnlyItsData() throws Exception {
    ActorRef first = DistributedData.get(NODES.get(0).system()).replicator();
    ActorRef second = DistributedData.get(NODES.get(1).system()).replicator();
    await()
        .atMost(TIMEOUT)
        .until(
            () -> ask(first, Replicator.getReplicaCount()).equals(new Replicator.ReplicaCount(2)));

    var key = FlagKey.create("open");
    var all = new Replicator.WriteAll(TIMEOUT);
    assertThat(ask(first, new Replicator.Update<>(key, Flag.create(), all, Flag::switchOn)))
        .isInstanceOf(Replicator.UpdateSuccess.class);

    assertThat(second.path().name()).isEqualTo("cache");
    assertThat(
            ((Replicator.GetKeyIdsResult) ask(second, Replicator.GetKeyIds$.MODULE$)).getKeyIds())
        .containsExactly("open");
  }

  @Test
  void applicationsEntitiesRunWithItsShardingSettings() throws Exception {
    List<ActorRef> regions = new ArrayList<>();
    for (MeshNode node : NODES) {
      var configured = ClusterShardingSettings.create(node.system().classicSystem());
      assertThat(configured.stateStoreMode()).isEqualTo("persistence");
      assertThat(configured.tuningParameters().coordinatorStateWriteMajorityPlus()).isEqualTo(3);
      // This test has neither a journal nor a lease.
      var settings =
          ClusterShardingSettings.create(
              ConfigFactory.parseString(
                      "state-store-mode = ddata, use-lease = \"\", coordinator-singleton.use-lease"
                          + " = \"\"")
                  .withFallback(
                      node.system().settings().config().getConfig("pekko.cluster.sharding")));
      regions.add(
          ClusterSharding.get(node.system())
              .start(
                  "ports", Props.create(PortEntity.class, PortEntity::new), settings, new ById()));
    }

    for (String id : List.of("a", "b", "c", "d")) {
      assertThat(ask(regions.get(2), id))
          .isEqualTo(ask(regions.get(0), id))
          .isIn(NODES.get(0).clusterPort(), NODES.get(1).clusterPort());
    }
  }

  @Test
  void joinFailureNamesTheSystemNameIfSeedHasAnotherName() {
    MeshNodeBuilder other =
        MeshNode.builder()
            .systemName("Store")
            .environment(environment("127.0.0.1:" + NODES.get(0).clusterPort()))
            .config(ConfigFactory.parseString("actormesh.discovery.join-timeout = 6 s"));

    assertThatThrownBy(other::start)
        .isInstanceOf(StartException.class)
        .hasMessageContainingAll("actor system name is not 'Store'", "MeshNodeBuilder.systemName");
  }

  private static Map<String, String> environment(String seed) {
    return Map.of(
        "MESH_PORT", "0", "MESH_SEEDS", seed, "MESH_HTTP_PORT", "", "MESH_ADMIN_PORT", "0");
  }

  private static MeshNodeBuilder builder(String settings) {
    return MeshNode.builder()
        .systemName("Shop")
        .environment(Map.of("MESH_HTTP_PORT", "", "MESH_ADMIN_PORT", "0"))
        .config(ConfigFactory.parseString(settings))
        .host(Tally.CONTRACT, Placement.keyed("key"), key -> Tally.create())
        .host(SINGLE, Placement.single(), Tally::create);
  }

  private static Object ask(ActorRef actor, Object message) throws Exception {
    return get(Patterns.ask(actor, message, TIMEOUT));
  }

  private static <T> T get(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(40, SECONDS);
  }

  /** An entity that replies with the cluster port of its node. */
  private static final class PortEntity extends AbstractActor {
    @Override
    public Receive createReceive() {
      Object port = Cluster.get(getContext().getSystem()).selfAddress().port().get();
      return receiveBuilder().matchAny(any -> getSender().tell(port, getSelf())).build();
    }
  }

  private static final class ById extends ShardRegion.HashCodeMessageExtractor {
    ById() {
      super(4);
    }

    @Override
    public String entityId(Object message) {
      return (String) message;
    }
  }
}
