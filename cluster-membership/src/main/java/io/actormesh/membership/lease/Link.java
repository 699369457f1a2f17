package io.actormesh.membership.lease;

import static io.actormesh.membership.lease.LeaseClock.FOREVER;
import static io.actormesh.membership.lease.LeaseClock.NEVER;

/** This node's own observations of the round trips to one member. */
final class Link {

  private static final long PROBE_INTERVAL_MILLIS = 2_000;

  private final long createdAt;
  private long heardAt;
  private long excusedAt;
  private long echoedAt = NEVER;
  private long roundTrip;
  private long suspectedSince = FOREVER;

  /** Whether the member's responses were late at the last check. */
  boolean late;

  /** The time since which the link has been broken without a break. */
  long brokenSince = FOREVER;

  /** Whether the member's port refused the latest connection since the member was last heard. */
  boolean refused;

  /** Whether the port has refused any connection since the member was last heard. */
  boolean refusedSinceHeard;

  /** Whether another process has had the member's address since the member was last heard. */
  boolean replaced;

  /** The time by which the member has extended its timeouts, according to its latest echo. */
  long extension;

  /** The time from which the port may be tested again. */
  private long nextProbeAt = NEVER;

  Link(long now) {
    this.createdAt = now;
    this.heardAt = now;
    this.excusedAt = now;
  }

  void onHeard(long now) {
    heardAt = now;
    refused = false;
    refusedSinceHeard = false;
    replaced = false;
  }

  void setLate(boolean isLate) {
    late = isLate;
  }

  void setBroken(boolean broken, long now) {
    brokenSince = broken ? Math.min(brokenSince, now) : FOREVER;
  }

  /** Returns whether the port may be tested now, and postpones the next test if so. */
  boolean tryStartProbe(long now) {
    boolean due = now >= nextProbeAt;
    if (due) {
      nextProbeAt = now + PROBE_INTERVAL_MILLIS;
    }
    return due;
  }

  void onReplaced() {
    replaced = true;
    refusedSinceHeard = true;
  }

  void onProbe(boolean wasRefused) {
    refused = wasRefused;
    refusedSinceHeard |= wasRefused;
  }

  /** Records the response to a request, which waited for {@code delay} on the member. */
  void onEcho(long sentAt, long delay, long now) {
    if (sentAt >= echoedAt) {
      echoedAt = sentAt;
      roundTrip = now - sentAt - delay;
    }
  }

  /** Restarts the timeouts of this link. */
  void excuse(long now) {
    excusedAt = now;
    late = false;
  }

  /** Records whether Pekko's failure detector on this node suspects the member. */
  void setSuspected(boolean suspected, long now) {
    suspectedSince = suspected ? Math.min(suspectedSince, now) : FOREVER;
  }

  /** Returns how long Pekko has suspected the member, or a negative value if it does not. */
  long suspectedFor(long now) {
    return now - Math.max(suspectedSince, excusedAt);
  }

  /** Returns the time at which this node sent the latest request that got a response. */
  long echoedAt() {
    return echoedAt;
  }

  /** Returns the age of the latest request that got a response. */
  long age(long now) {
    return now - Math.max(excusedAt, echoedAt);
  }

  /** Returns the time at which this node first saw the member. */
  long createdAt() {
    return createdAt;
  }

  long heardAt() {
    return heardAt;
  }

  long roundTrip() {
    return roundTrip;
  }

  /** Returns the time since the member's latest message. */
  long silence(long now) {
    return now - heardAt;
  }
}
