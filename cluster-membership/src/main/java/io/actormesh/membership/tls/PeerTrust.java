package io.actormesh.membership.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Validates peer certificates: chain, validity and key usage. A refusal fails the handshake, and
 * this node logs the reason.
 */
public final class PeerTrust extends X509ExtendedTrustManager {

  /** Looks at a peer whose certificate is valid and signed by an authority. */
  @FunctionalInterface
  public interface Check {
    /** Why it is refused all the same, or nothing. */
    Optional<String> objection(X509Certificate peer);
  }

  /** Is told of each peer that is refused. */
  @FunctionalInterface
  public interface Refusals {
    void refused(X509Certificate peer, String why);
  }

  private final X509ExtendedTrustManager authorities;
  private final Check check;
  private final Refusals refusals;

  private PeerTrust(X509ExtendedTrustManager authorities, Check check, Refusals refusals) {
    this.authorities = authorities;
    this.check = check;
    this.refusals = refusals;
  }

  /** Trust in the authorities of these credentials. */
  public static PeerTrust of(Credentials credentials, Check check, Refusals refusals) {
    for (TrustManager manager : credentials.trustManagers()) {
      if (manager instanceof X509ExtendedTrustManager authorities) {
        return new PeerTrust(authorities, check, refusals);
      }
    }
    throw new IllegalStateException("this Java runtime has no trust in X.509 certificates");
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    judge(chain, () -> authorities.checkClientTrusted(chain, type, engine));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    judge(chain, () -> authorities.checkServerTrusted(chain, type, engine));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    judge(chain, () -> authorities.checkClientTrusted(chain, type, socket));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    judge(chain, () -> authorities.checkServerTrusted(chain, type, socket));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    judge(chain, () -> authorities.checkClientTrusted(chain, type));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    judge(chain, () -> authorities.checkServerTrusted(chain, type));
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return authorities.getAcceptedIssuers();
  }

  @FunctionalInterface
  private interface Signatures {
    void check() throws CertificateException;
  }

  private void judge(X509Certificate[] chain, Signatures signatures) throws CertificateException {
    try {
      signatures.check();
    } catch (CertificateException refused) {
      refusals.refused(chain[0], why(chain[0], refused));
      throw refused;
    }
    Optional<String> objection = SpiffeLeaf.violation(chain[0]).or(() -> check.objection(chain[0]));
    if (objection.isPresent()) {
      refusals.refused(chain[0], objection.get());
      throw new CertificateException(objection.get());
    }
  }

  private static String why(X509Certificate peer, CertificateException refused) {
    try {
      peer.checkValidity();
    } catch (CertificateException outOfTime) {
      return "it is out of its time (" + outOfTime.getMessage() + ")";
    }
    return "no authority that this node trusts vouches for it (" + reason(refused) + ")";
  }

  /** Java's own words, without the names of its classes. */
  static String reason(CertificateException refused) {
    String message = String.valueOf(refused.getMessage());
    return message.substring(message.lastIndexOf(": ") + 1).strip();
  }
}
