package io.actormesh.membership.cluster;

import io.actormesh.membership.MembershipException;
import io.actormesh.runtime.tls.CertificateNames;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.runtime.tls.NodeIdentities;
import io.actormesh.runtime.tls.PeerIdentity;
import io.actormesh.runtime.tls.PeerTrust;
import io.actormesh.runtime.tls.ReloadingCredentials;
import io.actormesh.runtime.tls.SecretSource;
import io.actormesh.runtime.tls.TlsFileException;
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

  private static final String OTHER_SECRET =
      "it does not have the secret of this mesh. Set the same MESH_SECRET on all nodes";
  private static final Id ID = new Id();

  private final ReloadingCredentials credentials;
  private final NodeIdentities identities;

  /** Whether the nodes issue their own certificates, whose names therefore prove nothing. */
  private final boolean sharesSecret;

  private final RefusedPeers rejectedPeers = new RefusedPeers(InstantSource.system());

  private ClusterTls(ActorSystem system) {
    TlsSetup setup = system.settings().setup().get(TlsSetup.class).orElseThrow();
    identities = setup.identities;
    sharesSecret = setup.source instanceof SecretSource;
    try {
      credentials =
          ReloadingCredentials.load(
              "cluster and link", setup.source, setup.warnBefore, InstantSource.system());
    } catch (TlsFileException e) {
      throw new MembershipException(
          "actormesh.cluster."
              + (sharesSecret ? "secret-file" : "tls." + e.part().key())
              + ": "
              + e.problem()
              + ".",
          e.fix() + ".");
    }
    credentials.watch(system, setup.reloadInterval);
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
        (peer, reason) -> rejectedPeers.report(peer, sharesSecret ? OTHER_SECRET : reason));
  }

  /** Returns the identity and permissions of the node that presented the given certificate. */
  public PeerIdentity identify(X509Certificate peer) {
    return sharesSecret ? PeerIdentity.UNPROVEN : identities.of(peer);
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
                sharesSecret
                    ? PeerIdentity.UNPROVEN
                    : PeerIdentity.named(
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
