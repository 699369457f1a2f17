package io.actormesh.runtime.controller;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.cluster.Membership;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the policy controllers of nodes that have not joined a cluster. */
class PolicyExchangeTest {

  private static final String CONFIG =
      """
      pekko.actor.provider = cluster
      pekko.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
      pekko.cluster.jmx.multi-mbeans-in-same-jvm = on
      """;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final List<ActorTestKit> kits = new ArrayList<>();
  private final Map<NodeId, NodeEntry> entries = new ConcurrentHashMap<>();
  private final Set<NodeId> unreachable = ConcurrentHashMap.newKeySet();

  @AfterEach
  void shutdown() {
    kits.forEach(ActorTestKit::shutdownTestKit);
  }

  @Test
  void unjoinedNodesExchangeNewestRevisions(@TempDir Path first, @TempDir Path second) {
    ActorTestKit a = addNode();
    ActorTestKit b = addNode();
    PolicyController early = start(a, first, policy("cart", 1), policy("stock", 2));
    var pending = early.catchUp(Duration.ZERO);
    var caughtUp = early.catchUpWithPeers();
    awaitReason(a, early, Membership.nodeId(b.system()).address());
    assertThat(caughtUp).isNotDone();

    PolicyController late = start(b, second, policy("cart", 2));
    assertThat(late.catchUpWithPeers()).succeedsWithin(TIMEOUT);
    assertThat(caughtUp).succeedsWithin(TIMEOUT);
    assertThat(pending).isNotDone();
    for (Path directory : List.of(first, second)) {
      assertThat(new PolicyFiles(Optional.of(directory)).load())
          .containsExactlyInAnyOrder(policy("cart", 2), policy("stock", 2));
    }

    var majorityRead = early.catchUp(Duration.ZERO);
    assertThat(early.change(new PolicyChange("cart", "", false, PolicyChange.ANY, "ann", TIMEOUT)))
        .succeedsWithin(TIMEOUT)
        .extracting(PolicyOutcome::problems)
        .isEqualTo(List.of("The policy was not changed. No majority."));
    assertThat(majorityRead).isNotDone();
    assertThat(early.notReadyReason()).isEmpty();
    Cluster cluster = Cluster.get(a.system());
    cluster.manager().tell(Join.create(cluster.selfMember().address()));
    assertThat(majorityRead).succeedsWithin(TIMEOUT);
    assertThat(pending).succeedsWithin(TIMEOUT);
  }

  @Test
  void unreadableFileBlocksStart(@TempDir Path directory) throws IOException {
    Files.writeString(directory.resolve("default.policy.json"), "{");
    ActorTestKit node = addNode();
    PolicyController controller = start(node, directory);
    var caughtUp = controller.catchUpWithPeers();
    awaitReason(node, controller, "Failed to load policy default");
    assertThat(caughtUp).isNotDone();
  }

  @Test
  void peerIsPendingUntilItsRevisionsArriveOrItIsUnreachable() {
    NodeId self = register(new NodeId("a:1", 1));
    NodeId peer = register(new NodeId("b:1", 2));
    unreachable.add(register(new NodeId("c:1", 3)));
    Map<String, StoredPolicy> policies = new HashMap<>();
    PolicyExchange exchange =
        new PolicyExchange(policies, () -> snapshot(self), (address, message) -> {});
    var digest =
        new PolicyMessage.Digest(
            peer.address(), 2, Map.of("cart", policy("cart", 1).order()), false);
    exchange.onDigest(digest);
    assertThat(exchange.pendingPeers()).containsExactly("b:1");
    policies.put("cart", policy("cart", 1));
    exchange.onDigest(digest);
    assertThat(exchange.pendingPeers()).isEmpty();
  }

  private static void awaitReason(ActorTestKit kit, PolicyController controller, String text) {
    kit.createTestProbe()
        .awaitAssert(
            TIMEOUT, () -> assertThat(controller.notReadyReason().orElse("")).contains(text));
  }

  private ActorTestKit addNode() {
    ActorTestKit kit =
        ActorTestKit.create(
            "exchange", ConfigFactory.parseString(CONFIG).withFallback(ConfigFactory.load()));
    kits.add(kit);
    var unused = register(Membership.nodeId(kit.system()));
    return kit;
  }

  private NodeId register(NodeId id) {
    entries.put(
        id,
        NodeEntry.starting(new NodeDescriptor(id, id.address(), "", "", Map.of(), "", 0, 0, 0)));
    return id;
  }

  private RegistrySnapshot snapshot(NodeId self) {
    return RegistrySnapshot.of(1, self, entries, unreachable, Set.of());
  }

  private PolicyController start(ActorTestKit kit, Path directory, StoredPolicy... saved) {
    List.of(saved).forEach(new PolicyFiles(Optional.of(directory))::save);
    NodeId self = Membership.nodeId(kit.system());
    return PolicyController.start(
        kit.system(),
        ConfiguredPolicies.load(ConfigFactory.load()),
        Optional.of(directory),
        Optional.empty(),
        () -> snapshot(self),
        List::of,
        () -> Optional.of("No majority."),
        InstantSource.system());
  }

  private static StoredPolicy policy(String name, long revision) {
    return new StoredPolicy(name, List.of(new PolicyRevision(revision, "{}", "ann", 5)));
  }
}
