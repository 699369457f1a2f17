package io.actormesh.runtime.tls;

import java.net.Socket;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * A trust manager that validates the chain, validity period and key usage of peer certificates. A
 * rejection fails the handshake, and this node logs the reason.
 */
public final class PeerTrust extends X509ExtendedTrustManager {

  /** An additional check for a peer whose certificate is valid and signed by a trusted CA. */
  @FunctionalInterface
  public interface Check {
    /** Returns the reason to reject the peer, or empty to accept it. */
    Optional<String> rejectionReason(X509Certificate peer);
  }

  /** A listener for rejected peers. */
  @FunctionalInterface
  public interface RejectionListener {
    void onRejected(X509Certificate peer, String reason);
  }

  private final X509ExtendedTrustManager delegate;
  private final Check check;
  private final RejectionListener rejectionListener;

  private PeerTrust(
      X509ExtendedTrustManager delegate, Check check, RejectionListener rejectionListener) {
    this.delegate = delegate;
    this.check = check;
    this.rejectionListener = rejectionListener;
  }

  /** Returns a trust manager that trusts the CAs of the given credentials. */
  public static PeerTrust of(
      Credentials credentials, Check check, RejectionListener rejectionListener) {
    for (TrustManager manager : credentials.trustManagers()) {
      if (manager instanceof X509ExtendedTrustManager delegate) {
        return new PeerTrust(delegate, check, rejectionListener);
      }
    }
    throw new IllegalStateException("No X.509 trust manager is available in this Java runtime");
  }

  /**
   * Returns whether a trust manager accepts the peer of an open connection. An unfinished handshake
   * is not accepted, because it still uses the former authorities.
   */
  public static boolean accepts(X509TrustManager trust, SSLEngine connection) {
    try {
      Certificate[] peer = connection.getSession().getPeerCertificates();
      trust.checkClientTrusted(
          Arrays.copyOf(peer, peer.length, X509Certificate[].class),
          peer[0].getPublicKey().getAlgorithm());
      return true;
    } catch (SSLPeerUnverifiedException | CertificateException e) {
      return false;
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    validate(chain, () -> delegate.checkClientTrusted(chain, type, engine));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    validate(chain, () -> delegate.checkServerTrusted(chain, type, engine));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    validate(chain, () -> delegate.checkClientTrusted(chain, type, socket));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    validate(chain, () -> delegate.checkServerTrusted(chain, type, socket));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    validate(chain, () -> delegate.checkClientTrusted(chain, type));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    validate(chain, () -> delegate.checkServerTrusted(chain, type));
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return delegate.getAcceptedIssuers();
  }

  @FunctionalInterface
  private interface ChainValidation {
    void check() throws CertificateException;
  }

  private void validate(X509Certificate[] chain, ChainValidation validation)
      throws CertificateException {
    try {
      validation.check();
    } catch (CertificateException e) {
      rejectionListener.onRejected(chain[0], describeFailure(chain[0], e));
      throw e;
    }
    Optional<String> rejection =
        SpiffeLeaf.violation(chain[0]).or(() -> check.rejectionReason(chain[0]));
    if (rejection.isPresent()) {
      rejectionListener.onRejected(chain[0], rejection.get());
      throw new CertificateException(rejection.get());
    }
  }

  private static String describeFailure(X509Certificate peer, CertificateException cause) {
    try {
      peer.checkValidity();
    } catch (CertificateException e) {
      return "it has expired or is not yet valid (" + e.getMessage() + ")";
    }
    return "it is not signed by a CA that this node trusts (" + reason(cause) + ")";
  }

  /**
   * Returns the last part of the exception's message, without the class names of nested exceptions.
   */
  static String reason(CertificateException cause) {
    String message = String.valueOf(cause.getMessage());
    return message.substring(message.lastIndexOf(": ") + 1).strip();
  }
}
