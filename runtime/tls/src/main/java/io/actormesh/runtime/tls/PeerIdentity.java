package io.actormesh.runtime.tls;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The identity and permissions that a peer's certificate proves. One instance is created per
 * connection, and instances are compared by reference, which keeps comparisons cheap.
 */
public final class PeerIdentity {

  /** The unrestricted identity of a node whose certificate is absent or not checked. */
  public static final PeerIdentity UNPROVEN = new PeerIdentity(Set.of(), List.of("*"), true, false);

  private final Set<String> certificate;
  private final List<String> services;
  private final boolean ingress;
  private final boolean limited;

  private PeerIdentity(
      Set<String> certificate, List<String> services, boolean ingress, boolean limited) {
    // Sort the names so that messages are deterministic.
    this.certificate = Collections.unmodifiableSet(new TreeSet<>(certificate));
    this.services = List.copyOf(services);
    this.ingress = ingress;
    this.limited = limited;
  }

  /** Returns an unrestricted identity with the given certificate names. */
  public static PeerIdentity named(Set<String> certificate) {
    return new PeerIdentity(certificate, List.of("*"), true, false);
  }

  /**
   * Returns an identity that is restricted to the given permissions.
   *
   * @param services the service names that the node may host and use as its caller name; a trailing
   *     {@code *} matches any suffix
   * @param ingress whether the node may forward calls from HTTP clients
   */
  public static PeerIdentity limited(
      Set<String> certificate, List<String> services, boolean ingress) {
    return new PeerIdentity(certificate, services, ingress, true);
  }

  /** Returns the names in the certificate, or an empty set without TLS. */
  public Set<String> certificate() {
    return certificate;
  }

  /** Returns whether this identity is restricted by {@code actormesh.cluster.tls.identities}. */
  public boolean limited() {
    return limited;
  }

  /** Returns whether the node may host the named service and make calls under that name. */
  public boolean mayActAs(String name) {
    return services.stream().anyMatch(pattern -> matches(pattern, name));
  }

  /** Returns whether the node may forward calls from HTTP clients. */
  public boolean mayBeIngress() {
    return ingress;
  }

  /**
   * Returns a message fragment that explains why the node may not host a service. The caller
   * prepends the node's name.
   */
  public String hostingDeniedMessage(String service) {
    return "is not allowed to host " + service + ": " + describe();
  }

  /** Returns a message fragment that describes the permissions of the certificate. */
  public String describe() {
    return "its certificate "
        + certificate
        + " is authorized for "
        + (services.isEmpty() ? "no service" : services)
        + (ingress ? " and an ingress" : "")
        + " (see actormesh.cluster.tls.identities)";
  }

  static boolean matches(String pattern, String name) {
    return pattern.endsWith("*")
        ? name.startsWith(pattern.substring(0, pattern.length() - 1))
        : pattern.equals(name);
  }
}
