package io.actormesh.runtime.node.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.InstanceEntry;
import io.actormesh.membership.InstanceState;
import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceEntry;
import io.actormesh.router.Ejection;
import io.actormesh.router.Endpoint;
import io.actormesh.router.Endpoint.EndpointInfo;
import io.actormesh.router.EndpointId;
import io.actormesh.router.EndpointState;
import io.actormesh.router.NodeHealth;
import io.actormesh.runtime.node.port.StateExplanations.Explanation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests the explanations that a node gives for the state of a peer and of a service instance on
 * that peer.
 */
class StateExplanationsTest {

  private static final NodeId A = new NodeId("127.0.0.1:1", 1);
  private static final NodeId B = new NodeId("127.0.0.1:2", 2);
  private static final NodeId SILENT = new NodeId("127.0.0.1:3", 3);

  private static final long MEMBER_SINCE = 1_000;
  private static final long NODE_SINCE = 2_000;
  private static final long INSTANCE_SINCE = 3_000;
  private static final long UNRESPONSIVE_SINCE = 7_000;

  private final NodeHealth health = new NodeHealth();
  private NodeState state = NodeState.READY;
  private InstanceEntry instance =
      new InstanceEntry(0, InstanceState.READY, 1).withSince(INSTANCE_SINCE);
  private MembershipView members =
      MembershipView.empty(A).with(member(A)).with(member(B)).with(member(SILENT));

  @Test
  void availableNodeAndInstanceReportTimeOfLastChange() {
    assertThat(node(B)).isEqualTo(explanation("", NODE_SINCE));
    assertThat(cart()).isEqualTo(explanation("", INSTANCE_SINCE));
  }

  @Test
  void unreachableNodeListsItsObservers() {
    members =
        members
            .with(member(B).withReachable(false, Instant.ofEpochMilli(4_000)))
            .withUnreachable(Map.of(B, Set.of(A, SILENT)));
    Explanation expected = explanation("unreachable according to 127.0.0.1:3, a", 4_000);
    assertThat(node(B)).isEqualTo(expected);
    assertThat(cart()).isEqualTo(expected);
  }

  @Test
  void memberStatusTakesPrecedenceOverNodeState() {
    state = NodeState.DRAINING;
    assertThat(node(B)).isEqualTo(explanation("draining", NODE_SINCE));
    assertThat(cart()).isEqualTo(explanation("draining", NODE_SINCE));
    members = members.with(member(B).withStatus(MemberStatus.LEAVING, Instant.ofEpochMilli(4_000)));
    assertThat(node(B)).isEqualTo(explanation("leaving", 4_000));
    members = members.with(member(B).withStatus(MemberStatus.DOWN, Instant.ofEpochMilli(5_000)));
    assertThat(node(B)).isEqualTo(explanation("marked as down", 5_000));
    assertThat(node(SILENT)).isEqualTo(explanation("no registry entry yet", MEMBER_SINCE));
  }

  @Test
  void unhealthyInstanceShowsFailingChecks() {
    instance = instance.withState(InstanceState.UNHEALTHY, "disk: full");
    assertThat(cart()).isEqualTo(explanation("unhealthy: disk: full", INSTANCE_SINCE));
    assertThat(node(B).reason()).isEmpty();
  }

  @Test
  void localObservationsApplyIfClusterReportsNoProblem() {
    Endpoint endpoint = endpoint();
    Ejection.State ejected = new Ejection.State("5 consecutive failures", 6_000, 0, 1, false);
    assertThat(endpoint.ejection().change(endpoint.ejection().state(), ejected)).isTrue();
    assertThat(explanations().explain(endpoint, "cart"))
        .isEqualTo(explanation("5 consecutive failures", 6_000));
    health.mark(NodeHealth.Contact.SILENT);
    assertThat(cart()).isEqualTo(explanation("silent", UNRESPONSIVE_SINCE));
  }

  private Explanation node(NodeId id) {
    return explanations().explain(members.member(id).orElseThrow());
  }

  private Explanation cart() {
    return explanations().explain(endpoint(), "cart");
  }

  private Endpoint endpoint() {
    boolean ready =
        state == NodeState.READY
            && instance.state() == InstanceState.READY
            && members.unreachable().isEmpty();
    String reason = instance.why().isEmpty() ? "" : "unhealthy: " + instance.why();
    EndpointState endpointState = ready ? EndpointState.READY : EndpointState.UNAVAILABLE;
    return new Endpoint(
        new EndpointId(B.address(), B.incarnation(), 0),
        new EndpointInfo("b/0", endpointState, reason, false, "", "", Map.of(), 1),
        health);
  }

  private StateExplanations explanations() {
    ServiceEntry cart = new ServiceEntry("cart", "", List.of(instance), false);
    Map<NodeId, NodeEntry> entries =
        Map.of(
            A, entry(A, "a", NodeState.READY),
            B, entry(B, "b", state).withService(cart));
    return new StateExplanations(
        members,
        RegistrySnapshot.of(1, A, entries, members.unreachable(), Set.of()),
        node -> UNRESPONSIVE_SINCE,
        Instant::ofEpochMilli);
  }

  private static NodeEntry entry(NodeId id, String name, NodeState state) {
    NodeDescriptor node = new NodeDescriptor(id, name, "", "", Map.of(), "127.0.0.1", 1, 0, 0);
    return new NodeEntry(node, state, 1, Map.of()).withSince(NODE_SINCE);
  }

  private static Member member(NodeId id) {
    return new Member(id, MemberStatus.UP, true, Instant.ofEpochMilli(MEMBER_SINCE), "1", Set.of());
  }

  private static Explanation explanation(String reason, long sinceMillis) {
    return new Explanation(reason, Instant.ofEpochMilli(sinceMillis));
  }
}
