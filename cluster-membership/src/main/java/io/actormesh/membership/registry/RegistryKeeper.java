package io.actormesh.membership.registry;

import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.pekko.MeshReplicator;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.ddata.LWWMap;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.cluster.ddata.typed.javadsl.ReplicatorMessageAdapter;
import org.apache.pekko.util.ByteString;

/**
 * The actor that maintains a node's registry and publishes its snapshots. The actor sends this
 * node's entry to each peer until the peer acknowledges it, and acknowledges the entries of peers
 * once they are visible in the local snapshot. Entries that direct delivery misses arrive through
 * Distributed Data.
 */
final class RegistryKeeper extends AbstractBehavior<KeeperCommand> {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(RegistryKeeper.class);

  /**
   * The interval between checks for entries of removed nodes and for a missing replica of this
   * node's entry.
   */
  private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(1);

  private final KeeperParts parts;
  private final ReplicatedEntries replicated;
  private final TimerScheduler<KeeperCommand> timers;
  private final EntryAcks acks;
  private final PendingConfirmations confirmations;
  private final CompletenessWaiters completeness;
  private final OrphanedEntries orphans;
  private final PendingAcks pendingAcks;
  private final Map<Long, NodeEntry> sentEntries = new HashMap<>();

  private RegistryKeeper(
      ActorContext<KeeperCommand> context,
      TimerScheduler<KeeperCommand> timers,
      KeeperParts parts,
      ReplicatedEntries replicated) {
    super(context);
    this.parts = parts;
    this.timers = timers;
    this.replicated = replicated;
    // Use 90% of the resend interval, because the timer may fire slightly early.
    this.acks = new EntryAcks(parts.settings().resendInterval().multipliedBy(9).dividedBy(10));
    this.confirmations = new PendingConfirmations(self(), acks, parts.callbacks());
    this.completeness = new CompletenessWaiters(parts.callbacks());
    this.pendingAcks = new PendingAcks(parts.state(), parts.peers());
    this.orphans = new OrphanedEntries(parts.settings().nonMemberRetention());
  }

  static Behavior<KeeperCommand> create(KeeperParts parts) {
    return Behaviors.setup(
        context ->
            MeshReplicator.<KeeperCommand, LWWMap<String, ByteString>>withAdapter(
                replicator ->
                    Behaviors.withTimers(timers -> start(context, timers, parts, replicator))));
  }

  private static Behavior<KeeperCommand> start(
      ActorContext<KeeperCommand> context,
      TimerScheduler<KeeperCommand> timers,
      KeeperParts parts,
      ReplicatorMessageAdapter<KeeperCommand, LWWMap<String, ByteString>> replicator) {
    timers.startTimerWithFixedDelay(new KeeperCommand.Sweep(), SWEEP_INTERVAL);
    SelfUniqueAddress writer = MeshReplicator.selfAddress(context.getSystem());
    ReplicatedEntries replicated =
        ReplicatedEntries.start(
            replicator, writer, parts.codec(), parts.state().own(), parts.clock().instant());
    return new RegistryKeeper(context, timers, parts, replicated);
  }

  @Override
  public Receive<KeeperCommand> createReceive() {
    return newReceiveBuilder()
        .onMessage(KeeperCommand.Change.class, this::onChange)
        .onMessage(KeeperCommand.Members.class, this::onMembers)
        .onMessage(Envelope.class, envelope -> onPeerMessage(envelope.word()))
        .onMessage(KeeperCommand.Resend.class, resend -> announce())
        .onMessage(KeeperCommand.Sweep.class, sweep -> onSweep())
        .onMessage(KeeperCommand.Shared.class, this::onShared)
        .onMessage(KeeperCommand.Written.class, this::onWritten)
        .onMessage(KeeperCommand.ConfirmTimeout.class, this::onConfirmTimeout)
        .onMessage(KeeperCommand.AwaitComplete.class, this::onAwaitComplete)
        .onMessage(KeeperCommand.CompleteTimeout.class, this::onCompleteTimeout)
        .build();
  }

  private Behavior<KeeperCommand> onChange(KeeperCommand.Change change) {
    try {
      publishOwn(OwnEntry.next(state().own(), change.change(), parts.size(), now()));
    } catch (RuntimeException e) {
      parts.callbacks().execute(() -> change.confirmed().completeExceptionally(e));
      return this;
    }
    long revision = state().own().revision();
    confirmations.await(new PendingChange(revision, now(), change.confirmed()));
    timers.startSingleTimer(
        revision, new KeeperCommand.ConfirmTimeout(revision), parts.settings().confirmTimeout());
    confirmations.completeConfirmed(now());
    return this;
  }

  private void publishOwn(NodeEntry next) {
    if (!next.equals(state().own())) {
      state().own(next);
      announce();
      replicated.write(next, now());
    }
  }

  private Behavior<KeeperCommand> onMembers(KeeperCommand.Members members) {
    MembershipView view = members.view();
    Set<NodeId> others = OtherMembers.current(view);
    orphans.onMembersRemoved(OtherMembers.removed(state().members(), view));
    acks.setMembers(others, OtherMembers.responsive(view));
    parts.peers().retain(others);
    state().members(view);
    others.stream()
        .filter(id -> state().revision(id) == 0)
        .forEach(id -> replicated.get(id).ifPresent(this::onReplicatedEntry));
    deleteOrphans();
    confirmations.completeConfirmed(now());
    return announce();
  }

