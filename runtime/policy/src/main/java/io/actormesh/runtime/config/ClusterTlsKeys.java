package io.actormesh.runtime.config;

import io.actormesh.runtime.tls.MeshSecret;
import io.actormesh.runtime.tls.SecretSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the protection of the traffic between nodes: a secret, certificates, or a network that is
 * declared encrypted. A mesh that extends beyond loopback needs one of them.
 */
final class ClusterTlsKeys {

  private static final String SECRET = "secret";
  private static final String SECRET_FILE = "secret-file";
  private static final String ENCRYPTED_NETWORK = "encrypted-network";
  private static final String CERTIFICATES = "tls.enabled";

  private static final String CREATE = "Create a secret with: " + MeshSecret.COMMAND;

  private static final TextRule TEXT = TextRule.of("text", "(?s).+").asSecret();

  private ClusterTlsKeys() {}

  /**
   * Reads the keys of the {@code cluster} section.
   *
   * @param remote an address of the mesh that is not a loopback address, if there is one
   */
  static NodeSettings.Tls read(StrictConfig cluster, String host, Optional<String> remote) {
    StrictConfig tls = cluster.section("tls");
    NodeSettings.Tls settings =
        new NodeSettings.Tls(
            secrets(cluster, host),
            tls.flag("enabled"),
            Protection.file(tls, "key-file"),
            Protection.file(tls, "certificate-file"),
            Protection.file(tls, "authority-file"),
            CertificateKeys.reloadInterval(tls),
            CertificateKeys.warnBefore(tls),
            CertificateKeys.identities(tls));
    checkFiles(tls, settings);
    List<String> chosen =
        Stream.of(
                Optional.of(SECRET).filter(key -> Protection.hasValue(cluster, key)),
                Optional.of(SECRET_FILE).filter(key -> Protection.hasValue(cluster, key)),
                Optional.of(CERTIFICATES).filter(key -> settings.certificates()),
                Optional.of(ENCRYPTED_NETWORK).filter(cluster::flag))
            .flatMap(Optional::stream)
            .toList();
    if (chosen.size() > 1) {
      cluster.rejectEither(
          chosen.get(0),
          chosen.get(1),
          cluster.path(chosen.get(0))
              + " and "
              + cluster.path(chosen.get(1))
              + " are alternative ways to protect the traffic between nodes",
          "Remove one of them");
    } else if (chosen.isEmpty()
        && cluster.isValid("host", SECRET, SECRET_FILE, CERTIFICATES, ENCRYPTED_NETWORK)) {
      remote.ifPresent(address -> rejectUnprotected(cluster, address));
    }
    return settings;
  }

  private static void rejectUnprotected(StrictConfig cluster, String address) {
    cluster.reject(
        SECRET,
        "the mesh extends beyond loopback ("
            + address
            + "), but has no secret, so any process that reaches a node could join it",
        CREATE
            + ". Set it as MESH_SECRET on all nodes, or name its file in MESH_SECRET_FILE. If the"
            + " network already authenticates and encrypts the traffic between nodes, set"
            + " MESH_ENCRYPTED_NETWORK=on instead. See docs/how-to/secure-the-mesh.md");
  }

  private static Optional<SecretSource> secrets(StrictConfig cluster, String host) {
    Optional<String> text = Protection.read(cluster, SECRET, TEXT, SECRET_FILE);
    if (text.filter(value -> parse(value).isEmpty()).isPresent()) {
      cluster.reject(
          SECRET,
          "the secret could be guessed (expected: "
              + MeshSecret.FORMAT
              + ", or up to "
              + SecretSource.MAX_SECRETS
              + " such secrets separated by commas)",
          CREATE);
    }
    Optional<Path> file = Protection.file(cluster, SECRET_FILE, SECRET);
    file.ifPresent(
        path ->
            Protection.content(
                cluster,
                SECRET_FILE,
                path,
                SecretSource::parse,
                "Set it to a readable file with the secret of the other nodes. Only for a new mesh, create one with: "
                    + MeshSecret.COMMAND));
    return text.isEmpty() && file.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new SecretSource(text.map(ClusterTlsKeys::parse).orElse(List.of()), file, host));
  }

  /** Returns the secrets of a comma-separated list, or none if one of them is invalid. */
  private static List<MeshSecret> parse(String text) {
    String[] parts = text.split(",", -1);
    List<MeshSecret> secrets =
        Stream.of(parts).flatMap(part -> MeshSecret.parse(part.strip()).stream()).toList();
    return secrets.size() == parts.length && parts.length <= SecretSource.MAX_SECRETS
        ? secrets
        : List.of();
  }

  private static void checkFiles(StrictConfig tls, NodeSettings.Tls settings) {
    if (tls.isValid("enabled")) {
      checkFile(tls, "key-file", settings.certificates(), settings.key());
      checkFile(tls, "certificate-file", settings.certificates(), settings.certificate());
      checkFile(tls, "authority-file", settings.certificates(), settings.authorities());
    }
  }

  private static void checkFile(
      StrictConfig tls, String key, boolean enabled, Optional<Path> file) {
    if (enabled && file.isEmpty() && tls.isValid(key)) {
      tls.reject(
          key,
          "this file is required when cluster TLS is enabled",
          "Set it to the path of a PEM file");
    } else if (!enabled && file.isPresent()) {
      tls.reject(
          key,
          "this file is set, but cluster TLS is disabled",
          "Set actormesh.cluster.tls.enabled = on, or remove this setting");
    }
  }
}
