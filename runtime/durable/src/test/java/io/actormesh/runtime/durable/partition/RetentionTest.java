package io.actormesh.runtime.durable.partition;

import static io.actormesh.runtime.durable.partition.HandOffCluster.SERVICE;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.router.keyed.RetainedKeys;
import io.actormesh.runtime.keyed.Retainer;
import io.actormesh.runtime.telemetry.NodeWarning;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how long the keys that a node retains stay unavailable, and how they are reported. */
class RetentionTest {

  private static final NodeId SELF = new NodeId("127.0.0.1:1", 1);
  private static final NodeId OTHER = new NodeId("127.0.0.1:2", 1);
  private static final Map<Integer, Set<String>> KEYS = Map.of(7, Set.of("alice"));
  private static final NodeEntry RETAINING =
      HandOffCluster.entry(
          OTHER, 1, Map.of(RetainedKeys.LABEL, RetainedKeys.from(KEYS).toLabelValue()));
  private static final NodeEntry WITHDRAWN =
      RETAINING.withoutService(SERVICE).withState(NodeState.DRAINING);

  private CompletableFuture<Void> stopped = CompletableFuture.completedFuture(null);
  private List<Retainer> retainers = List.of();
  private final PeerRetentions peers =
      new PeerRetentions(SERVICE, () -> stopped, current -> retainers = current);

  private static RegistrySnapshot snapshot(Set<NodeId> leaving, NodeEntry... entries) {
    return RegistrySnapshot.of(
        1, SELF, Stream.of(entries).collect(toMap(NodeEntry::id, one -> one)), Set.of(), leaving);
  }

  private static MembershipView view(MemberStatus status, Set<String> roles) {
    return MembershipView.empty(SELF)
        .with(new Member(OTHER, status, true, Instant.EPOCH, "", roles));
  }

  @Test
  void keyIsRetainedUntilItsNodeIsRemovedAndHasStopped() {
    peers.update(snapshot(Set.of(), RETAINING));

    peers.update(snapshot(Set.of(), WITHDRAWN));
    assertThat(retainers).as("the node's instance is withdrawn").hasSize(1);
    peers.update(snapshot(Set.of(OTHER)));
    assertThat(retainers).as("marked as down").hasSize(1);
    stopped = new CompletableFuture<>();
    peers.update(snapshot(Set.of()));
    assertThat(retainers).as("removed").hasSize(1);

    stopped.complete(null);
    assertThat(retainers).isEmpty();
  }

  @Test
  void labelThatReturnsOutlastsAnEarlierWait() {
    stopped = new CompletableFuture<>();
    peers.update(snapshot(Set.of(), RETAINING));
    peers.update(snapshot(Set.of(), RETAINING.withoutService(SERVICE)));
    peers.update(snapshot(Set.of(), RETAINING));

    stopped.complete(null);

    assertThat(retainers).hasSize(1);
  }

  @Test
  void joinerWaitsForTheLabelsOrTheRemovalOfEachEarlierHost() {
    MembershipView view = view(MemberStatus.UP, Set.of(KeyedServices.role(SERVICE)));
    EarlierHosts published = new EarlierHosts(SERVICE, view);
    EarlierHosts removed = new EarlierHosts(SERVICE, view);
    for (EarlierHosts hosts : List.of(published, removed)) {
      hosts.onView(view);
      hosts.onSnapshot(snapshot(Set.of()));
      hosts.onSnapshot(snapshot(Set.of(), WITHDRAWN));
      assertThat(hosts.whenKnown()).isNotDone();
    }

    published.onSnapshot(snapshot(Set.of(), RETAINING));
    removed.onView(view.without(OTHER));

    assertThat(published.whenKnown()).isCompleted();
    assertThat(removed.whenKnown()).isCompleted();
  }

  @Test
  void joinerIgnoresMembersThatCannotHaveEntities() {
    for (MembershipView view :
        List.of(
            view(MemberStatus.UP, Set.of()),
            view(MemberStatus.JOINING, Set.of(KeyedServices.role(SERVICE))))) {
      EarlierHosts hosts = new EarlierHosts(SERVICE, view);
      hosts.onView(view);

      assertThat(hosts.whenKnown()).isCompleted();
    }
  }

  @Test
  void handoffIsReportedFromFiveSecondsUntilTheEntityStops() {
    VirtualTime time = new VirtualTime();
    OverdueHandOffs overdue = new OverdueHandOffs(SERVICE, () -> "n1", time);
    overdue.update(KEYS);

    time.advance(Duration.ofMillis(4_999));
    assertThat(overdue.warnings()).isEmpty();
    assertThat(overdue.areAllOverdue()).isFalse();
    time.advance(Duration.ofMillis(1));
    assertThat(overdue.areAllOverdue()).isTrue();
    NodeWarning warning = overdue.warnings().get(0);
    assertThat(warning.details()).contains("partition 7 of cart", "restart of n1", "'alice'");
    assertThat(warning.summary()).contains("restart of n1").doesNotContain("alice");

    overdue.update(Map.of());
    assertThat(overdue.warnings()).isEmpty();
    assertThat(time.pendingTimers()).isZero();
  }
}
