package io.actormesh.membership.cluster;

import io.actormesh.membership.MembershipException;
import io.actormesh.membership.tls.CertificateNames;
import io.actormesh.membership.tls.CredentialFiles;
import io.actormesh.membership.tls.Credentials;
import io.actormesh.membership.tls.NodeIdentities;
import io.actormesh.membership.tls.PeerIdentity;
import io.actormesh.membership.tls.PeerTrust;
import io.actormesh.membership.tls.ReloadingCredentials;
import io.actormesh.membership.tls.TlsFileException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;

/**
 * The TLS certificates of the connections between cluster nodes, reloaded while the system runs.
 */
public final class ClusterTls implements Extension {

  private static final String SECTION = "actormesh.cluster.tls";
  private static final Id ID = new Id();

  private final ReloadingCredentials credentials;
  private final NodeIdentities identities;
  private final RefusedPeers rejectedPeers = new RefusedPeers(InstantSource.system());

  private ClusterTls(ActorSystem system) {
    TlsSetup setup = system.settings().setup().get(TlsSetup.class).orElseThrow();
    TlsFiles tls = setup.files;
    identities = setup.identities;
    CredentialFiles files = CredentialFiles.ofNode(tls.certificate(), tls.key(), tls.authority());
    try {
      credentials =
          ReloadingCredentials.load(
              "cluster and link", files, tls.warnBefore(), InstantSource.system());
    } catch (TlsFileException e) {
      throw new MembershipException(
          SECTION + "." + e.part().key() + ": " + e.problem() + ".", e.fix() + ".");
    }
    credentials.watch(system, tls.reloadInterval());
  }

  /**
   * Returns the extension of an actor system that has a {@link TlsSetup}, creating it on first use.
   */
  public static ClusterTls of(ActorSystem system) {
    return ID.get(system);
  }

  /** Returns this node's certificate and key, and the trusted CA certificates. */
  public ReloadingCredentials credentials() {
    return credentials;
  }

  /**
   * Returns a trust manager that accepts a peer if a trusted CA signed its certificate and the
   * certificate's names are allowed in this mesh.
   */
  public PeerTrust trust(Credentials localCredentials) {
    X509Certificate localCertificate = localCredentials.identity().orElseThrow().certificate();
    return PeerTrust.of(
        localCredentials,
        peer -> identities.rejectionReason(localCertificate, peer),
        rejectedPeers::report);
  }

  /** Returns the identity and permissions of the node that presented the given certificate. */
  public PeerIdentity identify(X509Certificate peer) {
    return identities.of(peer);
  }

  /**
   * Returns a supplier of a value derived from this node's own identity. That identity has all
   * permissions and carries the names of the node's current certificate. The value is recomputed
   * when the certificate is reloaded.
   */
  public <T> Supplier<T> self(Function<PeerIdentity, T> factory) {
    return credentials.derived(
        localCredentials ->
            factory.apply(
                PeerIdentity.named(
                    CertificateNames.identifying(
                        localCredentials.identity().orElseThrow().certificate()))));
  }

  private static final class Id extends AbstractExtensionId<ClusterTls> {
    @Override
    public ClusterTls createExtension(ExtendedActorSystem system) {
      return new ClusterTls(system);
    }
  }
}
