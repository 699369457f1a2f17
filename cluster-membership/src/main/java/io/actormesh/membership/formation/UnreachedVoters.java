package io.actormesh.membership.formation;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.membership.arbiter.ArbiterRow;
import io.actormesh.membership.arbiter.ArbiterStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The voters that renew their rows while they do not answer this node's probes. They make this node
 * an <em>outsider</em>, for which silence no longer indicates that they have stopped. This class is
 * thread-safe.
 */
final class UnreachedVoters {

  /** The time after an unanswered probe from which a renewal makes this node not ready. */
  private static final long EXCLUDED_AFTER_MILLIS = 500;

  private final long outsiderAfterMillis;

  @GuardedBy("this") private final Map<String, Long> unansweredSince = new HashMap<>();

  @GuardedBy("this") private final Set<String> seenAlive = new TreeSet<>();

  @GuardedBy("this") private List<String> running = List.of();

  @GuardedBy("this") private @Nullable ArbiterStatus lastStatus;

  /**
   * Creates an empty set.
   *
   * @param outsiderAfterMillis the time after an unanswered probe from which a renewal is
   *     remembered
   */
  UnreachedVoters(long outsiderAfterMillis) {
    this.outsiderAfterMillis = outsiderAfterMillis;
  }

  synchronized void onProbe(String address, long now) {
    unansweredSince.putIfAbsent(address, now);
  }

  /** Records a reply, which proves that the path works even if another process has sent it. */
  synchronized void onReply(String address) {
    unansweredSince.remove(address);
    seenAlive.remove(address);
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
      String address = row.id().address();
      Long idle = status.renewing().get(row.id());
      if (row.state() == ArbiterRow.State.VOTER && idle != null) {
        long aliveFor = now - idle - unansweredSince.getOrDefault(address, now);
        if (aliveFor >= EXCLUDED_AFTER_MILLIS) {
          unreached.add(address);
        }
        if (aliveFor >= outsiderAfterMillis) {
          seenAlive.add(address);
        }
      }
    }
    running = List.copyOf(unreached);
  }

  /** Returns the addresses of the voters that currently run a mesh without this node. */
  synchronized List<String> running() {
    return running;
  }

  /** Returns the addresses at which a voter has been alive, and that have never replied since. */
  synchronized List<String> seenAlive() {
    return List.copyOf(seenAlive);
  }
}
