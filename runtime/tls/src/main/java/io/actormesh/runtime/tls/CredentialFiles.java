package io.actormesh.runtime.tls;

import io.actormesh.runtime.util.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The PEM files of one server port or client.
 *
 * @param certificate the certificate presented to peers, followed by any intermediate certificates
 * @param key the unencrypted private key; present if and only if the certificate is present
 * @param authorities the CA certificates that verify peer certificates, or empty for the JVM's
 *     default trust store
 * @param mutual whether peers trust the same CAs, in which case the local certificate must be
 *     signed by one of these CAs
 */
public record CredentialFiles(
    Optional<Path> certificate, Optional<Path> key, Optional<Path> authorities, boolean mutual)
    implements CredentialSource {

  public CredentialFiles {
    if (certificate.isPresent() != key.isPresent()) {
      throw new IllegalArgumentException("a certificate file and a key file must be set together");
    }
  }

  /** Returns the files of a server that does not request client certificates. */
  public static CredentialFiles ofServer(Path certificate, Path key) {
    return new CredentialFiles(Optional.of(certificate), Optional.of(key), Optional.empty(), false);
  }

  /** Returns the files of a client that does not present a certificate. */
  public static CredentialFiles ofClient(Path authorities) {
    return new CredentialFiles(Optional.empty(), Optional.empty(), Optional.of(authorities), false);
  }

  /** Returns the files of a node that uses mutual TLS with peers that trust the same CAs. */
  public static CredentialFiles ofNode(Path certificate, Path key, Path authorities) {
    return new CredentialFiles(
        Optional.of(certificate), Optional.of(key), Optional.of(authorities), true);
  }

  @Override
  public Credentials read(Instant now) throws TlsFileException {
    return Credentials.read(this, now);
  }

  @Override
  public String digest() {
    return Stream.of(certificate, key, authorities)
        .flatMap(Optional::stream)
        .map(CredentialFiles::digest)
        .collect(Collectors.joining(" "));
  }

  private static String digest(Path file) {
    try {
      return Sha256.hex(Files.readAllBytes(file));
    } catch (IOException unreadable) {
      return "unreadable";
    }
  }
}
