package io.actormesh.membership.formation.arbiter;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.membership.arbiter.ArbiterRow;
import io.actormesh.membership.arbiter.ArbiterStatus;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The voters that renew their rows while they do not answer this node's probes. They make this node
 * an <em>outsider</em>, for which silence no longer indicates that they have stopped. This class is
 * thread-safe.
 */
public final class UnreachedVoters {

  /** The time after an unanswered probe from which a renewal makes this node not ready. */
  private static final long EXCLUDED_AFTER_MILLIS = 500;

  /** The evidence about an address since its first unanswered probe. */
  private static final class Unanswered {
    final long sinceMillis;

    /** The first renewal that was seen after the probe, and that may have preceded it. */
    @Nullable Long firstRenewal;

    /** Whether a voter has renewed again, so that it was certainly alive after the probe. */
    boolean alive;

    /** Whether the voter was still alive after the time in which any running node replies. */
    boolean overdue;

    /** Whether the port has accepted a probe's connection, and whether it has refused the last. */
    boolean accepted;

    boolean refused;

    Unanswered(long sinceMillis) {
      this.sinceMillis = sinceMillis;
    }

    /** Returns false for a voter that this node could reach, but that died before it replied. */
    boolean isSeenAlive() {
      return overdue || (alive && !(accepted && refused));
    }
  }

  private final long replyMillis;

  @GuardedBy("this") private final Map<String, Unanswered> unanswered = new TreeMap<>();

  @GuardedBy("this") private List<String> running = List.of();

  @GuardedBy("this") private @Nullable ArbiterStatus lastStatus;

  /**
   * Creates an empty set.
   *
   * @param replyMillis the time in which a running node replies to a probe
   */
  public UnreachedVoters(long replyMillis) {
    this.replyMillis = replyMillis;
  }

  public synchronized void onProbe(String address, long now) {
    unanswered.computeIfAbsent(address, any -> new Unanswered(now));
  }

  /** Records whether the connection of an unanswered probe was accepted or refused. */
  public synchronized void onFailure(String address, NodeStatus status) {
    Unanswered probes = unanswered.get(address);
    if (probes != null) {
      probes.accepted |= status == NodeStatus.UNRESPONSIVE;
      probes.refused = status == NodeStatus.ABSENT;
    }
  }

  /** Records a reply, which proves that the path works even if another process has sent it. */
  public synchronized void onReply(String address) {
    unanswered.remove(address);
  }

  /** Applies the arbiter's latest reply. Call this method about as often as the rows are read. */
  @SuppressWarnings("ReferenceEquality") // The same status object does not indicate a new renewal.
  synchronized void onStatus(ArbiterStatus status, long now) {
    if (status == lastStatus) {
      return;
    }
    lastStatus = status;
    Set<String> unreached = new TreeSet<>();
    for (ArbiterRow row : status.listed()) {
      Unanswered probes = unanswered.get(row.id().address());
      Long idle = status.renewing().get(row.id());
      if (row.state() == ArbiterRow.State.VOTER && idle != null && probes != null) {
        long aliveFor = now - idle - probes.sinceMillis;
        if (aliveFor >= EXCLUDED_AFTER_MILLIS) {
          unreached.add(row.id().address());
        }
        if (probes.firstRenewal == null && aliveFor >= 0) {
          probes.firstRenewal = row.renewal();
        }
        probes.alive |= probes.firstRenewal != null && probes.firstRenewal != row.renewal();
        probes.overdue |= aliveFor >= replyMillis;
      }
    }
    running = List.copyOf(unreached);
  }

  /** Returns the addresses of the voters that currently run a mesh without this node. */
  public synchronized List<String> running() {
    return running;
  }

  /** Returns the addresses at which a voter has been alive, and that have never replied since. */
  synchronized List<String> seenAlive() {
    return unanswered.entrySet().stream()
        .filter(address -> address.getValue().isSeenAlive())
        .map(Map.Entry::getKey)
        .toList();
  }
}
