package io.actormesh.runtime.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Presents one identity. The JDK's key manager needs a key store, whose password-based encryption
 * takes 0.1 s of a node's start for each TLS context.
 */
final class IdentityKeyManager extends X509ExtendedKeyManager {

  private static final String ALIAS = "own";

  private final TlsIdentity identity;

  IdentityKeyManager(TlsIdentity identity) {
    this.identity = identity;
  }

  /**
   * Returns the alias if the peer accepts the key's type, and names no issuer or one of the chain.
   */
  private @Nullable String choose(Principal @Nullable [] issuers, String... keyTypes) {
    boolean accepted =
        Arrays.asList(keyTypes).contains(identity.certificate().getPublicKey().getAlgorithm())
            && (issuers == null
                || issuers.length == 0
                || identity.chain().stream()
                    .map(X509Certificate::getIssuerX500Principal)
                    .anyMatch(Arrays.asList(issuers)::contains));
    return accepted ? ALIAS : null;
  }

  @Override
  public @Nullable String chooseEngineClientAlias(
      String[] keyTypes, Principal[] issuers, SSLEngine engine) {
    return choose(issuers, keyTypes);
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String keyType, Principal[] issuers, SSLEngine engine) {
    return choose(issuers, keyType);
  }

  @Override
  public @Nullable String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
    return choose(issuers, keyTypes);
  }

  @Override
  public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
    return choose(issuers, keyType);
  }

  @Override
  public String[] getClientAliases(String keyType, Principal[] issuers) {
    return getServerAliases(keyType, issuers);
  }

  @Override
  public String[] getServerAliases(String keyType, Principal[] issuers) {
    return choose(issuers, keyType) == null ? new String[0] : new String[] {ALIAS};
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return identity.chain().toArray(X509Certificate[]::new);
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    return identity.key();
  }
}
