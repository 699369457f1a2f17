package io.actormesh.runtime.tls;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/** The origin of {@link Credentials} that can change while a node runs. Its methods may block. */
public sealed interface CredentialSource permits CredentialFiles, SecretSource {

  /** Returns a text that changes whenever the credentials do. */
  String digest();

  /** Returns the current credentials. */
  Credentials read(Instant now) throws TlsFileException;

  /** Returns the problem of a part that {@link #read} has skipped, as a clause. */
  default Optional<String> skippedPart() {
    return Optional.empty();
  }

  /** Returns the file of the certificate, if it has one. */
  default Optional<Path> certificate() {
    return Optional.empty();
  }

  /** Returns the file of the trusted CA certificates, if they have one. */
  default Optional<Path> authorities() {
    return Optional.empty();
  }
}
