package io.actormesh.membership.cluster;

import io.actormesh.runtime.tls.CredentialSource;
import io.actormesh.runtime.tls.NodeIdentities;
import java.time.Duration;
import org.apache.pekko.actor.setup.Setup;

/** The settings of {@link ClusterTls}, which Artery needs while the actor system is created. */
public final class TlsSetup extends Setup {

  final CredentialSource source;
  final Duration reloadInterval;
  final Duration warnBefore;
  final NodeIdentities identities;

  /**
   * Creates the settings.
   *
   * @param reloadInterval how often the source is checked for changes
   * @param warnBefore how long before the certificate expires a warning appears in the log and in
   *     the readiness report
   */
  public TlsSetup(
      CredentialSource source,
      Duration reloadInterval,
      Duration warnBefore,
      NodeIdentities identities) {
    this.source = source;
    this.reloadInterval = reloadInterval;
    this.warnBefore = warnBefore;
    this.identities = identities;
  }
}
