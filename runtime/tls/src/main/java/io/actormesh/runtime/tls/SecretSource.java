package io.actormesh.runtime.tls;

import io.actormesh.runtime.secrets.CredentialFile;
import io.actormesh.runtime.secrets.CredentialFileException;
import io.actormesh.runtime.util.Sha256;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The secrets of a mesh, from which a node derives its credentials in memory. The first secret
 * signs the node's certificate, and the authorities of all secrets are trusted.
 *
 * @param fixed the secrets of the settings, or an empty list if there is a file
 * @param file a file with one secret per line
 * @param host the address that the node's certificate names
 */
public record SecretSource(List<MeshSecret> fixed, Optional<Path> file, String host)
    implements CredentialSource {

  /** The maximum number of secrets. A rotation needs two, and each one delays the start. */
  public static final int MAX_SECRETS = 8;

  public SecretSource {
    fixed = List.copyOf(fixed);
  }

  /** Returns the secrets of a file, and fails unless all its lines are valid. */
  public static List<MeshSecret> parse(CredentialFile file) throws CredentialFileException {
    List<MeshSecret> secrets = new ArrayList<>();
    for (CredentialFile.Line line : file.requireLines()) {
      secrets.add(parse(line).orElseThrow(() -> file.malformed(line, MeshSecret.FORMAT)));
    }
    if (secrets.size() > MAX_SECRETS) {
      throw file.invalid("has more than " + MAX_SECRETS + " secrets");
    }
    return secrets;
  }

  private static Optional<MeshSecret> parse(CredentialFile.Line line) {
    return MeshSecret.parse(String.join(" ", line.fields()));
  }

  /**
   * Returns the current secrets, or an empty list if the file is unreadable. A malformed line is
   * skipped, so that it does not keep a removed secret valid. This method blocks.
   */
  public List<MeshSecret> secrets() {
    try {
      return file.isEmpty()
          ? fixed
          : CredentialFile.read(file.get()).lines().stream()
              .flatMap(line -> parse(line).stream())
              .limit(MAX_SECRETS)
              .toList();
    } catch (CredentialFileException reportedByRead) {
      return List.of();
    }
  }

  @Override
  public String digest() {
    return Sha256.hex(
        secrets().stream().map(MeshSecret::text).collect(Collectors.joining(" ")) + skippedPart());
  }

  @Override
  public Optional<String> skippedPart() {
    try {
      if (file.isPresent()) {
        var unused = parse(CredentialFile.read(file.get()));
      }
      return Optional.empty();
    } catch (CredentialFileException e) {
      return Optional.of(e.problem());
    }
  }

  @Override
  public Credentials read(Instant now) throws TlsFileException {
    List<MeshSecret> secrets = secrets();
    if (secrets.isEmpty()) {
      throw new TlsFileException(
          TlsFileException.Part.KEY,
          file.orElseThrow(),
          "is unreadable or contains no valid secret",
          "Write one secret per line, as " + MeshSecret.COMMAND + " prints it");
    }
    try {
      SecretAuthority signer = new SecretAuthority(secrets.get(0));
      List<X509Certificate> trusted = new ArrayList<>(List.of(signer.certificate()));
      for (MeshSecret other : secrets.subList(1, secrets.size())) {
        trusted.add(new SecretAuthority(other).certificate());
      }
      return new Credentials(Optional.of(signer.issue(host)), trusted);
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("This Java runtime does not support P-256", impossible);
    }
  }
}
