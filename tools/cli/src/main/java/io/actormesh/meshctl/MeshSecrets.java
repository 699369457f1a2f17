package io.actormesh.meshctl;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The secrets of a mesh, from which meshctl derives an admin token and recognizes the admin port's
 * certificate. The derivations are those of a node's {@code MeshSecret}, and are part of the admin
 * API.
 */
final class MeshSecrets {

  private final List<String> secrets;

  private MeshSecrets(List<String> secrets) {
    this.secrets = secrets;
  }

  /** Returns the secrets in {@code MESH_SECRET} or {@code MESH_SECRET_FILE}, if one is set. */
  static Optional<MeshSecrets> of(Map<String, String> environment) {
    String file = variable(environment, "MESH_SECRET_FILE");
    String text = file.isBlank() ? variable(environment, "MESH_SECRET") : read(file);
    List<String> secrets =
        Stream.of(text.replaceAll("#.*", "").split("[\\s,\"'\uFEFF]+", -1))
            .filter(secret -> !secret.isEmpty())
            .toList();
    return secrets.isEmpty() ? Optional.empty() : Optional.of(new MeshSecrets(secrets));
  }

  /**
   * Returns a variable's value, or an empty string if it is unset or, as on a node, {@code none}.
   */
  private static String variable(Map<String, String> environment, String name) {
    String value = environment.getOrDefault(name, "");
    return value.equals("none") ? "" : value;
  }

  private static String read(String file) {
    try {
      return Files.readString(Path.of(file));
    } catch (IOException e) {
      // The exception quotes the value, which may be the secret itself.
      throw new CommandFailure(
          ExitStatus.USAGE, "MESH_SECRET_FILE does not name a readable file of UTF-8 text.");
    }
  }

  /** Returns the token of the first secret, which every node trusts during a rotation. */
  String adminToken() {
    return derive(secrets.get(0), "admin token", new byte[0], 32);
  }

  /** Returns whether the name of a CA certificate proves that one of the secrets yields its key. */
  boolean isAuthority(X509Certificate certificate) {
    byte[] key = certificate.getPublicKey().getEncoded();
    return secrets.stream()
        .map(secret -> "CN=Actormesh authority " + derive(secret, "authority name", key, 16))
        .anyMatch(certificate.getSubjectX500Principal().getName()::equals);
  }

  private static String derive(String secret, String purpose, byte[] input, int bytes) {
    try {
      Mac mac = Mac.getInstance("HmacSHA512");
      mac.init(new SecretKeySpec(secret.getBytes(US_ASCII), mac.getAlgorithm()));
      mac.update(("actormesh 1 " + purpose + "\n").getBytes(US_ASCII));
      return HexFormat.of().formatHex(mac.doFinal(input), 0, bytes);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
