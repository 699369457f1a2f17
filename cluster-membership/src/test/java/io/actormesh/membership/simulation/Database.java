package io.actormesh.membership.simulation;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterReply;
import io.actormesh.membership.arbiter.ArbiterRequest;
import io.actormesh.membership.arbiter.ArbiterRow;
import io.actormesh.membership.arbiter.ArbiterRow.State;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A model of the arbiter's database and of the connections to it. */
final class Database {

  private static final long TIMEOUT_MILLIS = 4_000;

  /** The machines that cannot reach the database. */
  final BitSet cutOff = new BitSet();

  /** The maximum delay of a request, and of its reply. A late request still takes effect. */
  long maxDelayMillis = 2;

  /** Whether a claim fails if it would meet the documented limit. */
  boolean excludesLimit = true;

  private final World world;
  private Map<NodeId, ArbiterRow> rows = new TreeMap<>();

  /** The rows of a standby that has stopped replicating. */
  private @Nullable Map<NodeId, ArbiterRow> standby;

  private long token;
  private int history;

  Database(World world) {
    this.world = world;
  }

  void stopReplication() {
    standby = new TreeMap<>(rows);
  }

  void promote() {
    rows = standby == null ? rows : standby;
    standby = null;
    history++;
  }

  /** Replaces the database with a dump of itself. */
  void restoreDump() {
    rows.replaceAll(
        (id, row) -> new ArbiterRow(id, row.state(), row.renewal(), row.hold(), row.bound(), true));
    history++;
  }

  void heal() {
    cutOff.clear();
    maxDelayMillis = 2;
  }

  void exchange(Node from, ArbiterRequest request, Consumer<Optional<ArbiterReply>> onReply) {
    AtomicBoolean completed = new AtomicBoolean();
    Consumer<Optional<ArbiterReply>> once =
        reply -> {
          if (!completed.getAndSet(true)) {
            from.scheduler.after(0, () -> onReply.accept(reply));
          }
        };
    world.after(TIMEOUT_MILLIS, () -> once.accept(Optional.empty()));
    transmit(
        from,
        () -> {
          ArbiterReply reply = apply(from, request);
          transmit(from, () -> once.accept(Optional.of(reply)));
        });
  }

  private void transmit(Node node, Runnable delivery) {
    if (!cutOff.get(node.machine.number) && !node.isDisplaced()) {
      world.after(world.random.nextLong(maxDelayMillis + 1), delivery);
    }
  }

  private ArbiterReply apply(Node from, ArbiterRequest request) {
    ArbiterRow own = request.own();
    List<ArbiterRow> claim = request.claim();
    request.predecessors().stream()
        .filter(this::isCurrent)
        .forEach(row -> advance(from, row.id(), State.STOPPED));
    if (row(own.id()).state() == State.VOTER) {
      request.changes().forEach((id, state) -> advance(from, id, state));
    } else if (claim != null && !row(own.id()).state().hasEnded() && succeeds(claim, from)) {
      claim.forEach(row -> advance(from, row.id(), State.STOPPED));
      advance(from, own.id(), State.VOTER);
    }
    ArbiterRow before = row(own.id());
    if (before.renewal() < own.renewal()
        && (!before.state().hasEnded() || own.state() == State.STOPPED)) {
      rows.put(
          own.id(),
          new ArbiterRow(own.id(), before.state(), own.renewal(), own.hold(), own.bound()));
      advance(from, own.id(), own.state());
      token = Math.max(token, request.token());
    }
    return new ArbiterReply(
        rows.values().stream()
            .filter(
                row ->
                    row.state() != State.STOPPED
                        || row.id().equals(own.id())
                        || request.watched().contains(row.id()))
            .toList(),
        token,
        "history " + history);
  }

  private boolean isCurrent(ArbiterRow row) {
    return row(row.id()).renewal() == row.renewal();
  }

  private boolean succeeds(List<ArbiterRow> claim, Node claimant) {
    State own = row(claimant.self()).state();
    return rows.values().stream()
            .filter(row -> own.isBefore(row.state()) && row.state() != State.STOPPED)
            .allMatch(claim::contains)
        && !(excludesLimit
            && claim.stream().anyMatch(row -> runsUnnoticed(world.node(row.id()), claimant)));
  }

  /**
   * Excludes the documented limit: a whole mesh of several nodes without a bound that keeps
   * running, while it reaches neither the database nor the claimant.
   */
  private boolean runsUnnoticed(Node node, Node claimant) {
    return node.isAlive()
        && row(node.self()).bound() == ArbiterRow.UNLIMITED
        && node.view().members().size() > 1
        && node.view().member(claimant.self()).isEmpty()
        && node.view().members().stream()
            .map(member -> world.node(member.id()))
            .allMatch(member -> member.isAlive() || row(member.self()).state().hasEnded())
        && !node.scheduler.isPaused();
  }

  private void advance(Node from, NodeId id, State state) {
    ArbiterRow before = row(id);
    if (before.state().isBefore(state)) {
      rows.put(
          id,
          new ArbiterRow(
              id, state, before.renewal(), before.hold(), before.bound(), before.copied()));
      world.trace(from, "sets the row of " + world.node(id) + " to " + state);
    }
  }

  private ArbiterRow row(NodeId id) {
    return rows.getOrDefault(id, new ArbiterRow(id, State.STARTING, -1, 0, ArbiterRow.UNLIMITED));
  }
}