  private Behavior<KeeperCommand> onPeerMessage(RegistryMessage message) {
    if (message instanceof RegistryMessage.Announce announce) {
      pendingAcks.add(announce.entry().id());
      state().merge(announce.entry(), now());
    } else if (message instanceof RegistryMessage.Amend amend) {
      onAmend(amend.amendment());
    } else if (message instanceof RegistryMessage.Holds holds) {
      onHolds(holds);
    } else {
      LOG.debug("Ignoring an unknown registry message from a newer release");
    }
    return acknowledgePeers();
  }

  /**
   * Applies a delta. If this node lacks the base revision, it sends no acknowledgment, so the owner
   * resends the full entry.
   */
  private void onAmend(EntryDelta delta) {
    if (state().revision(delta.node()) >= delta.revision()) {
      pendingAcks.add(delta.node());
    } else {
      state()
          .applyDelta(delta)
          .ifPresent(
              entry -> {
                pendingAcks.add(entry.id());
                state().merge(entry, now());
              });
    }
  }

  private void onHolds(RegistryMessage.Holds holds) {
    if (holds.node().equals(self())) {
      acks.onAck(holds.by(), holds.revision(), now());
      confirmations.completeConfirmed(now());
      if (holds.revision() < state().own().revision()) {
        announce();
      }
    }
  }

  private Behavior<KeeperCommand> onShared(KeeperCommand.Shared changed) {
    replicated.accept(changed).forEach(this::onReplicatedEntry);
    return acknowledgePeers();
  }

  /** Handles an entry that arrived through Distributed Data. */
  private void onReplicatedEntry(NodeEntry entry) {
    if (entry.id().equals(self()) || entry.revision() <= state().revision(entry.id())) {
      return;
    }
    // Acknowledge the entry even though it did not arrive directly. The direct message from its
    // node may have been lost, and that node is still waiting for an acknowledgment.
    pendingAcks.add(entry.id());
    state().merge(entry, now());
  }

  private Behavior<KeeperCommand> onWritten(KeeperCommand.Written written) {
    // A failed write needs no retry here, because the next periodic sweep detects the missing
    // update and writes it again.
    written
        .problem()
        .ifPresent(
            problem ->
                LOG.warn(
                    "Failed to write to the Distributed Data map {}: {}", written.map(), problem));
    return this;
  }

  /** Sends this node's entry, or a delta, to the peers for which a send or a resend is due. */
  private Behavior<KeeperCommand> announce() {
    NodeEntry own = state().own();
    Map<Long, RegistryMessage> messages = new HashMap<>();
    acks.due(own.revision(), now())
        .forEach(
            (peer, base) -> parts.peers().tell(peer, messages.computeIfAbsent(base, this::update)));
    if (!messages.isEmpty()) {
      sentEntries.put(own.revision(), own);
      sentEntries.keySet().retainAll(acks.sentRevisions());
    }
    KeeperCommand resend = new KeeperCommand.Resend();
    if (!timers.isTimerActive(resend) && !acks.unacknowledged(own.revision()).isEmpty()) {
      timers.startSingleTimer(resend, parts.settings().resendInterval());
    }
    return acknowledgePeers();
  }

  /** Returns the message for a peer that has the given revision of this node's entry. */
  private RegistryMessage update(long base) {
    NodeEntry own = state().own();
    return Optional.ofNullable(sentEntries.get(base))
        .flatMap(before -> EntryDelta.between(before, own))
        .<RegistryMessage>map(RegistryMessage.Amend::new)
        .orElseGet(() -> new RegistryMessage.Announce(own));
  }

  /**
   * Acknowledges the peers' entries that are in the published snapshot, and notifies waiters if all
   * entries have arrived.
   */
  private Behavior<KeeperCommand> acknowledgePeers() {
    pendingAcks.flush();
    if (!completeness.isEmpty() && hasAllEntries()) {
      completeness.completeAll();
    }
    return this;
  }

  private Behavior<KeeperCommand> onSweep() {
    state().evictNonMembers(parts.settings().nonMemberRetention(), now());
    pendingAcks.dropStale();
    replicated.write(state().own(), now());
    deleteOrphans();
    return this;
  }

  private void deleteOrphans() {
    replicated.remove(orphans.keysToDelete(replicated.keys(), state().members(), now()));
  }

  private Behavior<KeeperCommand> onConfirmTimeout(KeeperCommand.ConfirmTimeout timeout) {
    confirmations.onTimeout(timeout.revision());
    return this;
  }

  private Behavior<KeeperCommand> onAwaitComplete(KeeperCommand.AwaitComplete await) {
    long waiterId = completeness.await(await.complete());
    timers.startSingleTimer(
        "complete-" + waiterId,
        new KeeperCommand.CompleteTimeout(waiterId),
        parts.settings().confirmTimeout());
    return acknowledgePeers();
  }

  private Behavior<KeeperCommand> onCompleteTimeout(KeeperCommand.CompleteTimeout timeout) {
    completeness.onTimeout(timeout.number());
    return this;
  }

  private boolean hasAllEntries() {
    return state().snapshot().entries().keySet().containsAll(acks.recipients());
  }

  private RegistryState state() {
    return parts.state();
  }

  private NodeId self() {
    return parts.state().own().id();
  }

  private Instant now() {
    return parts.clock().instant();
  }
}
