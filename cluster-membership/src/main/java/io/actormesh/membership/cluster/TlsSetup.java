package io.actormesh.membership.cluster;

import io.actormesh.membership.tls.NodeIdentities;
import org.apache.pekko.actor.setup.Setup;

/** The settings of {@link ClusterTls}, which Artery needs while the actor system is created. */
public final class TlsSetup extends Setup {

  final TlsFiles files;
  final NodeIdentities identities;

  public TlsSetup(TlsFiles files, NodeIdentities identities) {
    this.files = files;
    this.identities = identities;
  }
}
