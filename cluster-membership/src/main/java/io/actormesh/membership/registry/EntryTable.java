package io.actormesh.membership.registry;

import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * An immutable table of registry entries by node. The table is a state-based CRDT: merging keeps
 * the higher revision of each entry, which is commutative, associative and idempotent because each
 * entry has a single writer.
 */
record EntryTable(Map<NodeId, NodeEntry> entries) {

  EntryTable {
    entries = Collections.unmodifiableMap(new TreeMap<>(entries));
  }

  static EntryTable empty() {
    return new EntryTable(Map.of());
  }

  Optional<NodeEntry> get(NodeId node) {
    return Optional.ofNullable(entries.get(node));
  }

  /** Returns the stored revision of a node's entry, or 0 if the table has no entry for the node. */
  long revision(NodeId node) {
    return get(node).map(NodeEntry::revision).orElse(0L);
  }

  /** Returns whether the entry is newer than the stored entry of the same node. */
  boolean isNewer(NodeEntry entry) {
    return entry.revision() > revision(entry.id());
  }

  /**
   * Returns a table that contains the given entry, or this table if it already has the same or a
   * newer revision.
   */
  EntryTable merge(NodeEntry entry) {
    if (!isNewer(entry)) {
      return this;
    }
    Map<NodeId, NodeEntry> merged = new TreeMap<>(entries);
    merged.put(entry.id(), entry);
    return new EntryTable(merged);
  }

  /** Returns a table with only the entries of the nodes that match the predicate. */
  EntryTable retain(Predicate<NodeId> predicate) {
    Map<NodeId, NodeEntry> retained = new TreeMap<>(entries);
    return retained.keySet().removeIf(predicate.negate()) ? new EntryTable(retained) : this;
  }
}
