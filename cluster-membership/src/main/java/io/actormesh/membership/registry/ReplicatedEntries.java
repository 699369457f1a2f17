package io.actormesh.membership.registry;

import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.LWWMap;
import org.apache.pekko.cluster.ddata.LWWMapKey;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.cluster.ddata.typed.javadsl.Replicator;
import org.apache.pekko.cluster.ddata.typed.javadsl.ReplicatorMessageAdapter;
import org.apache.pekko.util.ByteString;

/**
 * Stores registry entries in Pekko Distributed Data, with one key per node. The revision serves as
 * the last-writer-wins clock, so the higher revision wins. Accessed only by the {@link
 * RegistryKeeper} actor.
 *
 * <p>The entries are spread over a fixed number of maps by node address, because a replica sends
 * each map in one message, and a single map of all nodes would exceed the frame size.
 */
final class ReplicatedEntries {

  /**
   * The number of maps. This number and the map names are part of the protocol and must be the same
   * on all nodes.
   */
  static final int MAPS = 128;

  /**
   * The shortest time between two writes. Each one sends the full entry to every node, although the
   * nodes usually have it already, and a partition move changes an entry several times.
   */
  private static final Duration WRITE_INTERVAL = Duration.ofSeconds(5);

  private static final String NAME = "actormesh-registry-";

  private final ReplicatorMessageAdapter<KeeperCommand, LWWMap<String, ByteString>> replicator;
  private final SelfUniqueAddress writer;
  private final EntryCodec codec;
  private final NodeId self;
  private final Map<String, Map<String, ByteString>> replica = new HashMap<>();
  private ByteString own = ByteString.emptyByteString();
  private long revision = -1;
  private Instant writtenAt = Instant.EPOCH;

  private ReplicatedEntries(
      ReplicatorMessageAdapter<KeeperCommand, LWWMap<String, ByteString>> replicator,
      SelfUniqueAddress writer,
      EntryCodec codec,
      NodeId self) {
    this.replicator = replicator;
    this.writer = writer;
    this.codec = codec;
    this.self = self;
  }

  /**
   * Writes this node's entry and subscribes to all maps. Each change is then delivered as a {@link
   * KeeperCommand.Shared}.
   */
  static ReplicatedEntries start(
      ReplicatorMessageAdapter<KeeperCommand, LWWMap<String, ByteString>> replicator,
      SelfUniqueAddress writer,
      EntryCodec codec,
      NodeEntry own,
      Instant now) {
    ReplicatedEntries table = new ReplicatedEntries(replicator, writer, codec, own.id());
    for (int number = 0; number < MAPS; number++) {
      replicator.subscribe(map(number), ReplicatedEntries::toShared);
    }
    table.write(own, now);
    return table;
  }

  /** Returns the key of the map that holds the given node's entry. */
  static Key<LWWMap<String, ByteString>> mapOf(NodeId node) {
    return map(Math.floorMod(node.address().hashCode(), MAPS));
  }

  /** Returns the key of the map with the given zero-based index. */
  static Key<LWWMap<String, ByteString>> map(int number) {
    return LWWMapKey.create(NAME + number);
  }

  /** Returns the key of a node's entry within its map. */
  static String keyOf(NodeId node) {
    return node.toString();
  }

  /** Stores the new content of a map and returns the entries that have changed. */
  List<NodeEntry> accept(KeeperCommand.Shared shared) {
    Map<String, ByteString> before = replica.getOrDefault(shared.map(), Map.of());
    replica.put(shared.map(), shared.entries());
    List<NodeEntry> changed = new ArrayList<>();
    shared
        .entries()
        .forEach(
            (key, bytes) -> {
              if (!bytes.equals(before.get(key))) {
                codec.decode(key, bytes.toArray()).ifPresent(changed::add);
              }
            });
    return changed;
  }

  /** Returns a node's entry if the local replica contains it. */
  Optional<NodeEntry> get(NodeId node) {
    return Optional.ofNullable(replicaMapOf(node).get(keyOf(node)))
        .flatMap(bytes -> codec.decode(keyOf(node), bytes.toArray()));
  }

  /** Returns the keys of all entries in the local replica. */
  Set<String> keys() {
    return replica.values().stream()
        .flatMap(map -> map.keySet().stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Writes this node's entry if it is missing or outdated in the local replica, but at most once
   * per interval. Call this method after each change and periodically.
   */
  void write(NodeEntry entry, Instant now) {
    if (Duration.between(writtenAt, now).abs().compareTo(WRITE_INTERVAL) < 0) {
      return;
    }
    if (entry.revision() != revision) {
      own = ByteString.fromArray(codec.encode(entry));
      revision = entry.revision();
    }
    if (!own.equals(replicaMapOf(self).get(keyOf(self)))) {
      writtenAt = now;
      writeOwn();
    }
  }

  /** Deletes the entries with the given keys. */
  void remove(Set<String> keys) {
    replica.forEach(
        (map, entries) ->
            entries.keySet().stream()
                .filter(keys::contains)
                .forEach(key -> update(LWWMapKey.create(map), old -> old.remove(writer, key))));
  }

  private void writeOwn() {
    ByteString bytes = own;
    long clock = revision;
    update(mapOf(self), old -> old.put(writer, keyOf(self), bytes, (before, value) -> clock));
  }

  private Map<String, ByteString> replicaMapOf(NodeId node) {
    return replica.getOrDefault(mapOf(node).id(), Map.of());
  }

  /**
   * Updates only the local replica, from which Distributed Data spreads the change by gossip. A
   * stronger write consistency is unnecessary, because peers acknowledge entries directly.
   */
  private void update(
      Key<LWWMap<String, ByteString>> map, UnaryOperator<LWWMap<String, ByteString>> change) {
    replicator.askUpdate(
        replyTo ->
            new Replicator.Update<>(map, LWWMap.empty(), Replicator.writeLocal(), replyTo, change),
        ReplicatedEntries::toWritten);
  }

  private static KeeperCommand toWritten(
      Replicator.UpdateResponse<LWWMap<String, ByteString>> response) {
    return new KeeperCommand.Written(
        response.key().id(),
        response instanceof Replicator.UpdateSuccess<?>
            ? Optional.empty()
            : Optional.of(response.toString()));
  }

  private static KeeperCommand toShared(
      Replicator.SubscribeResponse<LWWMap<String, ByteString>> response) {
    Map<String, ByteString> entries =
        response instanceof Replicator.Changed<LWWMap<String, ByteString>> changed
            ? changed.dataValue().getEntries()
            : Map.of();
    return new KeeperCommand.Shared(response.key().id(), entries);
  }
}
