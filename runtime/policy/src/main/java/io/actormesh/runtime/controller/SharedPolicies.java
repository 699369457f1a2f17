package io.actormesh.runtime.controller;

import io.actormesh.membership.pekko.MeshReplicator;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.LWWMap;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.cluster.ddata.typed.javadsl.Replicator;
import org.apache.pekko.cluster.ddata.typed.javadsl.ReplicatorMessageAdapter;
import org.apache.pekko.util.ByteString;

/** Reads and writes policies in Distributed Data, either through gossip or with majority reads. */
final class SharedPolicies {

  /**
   * The timeouts of successive attempts of a majority read. They grow because a late response is
   * discarded, so a starved node might never finish. The last is below the replicator's ask
   * timeout.
   */
  private static final List<Duration> READ_TIMEOUTS =
      List.of(Duration.ofSeconds(3), Duration.ofSeconds(6), Duration.ofSeconds(15));

  private final ReplicatorMessageAdapter<PolicyKeeper.Command, LWWMap<String, ByteString>>
      replicator;
  private final SelfUniqueAddress address;
  private final Set<String> subscribed = new HashSet<>();

  /** The current policy names, to which the keeper subscribes. */
  record Names(Set<String> names) implements PolicyKeeper.Command {}

  /** A revision of a policy that was received through replication. */
  record Changed(StoredPolicy policy) implements PolicyKeeper.Command {}

  /** A replicator response that requires no action. */
  record NoOp() implements PolicyKeeper.Command {}

  /** A majority read that timed out and must be retried. */
  record ReadTimedOut(Runnable retry) implements PolicyKeeper.Command {}

  private SharedPolicies(
      ReplicatorMessageAdapter<PolicyKeeper.Command, LWWMap<String, ByteString>> replicator,
      SelfUniqueAddress address) {
    this.replicator = replicator;
    this.address = address;
  }

  /**
   * Subscribes to the policy names. The keeper receives {@link Names} initially and after each
   * change.
   */
  static SharedPolicies start(
      ActorSystem<?> system,
      ReplicatorMessageAdapter<PolicyKeeper.Command, LWWMap<String, ByteString>> replicator) {
    replicator.subscribe(PolicyTable.NAMES, SharedPolicies::toCommand);
    return new SharedPolicies(replicator, MeshReplicator.selfAddress(system));
  }

  /** Returns the address with which this node writes to Distributed Data. */
  SelfUniqueAddress address() {
    return address;
  }

  /**
   * Subscribes to a policy. The keeper receives {@link Changed} initially and after each change.
   */
  void subscribe(String name) {
    if (subscribed.add(name)) {
      replicator.subscribe(PolicyTable.keyOf(name), SharedPolicies::toCommand);
    }
  }

  /**
   * Converts a subscription response to a keeper message. All subscriptions must share this
   * function: an actor has one message adapter per class, so the most recently registered function
   * also receives the responses for earlier subscriptions.
   */
  private static PolicyKeeper.Command toCommand(
      Replicator.SubscribeResponse<LWWMap<String, ByteString>> response) {
    if (!(response instanceof Replicator.Changed<LWWMap<String, ByteString>> changed)) {
      return new NoOp();
    }
    return changed.key().equals(PolicyTable.NAMES)
        ? new Names(PolicyTable.names(changed.dataValue()))
        : PolicyTable.read(changed.dataValue())
            .<PolicyKeeper.Command>map(Changed::new)
            .orElseGet(NoOp::new);
  }

  /** Replicates a policy to the other nodes, unless a later revision is already stored. */
  void put(StoredPolicy policy) {
    update(PolicyTable.NAMES, names -> PolicyTable.withName(names, address, policy.name()));
    update(
        PolicyTable.keyOf(policy.name()), existing -> PolicyTable.write(existing, address, policy));
  }

  /** Reads the names of all policies from a majority of the nodes. */
  void fetchNames(Function<Set<String>, PolicyKeeper.Command> adapter) {
    get(
        PolicyTable.NAMES,
        0,
        found -> adapter.apply(found.map(PolicyTable::names).orElseGet(Set::of)));
  }

  /** Reads a policy from a majority of the nodes. */
  void fetch(String name, Function<Optional<StoredPolicy>, PolicyKeeper.Command> adapter) {
    get(PolicyTable.keyOf(name), 0, found -> adapter.apply(found.flatMap(PolicyTable::read)));
  }

  private void get(
      Key<LWWMap<String, ByteString>> map,
      int attempt,
      Function<Optional<LWWMap<String, ByteString>>, PolicyKeeper.Command> adapter) {
    Duration timeout = READ_TIMEOUTS.get(Math.min(attempt, READ_TIMEOUTS.size() - 1));
    replicator.askGet(
        replyTo -> new Replicator.Get<>(map, new Replicator.ReadMajority(timeout), replyTo),
        response ->
            response instanceof Replicator.GetFailure<?>
                ? new ReadTimedOut(() -> get(map, attempt + 1, adapter))
                : adapter.apply(
                    response instanceof Replicator.GetSuccess<LWWMap<String, ByteString>> found
                        ? Optional.of(found.dataValue())
                        : Optional.empty()));
  }

  private void update(
      Key<LWWMap<String, ByteString>> map, UnaryOperator<LWWMap<String, ByteString>> change) {
    replicator.askUpdate(
        replyTo ->
            new Replicator.Update<>(map, LWWMap.empty(), Replicator.writeLocal(), replyTo, change),
        response -> new NoOp());
  }
}
