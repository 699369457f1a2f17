package io.actormesh.runtime.tls;

import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Maps node certificates to permissions, as configured in {@code actormesh.cluster.tls.identities}.
 */
public record NodeIdentities(List<Entry> entries) {

  /**
   * One element of the {@code identities} list.
   *
   * @param certificate a name in the certificate; a trailing {@code *} matches any suffix
   */
  public record Entry(String certificate, List<String> services, boolean ingress) {}

  public NodeIdentities {
    entries = List.copyOf(entries);
  }

  /** Returns whether no identities are configured, in which case all nodes are unrestricted. */
  public boolean isEmpty() {
    return entries.isEmpty();
  }

  /** Returns the identity and permissions of the node with the given certificate. */
  public PeerIdentity of(X509Certificate certificate) {
    Set<String> names = CertificateNames.identifying(certificate);
    if (entries.isEmpty()) {
      return PeerIdentity.named(names);
    }
    List<Entry> matching = entries.stream().filter(entry -> matches(entry, names)).toList();
    return PeerIdentity.limited(
        names,
        matching.stream().flatMap(entry -> entry.services().stream()).distinct().toList(),
        matching.stream().anyMatch(Entry::ingress));
  }

  /**
   * Returns the reason to reject a peer whose certificate is signed by a trusted CA, or empty to
   * accept the peer. If no identities are configured, the peer's certificate must share a name with
   * this node's certificate, so that one CA can serve several meshes.
   */
  public Optional<String> rejectionReason(X509Certificate local, X509Certificate peer) {
    return entries.isEmpty() ? checkSharedName(local, peer) : checkListed(peer);
  }

  private static Optional<String> checkSharedName(X509Certificate local, X509Certificate peer) {
    Set<String> localNames = CertificateNames.of(local);
    Set<String> peerNames = CertificateNames.of(peer);
    return Collections.disjoint(localNames, peerNames)
        ? Optional.of(
            "none of its names "
                + peerNames
                + " matches a name in this node's certificate "
                + localNames)
        : Optional.empty();
  }

  private Optional<String> checkListed(X509Certificate peer) {
    Set<String> names = CertificateNames.identifying(peer);
    return entries.stream().anyMatch(entry -> matches(entry, names))
        ? Optional.empty()
        : Optional.of(
            "none of its names " + names + " is listed in actormesh.cluster.tls.identities");
  }

  private static boolean matches(Entry entry, Set<String> names) {
    return names.stream().anyMatch(name -> PeerIdentity.matches(entry.certificate(), name));
  }
}
