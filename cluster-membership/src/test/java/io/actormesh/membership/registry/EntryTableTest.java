package io.actormesh.membership.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class EntryTableTest {

  @Property(seed = "1")
  void mergingIsCommutative(@ForAll("tables") EntryTable a, @ForAll("tables") EntryTable b) {
    assertThat(merge(a, b)).isEqualTo(merge(b, a));
  }

  @Property(seed = "1")
  void mergingIsAssociative(
      @ForAll("tables") EntryTable a,
      @ForAll("tables") EntryTable b,
      @ForAll("tables") EntryTable c) {
    assertThat(merge(merge(a, b), c)).isEqualTo(merge(a, merge(b, c)));
  }

  @Property(seed = "1")
  void mergingIsIdempotent(@ForAll("tables") EntryTable a, @ForAll("tables") EntryTable b) {
    assertThat(merge(a, a)).isEqualTo(a);
    assertThat(merge(merge(a, b), b)).isEqualTo(merge(a, b));
  }

  @Property(seed = "1")
  void higherRevisionWinsInAnyOrder(@ForAll("entries") List<NodeEntry> entries) {
    EntryTable table = tableOf(entries);
    for (NodeEntry entry : entries) {
      assertThat(table.revision(entry.id())).isGreaterThanOrEqualTo(entry.revision());
    }
    assertThat(entries).containsAll(table.entries().values());
  }

  @Property(seed = "1")
  void retainDropsEntriesOfNonMatchingNodes(@ForAll("tables") EntryTable table) {
    EntryTable retained = table.retain(id -> id.incarnation() == 1);
    assertThat(retained.entries().keySet()).allMatch(id -> id.incarnation() == 1);
    assertThat(table.retain(id -> true)).isSameAs(table);
  }

  private static EntryTable merge(EntryTable base, EntryTable other) {
    return merged(base, List.copyOf(other.entries().values()));
  }

  @Provide
  Arbitrary<EntryTable> tables() {
    return entries().map(EntryTableTest::tableOf);
  }

  @Provide
  Arbitrary<List<NodeEntry>> entries() {
    return Combinators.combine(
            Arbitraries.integers().between(1, 4),
            Arbitraries.longs().between(1, 2),
            Arbitraries.longs().between(1, 6))
        .as(EntryTableTest::entry)
        .list()
        .ofMaxSize(12);
  }

  /**
   * Creates an entry whose content depends only on the node and the revision, because each node is
   * the only writer of its entry.
   */
  private static NodeEntry entry(int port, long incarnation, long revision) {
    NodeId id = new NodeId("127.0.0.1:" + port, incarnation);
    NodeDescriptor node =
        new NodeDescriptor(id, "n" + port, "", "1", Map.of(), "127.0.0.1", 1, 0, 0);
    NodeState state = revision % 2 == 0 ? NodeState.READY : NodeState.DRAINING;
    return new NodeEntry(node, state, revision, Map.of());
  }

  private static EntryTable tableOf(List<NodeEntry> entries) {
    return merged(EntryTable.empty(), entries);
  }

  private static EntryTable merged(EntryTable table, List<NodeEntry> entries) {
    EntryTable merged = table;
    for (NodeEntry entry : entries) {
      merged = merged.merge(entry);
    }
    return merged;
  }
}
