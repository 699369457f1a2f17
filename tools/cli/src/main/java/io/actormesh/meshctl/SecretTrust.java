package io.actormesh.meshctl;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts a server that has the mesh's secret, under any address, as behind a port forward. Another
 * server, such as a proxy or a node with its own certificate, is verified in the usual way.
 */
final class SecretTrust extends X509ExtendedTrustManager {

  private final MeshSecrets secrets;
  private final X509ExtendedTrustManager others;

  SecretTrust(MeshSecrets secrets, X509ExtendedTrustManager others) {
    this.secrets = secrets;
    this.others = others;
  }

  /** Returns whether the authority of one of the secrets has signed a server's certificate. */
  static boolean isOfMesh(X509Certificate[] chain, MeshSecrets secrets) {
    if (chain.length != 2 || !secrets.isAuthority(chain[1])) {
      return false;
    }
    try {
      chain[0].verify(chain[1].getPublicKey());
      return true;
    } catch (GeneralSecurityException forged) {
      return false;
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    if (!isOfMesh(chain, secrets)) {
      others.checkServerTrusted(chain, type, engine);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    others.checkServerTrusted(chain, type, socket);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    others.checkServerTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    others.checkClientTrusted(chain, type, engine);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    others.checkClientTrusted(chain, type, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    others.checkClientTrusted(chain, type);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return others.getAcceptedIssuers();
  }
}
