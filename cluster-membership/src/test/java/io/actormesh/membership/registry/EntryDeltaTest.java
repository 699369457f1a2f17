package io.actormesh.membership.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.InstanceEntry;
import io.actormesh.membership.InstanceState;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.ServiceEntry;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

class EntryDeltaTest {

  private static final NodeDescriptor NODE =
      new NodeDescriptor(
          new NodeId("127.0.0.1:1", 1), "n", "", "1", Map.of(), "127.0.0.1", 1, 0, 0);

  @Property(seed = "1")
  void applyingDeltaToBaseYieldsNextRevision(
      @ForAll("entries") NodeEntry before, @ForAll("entries") NodeEntry after) {
    NodeEntry next = after.withRevision(before.revision() + 1);
    EntryDelta.between(before, next)
        .ifPresent(delta -> assertThat(delta.applyTo(before)).contains(next));
  }

  @Property(seed = "1")
  void deltaAppliesOnlyToItsBaseRevision(@ForAll("entries") NodeEntry before) {
    NodeEntry next = before.withState(NodeState.DRAINING).withRevision(before.revision() + 1);
    EntryDelta delta = EntryDelta.between(before, next).orElseThrow();
    assertThat(delta.applyTo(before.withRevision(before.revision() + 7))).isEmpty();
    assertThat(delta.applyTo(next)).isEmpty();
  }

  @Test
  void deltaContainsOnlyChangedInstance() {
    NodeEntry before = entry(1, service("cart", "s", ready(0), ready(1), ready(2)));
    NodeEntry after = entry(2, service("cart", "s", ready(0), draining(1), ready(2)));
    EntryDelta delta = EntryDelta.between(before, after).orElseThrow();
    assertThat(delta.instances()).isEqualTo(Map.of("cart", List.of(draining(1))));
    assertThat(delta.gone()).isEmpty();
  }

  @Test
  void deltaListsRemovedInstances() {
    NodeEntry before = entry(1, service("cart", "s", ready(0), ready(1)));
    NodeEntry after = entry(2, service("cart", "s", ready(1), ready(2)));
    assertThat(EntryDelta.between(before, after).orElseThrow().gone())
        .isEqualTo(Map.of("cart", List.of(0)));
  }

  @Test
  void serviceAndSchemaChangesRequireFullEntry() {
    NodeEntry before = entry(1, service("cart", "s", ready(0)));
    assertThat(EntryDelta.between(before, entry(2, service("cart", "t", ready(0))))).isEmpty();
    assertThat(EntryDelta.between(before, entry(2))).isEmpty();
    assertThat(EntryDelta.between(before, entry(2, service("till", "s", ready(0))))).isEmpty();
  }

  @Provide
  Arbitrary<NodeEntry> entries() {
    Arbitrary<List<ServiceEntry>> services =
        services("cart").flatMap(cart -> services("till").map(till -> List.of(cart, till)));
    return Combinators.combine(Arbitraries.of(NodeState.class), services)
        .as((state, offered) -> entry(1, offered.toArray(ServiceEntry[]::new)).withState(state));
  }

  private static Arbitrary<ServiceEntry> services(String name) {
    Arbitrary<List<InstanceEntry>> instances =
        Combinators.combine(
                Arbitraries.integers().between(0, 4),
                Arbitraries.of(InstanceState.class),
                Arbitraries.integers().between(0, 2))
            .as(InstanceEntry::new)
            .list()
            .ofMaxSize(4)
            .uniqueElements(InstanceEntry::id);
    return Combinators.combine(Arbitraries.of("s", "t"), instances)
        .as((schema, list) -> new ServiceEntry(name, schema, list, false));
  }

  private static NodeEntry entry(long revision, ServiceEntry... services) {
    return new NodeEntry(
        NODE,
        NodeState.READY,
        revision,
        List.of(services).stream()
            .collect(Collectors.toMap(ServiceEntry::service, Function.identity())));
  }

  private static ServiceEntry service(String name, String schema, InstanceEntry... instances) {
    return new ServiceEntry(name, schema, List.of(instances), false);
  }

  private static InstanceEntry ready(int id) {
    return new InstanceEntry(id, InstanceState.READY, 1);
  }

  private static InstanceEntry draining(int id) {
    return new InstanceEntry(id, InstanceState.SERVING, 1);
  }
}
