package io.actormesh.runtime.policy;

/**
 * The session affinity policy, which binds HTTP clients to an instance.
 *
 * @param cookie the name of the session cookie, or empty for none
 * @param header the name of the session header in requests and responses, or empty for none
 */
public record SessionPolicy(String cookie, String header) {

  /** A policy without session affinity: the balancer picks an endpoint for every call. */
  public static final SessionPolicy NONE = new SessionPolicy("", "");

  /** Returns whether session affinity is enabled. */
  public boolean enabled() {
    return !cookie.isEmpty() || !header.isEmpty();
  }
}
