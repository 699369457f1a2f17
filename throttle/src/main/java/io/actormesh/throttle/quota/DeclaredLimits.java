package io.actormesh.throttle.quota;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The limits that the nodes have declared for one {@link StreamQuota}. They differ, for example,
 * during a rolling update that changes the rate. Not thread-safe.
 */
final class DeclaredLimits {

  /** The interval at which a node sends its declaration to its peers. */
  static final long ANNOUNCE_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

  /** The time after which a declaration expires, unless its node is unreachable. */
  private static final long TIMEOUT_NANOS = 5 * ANNOUNCE_INTERVAL_NANOS;

  private record Conflict(QuotaDeclaration declared, long receivedNanos) {}

  private final QuotaDeclaration own;
  private final Map<String, Conflict> conflicts = new TreeMap<>();
  private QuotaDeclaration lowest;

  DeclaredLimits(QuotaDeclaration own) {
    this.own = own;
    this.lowest = own;
  }

  QuotaDeclaration own() {
    return own;
  }

  /** Returns the limit to enforce, which has the lowest declared rate and burst. */
  QuotaDeclaration lowest() {
    return lowest;
  }

  boolean hasConflicts() {
    return !conflicts.isEmpty();
  }

  /** Records a peer's declaration, and returns whether it starts a conflict with that peer. */
  boolean receive(String node, QuotaDeclaration declared, long nowNanos) {
    boolean started = false;
    if (declared.equals(own)) {
      conflicts.remove(node);
    } else {
      started = conflicts.put(node, new Conflict(declared, nowNanos)) == null;
    }
    updateLowest();
    return started;
  }

  /** Removes the declarations that have expired. */
  void expire(QuotaMembers members, long nowNanos) {
    conflicts
        .entrySet()
        .removeIf(
            entry ->
                nowNanos - entry.getValue().receivedNanos() > TIMEOUT_NANOS
                    && !members.unreachable().contains(entry.getKey()));
    updateLowest();
  }

  /** Returns one warning if any peer has declared a different limit, and otherwise none. */
  List<String> warnings() {
    return conflicts.entrySet().stream()
        .limit(1)
        .map(
            entry ->
                "Conflicting rates for the stream quota '"
                    + own.name()
                    + "': this node declares "
                    + own.describe()
                    + ", but "
                    + entry.getKey()
                    + " declares "
                    + entry.getValue().declared().describe()
                    + ". The lowest declared rate and burst apply. Pass the same Rate to"
                    + " throttle() on all nodes.")
        .toList();
  }

  private void updateLowest() {
    lowest = conflicts.values().stream().map(Conflict::declared).reduce(own, QuotaDeclaration::min);
  }
}
