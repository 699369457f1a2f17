package io.actormesh.runtime.durable.store;

import static java.util.Objects.requireNonNull;

import io.actormesh.membership.cluster.Membership;
import io.actormesh.membership.registry.PeerActors;
import io.actormesh.runtime.durable.DerivedState;
import io.actormesh.runtime.durable.DurableNode;
import io.actormesh.runtime.durable.store.HistoryPeers.Confirmation;
import io.actormesh.runtime.state.DatabaseHistory;
import io.actormesh.runtime.state.HistoryGate;
import io.actormesh.runtime.state.StateStore;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Coordinates a node's recovery after a promotion or a restore of its database. The {@link
 * HistoryGate} opens only after <i>all</i> nodes have discarded their {@link DerivedState}. An
 * entity on another node could otherwise confirm a redelivered event from memory, although its
 * write is lost. This class is thread-safe.
 */
public final class HistoryChanges {

  /** The cluster role of the nodes that serve {@link HistoryRequest}s. */
  public static final String ROLE = "actormesh-history-1";

  private static final Logger LOG = LoggerFactory.getLogger(HistoryChanges.class);

  private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);
  private static final Duration REPORT_AFTER = Duration.ofSeconds(5);

  /** The time after which a missing confirmation of a restart is treated as lost commits. */
  private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(5);

  /** The corresponding time for a silent peer, which leaves time to detect its failure. */
  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(15);

  private final DurableNode node;
  private final StateStore store;
  private final HistoryGate gate;
  private final DerivedState derived;
  private final HistoryPeers peers;
  private final HistoryReport report;
  private final AtomicBoolean changing = new AtomicBoolean();
  private final AtomicBoolean checking = new AtomicBoolean();
  private final AtomicBoolean probing = new AtomicBoolean();
  private volatile long discardedEpoch;
  private volatile long discardedAt;
  private volatile HistoryGate.@Nullable State confirming;
  private volatile long confirmingSince;

  /** Starts serving the requests of other nodes. Call it before the node joins. */
  public HistoryChanges(DurableNode node, Membership membership, DerivedState derived) {
    this.node = node;
    this.store = node.state().store().orElseThrow();
    this.gate = store.history();
    this.derived = derived;
    this.peers = new HistoryPeers(node.system(), membership, gate);
    this.report = new HistoryReport(node.settings().state().toString(), node.timers());
    gate.onClosed(this::start);
    var unused =
        PeerActors.<HistoryRequest>serve(node.system(), HistoryPeers.ACTOR_NAME, this::onRequest);
  }

  /** Requests the histories of the members, so that this node refuses their former primaries. */
  public void onJoined() {
    var unused = peers.request(null);
  }

  public HistoryReport report() {
    return report;
  }

  private void start() {
    if (!gate.state().open() && changing.compareAndSet(false, true)) {
      node.blocking().execute(this::run);
    }
  }

  private void run() {
    var unused =
        CompletableFuture.completedFuture(gate.state())
            .thenCompose(this::advance)
            .whenComplete(
                (done, failure) -> {
                  if (failure != null) {
                    LOG.warn(
                        "Failed to follow a change of the database's history; retrying", failure);
                  }
                  changing.set(false);
                  node.timers().schedule(RETRY_INTERVAL, this::start);
                });
  }

  private CompletionStage<Void> advance(HistoryGate.State state) {
    DatabaseHistory history = state.history();
    if (discardedEpoch != state.epoch()) {
      // This request lets the peers discard their knowledge concurrently.
      var unused = peers.request(history);
      return derived
          .discard()
          .thenRun(
              () -> {
                discardedAt = node.timers().nowMillis();
                discardedEpoch = state.epoch();
              });
    }
    if (history == null || state.open()) {
      return CompletableFuture.completedFuture(null);
    }
    if (gate.isIntact()) {
      return confirm(state, history);
    }
    return derived
        .whenIdle()
        .thenCompose(idle -> peers.request(history))
        .thenAcceptAsync(
            obstacles -> {
              if (obstacles.isEmpty()) {
                open(state, history);
              } else if (node.timers().nowMillis() - discardedAt > REPORT_AFTER.toMillis()) {
                report.onWaiting(history, obstacles);
              }
            },
            node.blocking());
  }

  /** Opens the gate after a restart of the server, if the peers have lost nothing either. */
  private CompletionStage<Void> confirm(HistoryGate.State state, DatabaseHistory history) {
    if (!state.equals(confirming)) {
      confirming = state;
      confirmingSince = node.timers().nowMillis();
    }
    return peers
        .confirm(history)
        .thenAccept(
            confirmation -> {
              Duration timeout =
                  confirmation == Confirmation.NO_REPLY ? REPLY_TIMEOUT : CONFIRMATION_TIMEOUT;
              if (confirmation == Confirmation.INTACT) {
                var unused = gate.open(state);
              } else if (node.timers().nowMillis() - confirmingSince > timeout.toMillis()) {
                var unused = gate.onLossReported(history);
              }
            });
  }

  private void open(HistoryGate.State state, DatabaseHistory history) {
    DatabaseHistory before = requireNonNull(gate.used());
    if (gate.open(state)) {
      derived.resume();
      report.onChanged(before, history);
    }
  }

  private void onRequest(HistoryRequest request) {
    DatabaseHistory reported = request.history();
    if (reported != null) {
      request.replyTo().tell(new HistoryRequest.Reply(follow(reported), gate.state().history()));
      return;
    }
    // The history is read first, so that the verdict is never older than the history.
    DatabaseHistory own = gate.state().history();
    request.replyTo().tell(new HistoryRequest.Reply(gate.isIntact(), own));
    if (own != null && probing.compareAndSet(false, true)) {
      node.blocking().execute(this::probe);
    }
  }

  /**
   * Detects a restart of the server before the periodic check does, because a peer may be waiting.
   */
  private void probe() {
    try {
      var unused = store.checkHistory();
    } finally {
      probing.set(false);
    }
  }

  /** Returns whether this node knows nothing of a history other than the reported one. */
  private boolean follow(DatabaseHistory reported) {
    DatabaseHistory used = gate.used();
    if (used == null || !used.database().equals(reported.database())) {
      return true;
    }
    HistoryGate.State state = gate.onLossReported(reported);
    boolean same = reported.isSameAs(state.history());
    if (!same && checking.compareAndSet(false, true)) {
      node.blocking().execute(() -> check(state));
    }
    return (same || state.history() == null) && discardedEpoch == state.epoch();
  }

  /** Keeps a history that still exists, because the peer may be the one that has a wrong copy. */
  private void check(HistoryGate.State state) {
    try {
      if (!store.checkHistory()) {
        gate.distrust(state);
      }
    } finally {
      checking.set(false);
    }
  }
}
