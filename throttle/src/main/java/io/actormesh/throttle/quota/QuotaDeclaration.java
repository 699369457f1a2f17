package io.actormesh.throttle.quota;

/**
 * The limit that a node's application code has declared for a {@link StreamQuota}.
 *
 * @param name the name of the quota
 * @param perSecond the cluster-wide limit, in permits per second
 * @param burst the cluster-wide burst size
 */
public record QuotaDeclaration(String name, double perSecond, long burst) {

  /** Returns the lower rate and the lower burst of the two declarations. */
  QuotaDeclaration min(QuotaDeclaration other) {
    return new QuotaDeclaration(
        name, Math.min(perSecond, other.perSecond), Math.min(burst, other.burst));
  }

  /** Returns the rate and the burst, for use in messages. */
  String describe() {
    return perSecond + " per second with a burst of " + burst;
  }
}
