package io.actormesh.runtime.events.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.InstanceEntry;
import io.actormesh.membership.InstanceState;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceEntry;
import io.actormesh.runtime.events.Consumers;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReportersTest {

  private static final Map<String, String> SUPPORTED = Map.of(Consumers.LABEL, "");
  private static final NodeEntry UNLABELED = host(1, NodeState.READY, Map.of());
  private static final NodeEntry READY = host(2, NodeState.READY, SUPPORTED);
  private static final NodeEntry DRAINING = host(3, NodeState.DRAINING, SUPPORTED);

  @Test
  void hostWithoutTheLabelIsNeverSelected() {
    assertThat(reporters(Set.of(), UNLABELED)).isEmpty();
    assertThat(reporters(Set.of(), UNLABELED, READY, DRAINING)).containsEntry("orders", READY);
  }

  @Test
  void drainingNodeIsPreferredToAnUnreachableNode() {
    assertThat(reporters(Set.of(READY.id()), UNLABELED, READY, DRAINING))
        .containsEntry("orders", DRAINING);
  }

  private static Map<String, NodeEntry> reporters(Set<NodeId> unreachable, NodeEntry... nodes) {
    Map<NodeId, NodeEntry> entries =
        Stream.of(nodes).collect(Collectors.toMap(NodeEntry::id, node -> node));
    return Reporters.byService(
        RegistrySnapshot.of(1, UNLABELED.id(), entries, unreachable, Set.of()));
  }

  private static NodeEntry host(int port, NodeState state, Map<String, String> labels) {
    NodeId id = new NodeId("127.0.0.1:" + port, 1);
    var instance = new InstanceEntry(0, InstanceState.READY, "", 0, 1, labels);
    return new NodeEntry(
        new NodeDescriptor(id, "n" + port, "", "1", Map.of(), "127.0.0.1", 1, 0, 0),
        state,
        1,
        Map.of("orders", new ServiceEntry("orders", "", List.of(instance), false)));
  }
}
