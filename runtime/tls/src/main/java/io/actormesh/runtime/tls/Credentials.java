package io.actormesh.runtime.tls;

import io.actormesh.runtime.tls.TlsFileException.Part;
import io.actormesh.runtime.util.Sha256;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * The immutable certificates and key loaded from {@link CredentialFiles}.
 *
 * @param identity the key and certificate chain presented to peers, or empty if none is configured
 * @param authorities the CA certificates that verify peer certificates, or an empty list for the
 *     JVM's default trust store
 */
public record Credentials(Optional<TlsIdentity> identity, List<X509Certificate> authorities) {

  public Credentials {
    authorities = List.copyOf(authorities);
  }

  /**
   * Reads and validates the files.
   *
   * @throws TlsFileException if a file is invalid; the exception identifies the first such file and
   *     the cause
   */
  public static Credentials read(CredentialFiles files, Instant now) throws TlsFileException {
    Optional<TlsIdentity> identity = Optional.empty();
    if (files.certificate().isPresent()) {
      identity =
          Optional.of(TlsIdentity.read(files.certificate().get(), files.key().orElseThrow(), now));
    }
    List<X509Certificate> authorities = List.of();
    if (files.authorities().isPresent()) {
      authorities =
          PemCertificates.read(
              Part.AUTHORITIES,
              files.authorities().get(),
              "Set it to a PEM file with the CA certificates that signed the peers' certificates");
    }
    Credentials credentials = new Credentials(identity, authorities);
    if (files.mutual()) {
      OwnCertificate.check(files, credentials);
    }
    return credentials;
  }

  /**
   * Returns the expiry time of the local certificate chain, or empty if there is no certificate.
   */
  public Optional<Instant> expiry() {
    return identity.map(TlsIdentity::expiry);
  }

  /** Returns the expiry time of the longest-lived CA certificate, or empty if there is none. */
  public Optional<Instant> authorityExpiry() {
    return authorities.stream()
        .map(each -> each.getNotAfter().toInstant())
        .max(Comparator.naturalOrder());
  }

  /** Returns a digest of each trusted CA's public key, which a renewed CA certificate retains. */
  public Set<String> authorityIds() {
    return authorities.stream()
        .map(authority -> Sha256.hex(authority.getPublicKey().getEncoded()).substring(0, 16))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Creates a TLS context with these credentials. */
  public SSLContext context() {
    return context(authorities.isEmpty() ? null : trustManagers());
  }

  /**
   * Creates a TLS context with this identity and the given trust managers.
   *
   * @param trust the trust managers, or null for the JVM's default trust store
   */
  public SSLContext context(TrustManager @Nullable [] trust) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keyManagers(), trust, null);
      return context;
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException(
          "Failed to create a TLS context in this Java runtime", impossible);
    }
  }

  /** Returns trust managers that accept certificates signed by the configured CAs. */
  public TrustManager[] trustManagers() {
    try {
      KeyStore store = emptyStore();
      for (int i = 0; i < authorities.size(); i++) {
        store.setCertificateEntry("authority-" + i, authorities.get(i));
      }
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(store);
      return trust.getTrustManagers();
    } catch (GeneralSecurityException | IOException impossible) {
      throw new IllegalStateException(
          "Failed to create TLS trust managers in this Java runtime", impossible);
    }
  }

  private KeyManager @Nullable [] keyManagers() {
    return identity.map(own -> new KeyManager[] {new IdentityKeyManager(own)}).orElse(null);
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }
}
