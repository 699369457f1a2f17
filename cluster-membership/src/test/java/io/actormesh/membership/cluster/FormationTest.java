package io.actormesh.membership.cluster;

import static io.actormesh.membership.cluster.TestNode.TIMEOUT;
import static io.actormesh.membership.cluster.TestNode.offering;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import io.actormesh.membership.Member;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.formation.known.KnownMeshFile;
import io.actormesh.membership.formation.rule.JoinFailedException;
import io.actormesh.membership.formation.settings.FormationMethod;
import io.actormesh.membership.formation.settings.FormationSettings;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.membership.formation.settings.ListedNodes;
import io.actormesh.membership.formation.settings.OutsiderMode;
import io.actormesh.membership.lease.LeaseTerms;
import io.actormesh.membership.quorum.Majority;
import io.actormesh.test.CapturedLogs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests cluster formation and joining through seed nodes. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("full")
class FormationTest {

  /** The resource lock that prevents CPU-intensive tests from running concurrently. */
  private static final String CPU_LOCK = "processors";

  private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(2);
  private static final byte[] IPV6_LOOPBACK = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1};

  private final List<TestNode> nodes = new ArrayList<>();

  @AfterEach
  void terminate() {
    nodes.forEach(node -> node.system.terminate());
    nodes.forEach(TestNode::close);
  }

  @Test
  @ResourceLock(CPU_LOCK)
  void nodesStartedConcurrentlyInAnyOrderFormOneCluster() {
    for (int i = 0; i < 5; i++) {
      node("node-" + i);
    }
    List<HostPort> seeds = nodes.stream().map(node -> node.address).limit(3).toList();
    List<TestNode> order = new ArrayList<>(nodes);
    long seed = System.nanoTime();
    Collections.shuffle(order, new Random(seed));

    List<Membership> memberships =
        order.stream().map(node -> node.start(FormationMethod.seeds(seeds))).toList();
    memberships.stream().map(Membership::join).toList().forEach(TestNode::await);

    for (Membership membership : memberships) {
      await("order " + seed).atMost(TIMEOUT).until(() -> countUpMembers(membership.view()) == 5);
    }
    assertThat(memberships)
        .allSatisfy(m -> await().atMost(TIMEOUT).until(() -> countEntries(m) == 5));
  }

  @Test
  void nodeReportsTriedSeedsAndStopsWhenNoSeedResponds() {
    HostPort closedPort = new HostPort("127.0.0.1", 1);
    TestNode node = node("lost");
    CompletionStage<MembershipView> join =
        node.start(FormationMethod.seeds(List.of(closedPort)), SHORT_TIMEOUT).join();

    JoinFailedException failure = failureOf(join);

    assertThat(failure.tried()).containsExactly(closedPort);
    assertThat(failure)
        .hasMessageContaining("no response from [127.0.0.1:1]")
        .hasMessageContaining("join-timeout")
        .hasMessageContaining("MESH_HOST");
    TestNode.await(node.system.getWhenTerminated());
    assertThat(CoordinatedShutdown.get(node.system).getShutdownReason())
        .contains(CoordinatedShutdown.clusterJoinUnsuccessfulReason());
  }

  @Test
  void firstSeedDoesNotFormClusterWhileAnotherSeedIsUnresponsive() throws IOException {
    try (ServerSocket busy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      TestNode first = node("first");
      List<HostPort> seeds = List.of(first.address, new HostPort("127.0.0.1", busy.getLocalPort()));

      // The join timeout is four times the probe's connect timeout, so a node that treated the
      // unresponsive seed as absent would have had time to form a cluster.
      JoinFailedException failure =
          failureOf(
              first.start(FormationMethod.seeds(seeds), SHORT_TIMEOUT.multipliedBy(2)).join());

      assertThat(failure).hasMessageContaining("[" + seeds.get(1) + "] may belong to a mesh");
    }
  }

  @Test
  void firstSeedFormsClusterImmediatelyIfOtherSeedsAreAbsent() {
    TestNode first = node("first");
    List<HostPort> seeds = List.of(first.address, new HostPort("127.0.0.1", 1));
    assertThat(TestNode.await(first.start(FormationMethod.seeds(seeds)).join()).members())
        .hasSize(1);
  }

  @Test
  void joinOnlyNodeDoesNotFormClusterAsFirstSeed() {
    TestNode alone = node("alone");
    FormationSettings settings =
        new FormationSettings(
            FormationMethod.seeds(List.of(alone.address)),
            SHORT_TIMEOUT,
            SHORT_TIMEOUT,
            false,
            Set.of(),
            OutsiderMode.WAIT);
    assertThat(failureOf(alone.start(settings, Optional.empty()).join()))
        .hasMessageContaining("forms-new is off");
  }

  @Test
  void restartedNodeRejoinsThroughRememberedMembersInsteadOfFormingNewMesh(@TempDir Path folder) {
    TestNode first = node("first");
    FormationSettings alone = settings(FormationMethod.seeds(List.of(first.address)));
    Membership before = first.start(alone, Optional.of(folder));
    TestNode.join(before);
    TestNode second = node("second");
    TestNode third = node("third");
    for (TestNode other : List.of(second, third)) {
      Membership member = other.start(alone, Optional.empty());
      TestNode.join(member);
      TestNode.await(member.lease().onReady());
    }
    await()
        .atMost(TIMEOUT)
        .until(() -> new KnownMeshFile(folder).load().mesh().members().size() == 3);
    first.kill();

    TestNode restarted = node("first");
    Membership after =
        restarted.start(
            settings(FormationMethod.seeds(List.of(restarted.address))), Optional.of(folder));

    assertThat(TestNode.join(after).member(second.id())).isPresent();
  }

  /** A node that shuts down sees all members removed in the order of their addresses. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void nodeThatLeavesRightAfterItsDrainRemembersOnlyTheOtherMember(int rank, @TempDir Path folder) {
    List<TestNode> sorted = new ArrayList<>(List.of(node("one"), node("two")));
    sorted.sort(Comparator.comparingInt(node -> node.address.port()));
    TestNode first = sorted.get(1 - rank);
    FormationMethod seeds = FormationMethod.seeds(List.of(first.address));
    TestNode.join(first.start(seeds));
    Membership leaver = sorted.get(rank).start(settings(seeds), Optional.of(folder));
    TestNode.join(leaver);
    KnownMeshFile file = new KnownMeshFile(folder);
    await().atMost(TIMEOUT).until(() -> file.load().mesh().members().size() == 2);

    TestNode.await(leaver.drain());
    TestNode.await(leaver.leave());
    await().atMost(TIMEOUT).until(() -> leaver.view().selfMember().isEmpty());

    await()
        .atMost(TIMEOUT)
        .during(Duration.ofMillis(300))
        .untilAsserted(
            () ->
                assertThat(file.load().mesh().members())
                    .containsOnlyKeys(first.address.toString()));
  }

  @Test
  void newNodeDoesNotJoinWhileOneMemberIgnoresItsProbes() {
    TestNode first = node("first");
    FormationMethod seeds = FormationMethod.seeds(List.of(first.address));
    Membership mesh = first.start(seeds);
    TestNode.join(mesh);
    // This member takes part in gossip and in the lease, but has no actor that answers probes.
    TestNode silent = node("silent");
    Config config = silent.system.settings().config();
    Majority majority = Majority.of(config.getConfig("pekko.cluster.split-brain-resolver"));
    LeaseActor.start(
        silent.system,
        silent.id(),
        majority,
        LeaseTerms.of(config),
        InstantSource.system(),
        member -> false,
        new ExitPolicy(silent.system));
    Cluster.get(silent.system)
        .manager()
        .tell(new Join(Cluster.get(first.system).selfMember().address()));
    await().atMost(TIMEOUT).until(() -> countUpMembers(mesh.view()) == 2);

    JoinFailedException failure = failureOf(node("new").start(seeds, Duration.ofSeconds(8)).join());

    assertThat(failure).hasMessageContainingAll("cannot reach", silent.address.toString(), "MTU");
    assertThat(mesh.view().members()).hasSize(2);
  }

  @Test
  void failedSaveOfMemberListIsReportedAndRepeated(@TempDir Path folder) throws IOException {
    // A failed save deletes its temporary file, which succeeds for an empty directory.
    Path obstacle = Files.createDirectories(folder.resolve("members.json.new/obstacle"));
    TestNode first = node("first");
    FormationMethod seeds = FormationMethod.seeds(List.of(first.address));
    Membership membership = first.start(settings(seeds), Optional.of(folder));
    TestNode.join(membership);
    TestNode.join(node("second").start(seeds));
    KnownMeshFile file = new KnownMeshFile(folder);
    await().atMost(TIMEOUT).until(() -> file.load().mesh().outdated());
    assertThat(membership.warnings()).anyMatch(text -> text.contains("Failed to save"));

    Files.delete(obstacle);

    await()
        .atMost(TIMEOUT)
        .until(() -> file.load().mesh(), mesh -> !mesh.outdated() && mesh.members().size() == 2);
    assertThat(membership.warnings()).noneMatch(text -> text.contains("Failed to save"));
  }

  private static FormationSettings settings(FormationMethod method) {
    return new FormationSettings(method, TIMEOUT, Duration.ofMillis(500));
  }

  @Test
  void joinFailureReportsLookupError() {
    FormationMethod broken = new FailingCatalog();
    JoinFailedException failure = failureOf(node("blind").start(broken, SHORT_TIMEOUT).join());
    assertThat(failure).hasMessageContaining("catalog is down");
    assertThat(failure.tried()).isEmpty();
  }

  @Test
  void joinFailsWhenNodeStopsWhileJoining() {
    TestNode node = node("impatient");
    CompletionStage<MembershipView> join =
        node.start(FormationMethod.seeds(List.of(new HostPort("127.0.0.1", 1)))).join();
    node.close();
    assertThat(failureOf(join)).hasMessageContaining("stopped while joining");
  }

  @Test
  void nodesFormClusterOverIpv6() {
    Assumptions.assumeTrue(hasIpv6Loopback(), "the IPv6 loopback address ::1 is not available");
    String v6 = "pekko.remote.artery { canonical.hostname = \"::1\", bind.hostname = \"::1\" }";
    TestNode first = TestNode.create("first", v6);
    TestNode second = TestNode.create("second", v6);
    nodes.addAll(List.of(first, second));
    FormationMethod seeds = FormationMethod.seeds(List.of(first.address));
    List<Membership> memberships = List.of(first.start(seeds), second.start(seeds));
    memberships.stream().map(Membership::join).toList().forEach(TestNode::await);
    assertThat(TestNode.await(memberships.get(1).registry().publish(offering("six"))).confirmedBy())
        .containsExactlyInAnyOrder(first.id(), second.id());
  }

  private static boolean hasIpv6Loopback() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByAddress(IPV6_LOOPBACK))) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "actormesh.cluster.protocol-version = 2",
        "actormesh.cluster.name = other",
        "pekko.cluster.split-brain-resolver.active-strategy = keep-oldest"
      })
  void incompatibleNodeIsRejectedAndBothNodesLogTheReason(String mismatchedSetting) {
    TestNode first = node("first");
    FormationMethod seeds = FormationMethod.seeds(List.of(first.address));
    TestNode.join(first.start(seeds));
    TestNode incompatibleNode = TestNode.create("stranger", mismatchedSetting);
    nodes.add(incompatibleNode);
    String key = mismatchedSetting.substring(0, mismatchedSetting.indexOf(' '));
    try (CapturedLogs pekkoLog = CapturedLogs.of("org.apache.pekko.cluster").start();
        CapturedLogs formationLog = CapturedLogs.of("io.actormesh.membership.formation").start()) {
      assertThat(failureOf(incompatibleNode.start(seeds).join()))
          .hasMessageContaining("stopped while joining")
          .hasMessageContaining("IncompatibleConfiguration");
      String rejecting = first.address.toString();
      String rejected = incompatibleNode.address.toString();
      pekkoLog.awaitMessage(rejecting, "incompatible", rejected, key);
      formationLog.awaitMessage(rejecting, "rejects this node", key);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void meshNodeAndPlainPekkoNodeDoNotJoinEachOther(boolean meshNodeJoins) {
    TestNode plain =
        TestNode.create(
            "plain",
            """
            actormesh.cluster { name = null, protocol-version = null }
            pekko.cluster.configuration-compatibility-check.checkers.actormesh = ""
            """);
    TestNode mesh = node("mesh");
    nodes.add(plain);
    TestNode first = meshNodeJoins ? plain : mesh;
    TestNode second = meshNodeJoins ? mesh : plain;
    FormationMethod seeds = FormationMethod.seeds(List.of(first.address));
    TestNode.join(first.start(seeds));
    try (CapturedLogs log = CapturedLogs.of("org.apache.pekko.cluster").start()) {
      assertThat(failureOf(second.start(seeds).join()))
          .hasMessageContaining("IncompatibleConfiguration");
      log.awaitMessage(mesh.address.toString(), "Pekko without Actormesh");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void releaseThatChecksAdditionalKeyIsCompatibleWithPreviousRelease(boolean newerJoins) {
    TestNode older = TestNode.create("older", "actormesh.cluster.protocol-version = null");
    TestNode newer = node("newer");
    nodes.add(older);
    TestNode first = newerJoins ? older : newer;
    FormationMethod seeds = FormationMethod.seeds(List.of(first.address));
    TestNode.join(first.start(seeds));
    TestNode second = newerJoins ? newer : older;
    assertThat(TestNode.join(second.start(seeds)).members()).hasSize(2);
  }

  private static JoinFailedException failureOf(CompletionStage<?> stage) {
    var failed = new CompletableFuture<Throwable>();
    stage.whenComplete((value, e) -> failed.complete(e));
    Throwable failure = TestNode.await(failed);
    Throwable cause = failure.getCause();
    boolean wrapped =
        failure instanceof CompletionException || failure instanceof ExecutionException;
    return (JoinFailedException) (wrapped && cause != null ? cause : failure);
  }

  private static long countUpMembers(MembershipView view) {
    return view.members().stream().map(Member::status).filter(s -> s.isUpOrWeaklyUp()).count();
  }

  private static int countEntries(Membership membership) {
    return membership.registry().snapshot().entries().size();
  }

  private TestNode node(String name) {
    TestNode node = TestNode.create(name);
    nodes.add(node);
    return node;
  }

  /** A source of contact points whose lookups always fail. */
  private record FailingCatalog() implements ListedNodes {

    @Override
    public String describe() {
      return "catalog";
    }

    @Override
    public CompletionStage<List<HostPort>> contactPoints(HostPort self) {
      return CompletableFuture.failedFuture(new IllegalStateException("catalog is down"));
    }
  }
}
