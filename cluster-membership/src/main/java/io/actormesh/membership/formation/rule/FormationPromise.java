package io.actormesh.membership.formation.rule;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * This node's promise to join one candidate if that candidate forms a new mesh. A promise expires
 * 10 seconds after it was last requested, unless the candidate has fallen silent. This class is
 * thread-safe.
 */
public final class FormationPromise {

  /**
   * The lifetime of a promise. It exceeds the time that a candidate needs to become a member or to
   * renew the promise.
   */
  private static final long TTL_MILLIS = Duration.ofSeconds(10).toMillis();

  @GuardedBy("this") private String candidate = "";

  @GuardedBy("this") private long expiresAt;

  /**
   * Grants or renews the promise for the requester. Returns {@code false} if another candidate
   * holds an unexpired promise.
   */
  public synchronized boolean promise(String requester, long nowMillis) {
    if (!candidate.equals(requester) && !candidate.isEmpty() && nowMillis < expiresAt) {
      return false;
    }
    candidate = requester;
    expiresAt = nowMillis + TTL_MILLIS;
    return true;
  }

  /**
   * Renews the promise if its candidate is silent, and then returns that candidate. It may have
   * formed a mesh just before a partition, and every other majority contains a node that promised.
   *
   * @param nodes the latest probe results, by address
   */
  public synchronized Optional<String> renewIfSilent(
      Map<String, ProbeResult> nodes, long nowMillis) {
    ProbeResult result = nodes.get(candidate);
    if (nowMillis >= expiresAt || result == null || !result.status().isUnknown()) {
      return Optional.empty();
    }
    expiresAt = nowMillis + TTL_MILLIS;
    return Optional.of(candidate);
  }
}
