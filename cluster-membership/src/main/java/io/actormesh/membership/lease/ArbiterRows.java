package io.actormesh.membership.lease;

import static io.actormesh.membership.lease.LeaseClock.FOREVER;
import static io.actormesh.membership.lease.LeaseClock.NEVER;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterReply;
import io.actormesh.membership.arbiter.ArbiterRow;
import io.actormesh.membership.arbiter.ArbiterRow.State;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The arbiter's rows, with the times at which this node saw them change. No other clock is used.
 */
final class ArbiterRows {

  /**
   * One row.
   *
   * @param watched whether the last renewal happened between two consecutive replies
   */
  private record Seen(ArbiterRow row, long renewedBy, long stateSince, boolean watched) {}

  private final LeaseTerms terms;
  private Map<NodeId, Seen> rows = Map.of();
  private @Nullable String history;
  private long contactSince = FOREVER;
  private long readAt = NEVER;
  private long repliedAt = NEVER;
  private long trustedFrom = NEVER;

  ArbiterRows(LeaseTerms terms) {
    this.terms = terms;
  }

  void onReply(ArbiterReply reply, long sentAt, long now) {
    if (history != null && !history.equals(reply.history())) {
      // In this time, lost renewals expire, and the members repeat lost revocations.
      trustedFrom = Peer.expiry(now, terms.removalTime());
    }
    history = reply.history();
    boolean consecutive = isReachable(now);
    contactSince = consecutive ? contactSince : now;
    readAt = sentAt;
    repliedAt = now;
    Map<NodeId, Seen> next = new TreeMap<>();
    for (ArbiterRow row : reply.rows()) {
      Seen before = rows.getOrDefault(row.id(), new Seen(row, now, now, false));
      boolean renewed = before.row().renewal() != row.renewal();
      next.put(
          row.id(),
          new Seen(
              row,
              renewed ? now : before.renewedBy(),
              before.row().state() == row.state() ? before.stateSince() : now,
              renewed ? consecutive : before.watched()));
    }
    rows = next;
  }

  void onFailure() {
    contactSince = FOREVER;
  }

  boolean isReachable(long now) {
    return contactSince <= now && now - repliedAt <= terms.acceptablePause();
  }

  /** Returns whether the rows are current, and were read long enough after a loss of commits. */
  boolean areTrusted(long now) {
    return isReachable(now) && readAt >= trustedFrom;
  }

  /** Returns the time at which this node sent the latest request that got a reply. */
  long readAt() {
    return readAt;
  }

  List<ArbiterRow> all() {
    return rows.values().stream().map(Seen::row).toList();
  }

  boolean contains(NodeId process) {
    return rows.containsKey(process);
  }

  State state(NodeId process) {
    Seen seen = rows.get(process);
    return seen == null ? State.STARTING : seen.row().state();
  }

  /** Returns how long a row has had its state. */
  long stateAge(NodeId process) {
    Seen seen = rows.get(process);
    return seen == null ? 0 : readAt - seen.stateSince();
  }

  /** Returns the processes that this node has just seen renew, with the time since then. */
  Map<NodeId, Long> renewing() {
    return rows.values().stream()
        .filter(seen -> seen.watched() && repliedAt - seen.renewedBy() < terms.acceptablePause())
        .collect(Collectors.toMap(seen -> seen.row().id(), seen -> repliedAt - seen.renewedBy()));
  }

  /** Returns how long a process has not renewed, although the arbiter was reachable. */
  long idleFor(NodeId process) {
    return readAt - idleSince(process);
  }

  /** Returns the time from which {@link #idleFor} counts. */
  long idleSince(NodeId process) {
    Seen seen = rows.get(process);
    return Math.max(contactSince, seen == null ? NEVER : seen.renewedBy());
  }

  /**
   * Returns whether a member has not renewed for as long as its row permits it to run.
   *
   * @param joinedAt the time of its join, before which this node can have read a row without a
   *     bound
   */
  boolean isPastBound(NodeId member, long joinedAt) {
    Seen seen = rows.get(member);
    return seen != null
        && Math.min(idleFor(member), readAt - joinedAt)
            > Math.max(seen.row().bound(), terms.longestHold());
  }

  /**
   * Returns when the arbiter's confirmations of a process expire, or {@code FOREVER} if it may
   * renew.
   */
  long expiry(NodeId process) {
    Seen seen = rows.get(process);
    if (seen == null || !seen.row().state().hasEnded()) {
      return FOREVER;
    }
    // The process counts from the sending of its renewal, which precedes any sight of it.
    return Math.max(trustedFrom, Peer.expiry(seen.renewedBy(), seen.row().hold()));
  }
}
