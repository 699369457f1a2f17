package io.actormesh.runtime.tls;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The PEM files of an HTTP client: the trusted CA certificates and an optional client certificate.
 *
 * @param files the client certificate, its key and the trusted CA certificates, all of which are
 *     optional
 * @param reloadInterval how often the files are checked for changes
 */
public record ClientFiles(CredentialFiles files, Duration reloadInterval) {

  private static final Duration RELOAD_INTERVAL = Duration.ofSeconds(10);

  /**
   * Returns the files of a client without a client certificate.
   *
   * @param authorities the PEM file with the CA certificates that verify server certificates, or
   *     empty for the JVM's default trust store
   */
  public static ClientFiles trusting(Optional<Path> authorities) {
    return new ClientFiles(
        new CredentialFiles(Optional.empty(), Optional.empty(), authorities, false),
        RELOAD_INTERVAL);
  }

  public boolean isEmpty() {
    return files.certificate().isEmpty() && files.authorities().isEmpty();
  }
}
