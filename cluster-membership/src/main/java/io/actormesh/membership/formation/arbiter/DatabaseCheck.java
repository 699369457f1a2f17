package io.actormesh.membership.formation.arbiter;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.database.DatabaseInstance;
import io.actormesh.membership.database.DatabaseMatch;
import io.actormesh.membership.database.DatabaseReport;
import io.actormesh.membership.formation.rule.Obstacle;
import io.actormesh.membership.formation.rule.Presence;
import io.actormesh.membership.formation.rule.ProbeResult;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this node from joining, or exchanging calls with, nodes that have another database. A copy
 * of a database lists the original's nodes, so an address from the database proves nothing. This
 * class is thread-safe.
 */
public final class DatabaseCheck {

  /** This node's knowledge. */
  public interface Evidence {

    /** Returns this node's report, or null if it has no database or has not tried it yet. */
    @Nullable DatabaseReport own();

    /** Returns whether this node has a database, and has not tried it yet. */
    boolean isPending();

    /** Returns the renewal of a process's announcement in this node's database, or 0. */
    long storedRenewal(NodeId process);

    /** Returns whether this node has just seen a process renew its row in the arbiter. */
    boolean isRenewing(NodeId process);

    /** Returns the ID of this node's previous cluster, or an empty string. */
    String formerClusterId();

    boolean hasJoined();
  }

  /** The consequences of one probe result. */
  public enum Outcome {
    /** The node is known to have the same database. */
    PROVEN,
    ACCEPTED,
    /** The node belongs to the original of this database or to a copy, and counts as absent. */
    FOREIGN,
    /** The node is neither joined nor a guest until more is known. */
    UNDECIDED,
    /** The node is meant to be a peer, but has another database. */
    MISMATCH;

    public boolean admits() {
      return this == PROVEN || this == ACCEPTED;
    }
  }

  private record Finding(Outcome outcome, Obstacle obstacle) {}

  private static final Obstacle NONE = new Obstacle("", "");

  private final Evidence evidence;

  @GuardedBy("this") private final Map<String, Finding> members = new TreeMap<>();

  @GuardedBy("this") private final Set<NodeId> proven = new HashSet<>();

  public DatabaseCheck(Evidence evidence) {
    this.evidence = evidence;
  }

  /**
   * Evaluates and records the result of a probe.
   *
   * @param declared whether the operator or an accepted member has named the address
   */
  public synchronized Outcome onResult(String address, ProbeResult result, boolean declared) {
    Finding finding = evaluate(address, result, declared);
    Presence presence = result.presence();
    if (finding.outcome() == Outcome.PROVEN && presence != null && result.database() != null) {
      proven.add(presence.id());
    }
    Finding before = members.get(address);
    // A wrong URL stays wrong when the member stops, or loses its connection.
    boolean isFinal = before != null && before.outcome() == Outcome.MISMATCH;
    if (isFinal && finding.outcome() != Outcome.PROVEN) {
      return result.hasResponded() ? Outcome.MISMATCH : finding.outcome();
    }
    if (result.status() == NodeStatus.MEMBER && finding.outcome() != Outcome.FOREIGN) {
      members.put(address, finding);
    } else {
      members.remove(address);
    }
    return finding.outcome();
  }

  /**
   * Returns the reason why this node may neither join nor form a mesh. One member with the same
   * database suffices, so that a member with a wrong one blocks no join.
   */
  public synchronized Optional<Obstacle> obstacle() {
    if (first(Outcome.PROVEN).isPresent() || evidence.hasJoined()) {
      return Optional.empty();
    }
    return first(Outcome.MISMATCH)
        .or(() -> first(Outcome.UNDECIDED).filter(any -> first(Outcome.ACCEPTED).isEmpty()));
  }

  /** Returns whether a probe has proved that a process has this node's database. */
  public synchronized boolean isProven(NodeId process) {
    return proven.contains(process);
  }

  @GuardedBy("this") private Optional<Obstacle> first(Outcome outcome) {
    return members.values().stream()
        .filter(finding -> finding.outcome() == outcome)
        .map(Finding::obstacle)
        .findFirst();
  }

  private Finding evaluate(String address, ProbeResult result, boolean declared) {
    DatabaseReport own = evidence.own();
    if (result.hasResponded() && evidence.isPending()) {
      return new Finding(Outcome.UNDECIDED, DatabaseDiagnosis.PENDING);
    }
    if (!result.hasResponded() || own == null) {
      return new Finding(Outcome.ACCEPTED, NONE);
    }
    String node = Strangers.display(result.name(), address);
    boolean former =
        !result.clusterId().isEmpty() && result.clusterId().equals(evidence.formerClusterId());
    DatabaseReport peer = result.database();
    Presence presence = result.presence();
    if (peer == null) {
      return withoutReport(node, own, presence, declared || former);
    }
    long stored = presence == null ? 0 : evidence.storedRenewal(presence.id());
    return switch (DatabaseMatch.of(own, peer, stored)) {
      case SAME -> new Finding(Outcome.PROVEN, NONE);
      case IRRELEVANT, PLAUSIBLE -> new Finding(Outcome.ACCEPTED, NONE);
      case OTHER ->
          presence != null && evidence.isRenewing(presence.id())
              ? new Finding(Outcome.MISMATCH, DatabaseDiagnosis.replica(node, own, peer))
              : new Finding(
                  declared || former ? Outcome.MISMATCH : Outcome.FOREIGN,
                  DatabaseDiagnosis.other(node, own, peer, declared));
      case FORKED -> new Finding(Outcome.MISMATCH, DatabaseDiagnosis.forked(node, own, peer));
      case UNPROVEN -> {
        // Without an arbiter, the verification after the join protects all that is stored.
        boolean accepted =
            !own.arbiter()
                || evidence.hasJoined()
                || (former && (!own.connected() || result.status() == NodeStatus.UNJOINED));
        yield new Finding(
            accepted ? Outcome.ACCEPTED : Outcome.UNDECIDED,
            DatabaseDiagnosis.unproven(node, own, peer));
      }
    };
  }

  /** Evaluates a node that has no database, or has not tried it yet. */
  private Finding withoutReport(
      String node, DatabaseReport own, @Nullable Presence presence, boolean declared) {
    DatabaseInstance instance = own.instance();
    // Replication copies the peer's renewals, so they do not prove a shared database.
    if (instance != null
        && instance.subscriber()
        && !evidence.hasJoined()
        && (own.arbiter() || !own.stored().isEmpty())) {
      return new Finding(Outcome.UNDECIDED, DatabaseDiagnosis.subscriber(node, own));
    }
    boolean accepted =
        declared
            || !own.arbiter()
            || own.instance() == null
            || evidence.hasJoined()
            || (presence != null && evidence.isRenewing(presence.id()));
    return new Finding(
        accepted ? Outcome.ACCEPTED : Outcome.UNDECIDED, DatabaseDiagnosis.idleRow(node, own));
  }
}
