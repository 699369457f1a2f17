package io.actormesh.runtime.config;

import java.util.Map;
import java.util.Optional;

/** Reads {@code actormesh.admin}. */
final class AdminKeys {

  /** The minimum token length, in characters. Shorter tokens are too easy to guess. */
  private static final int MIN_TOKEN_LENGTH = 16;

  private static final String LOOPBACK = "127.0.0.1";

  private AdminKeys() {}

  static NodeSettings.Admin read(
      StrictConfig admin,
      String nodeBindHost,
      NodeSettings.Profile profile,
      boolean secured,
      CertificateKeys certificates) {
    boolean prod = profile == NodeSettings.Profile.PROD;
    String host =
        admin
            .optionalString("bind-host", TextRule.HOST)
            .orElse(defaultBindHost(prod, nodeBindHost));
    Optional<NodeSettings.IngressTls> adminCertificate = certificates.readFiles(admin);
    boolean remotelyReachable = !HostNames.isLoopback(host);
    return new NodeSettings.Admin(
        admin.integer("port", 0, 65_535),
        host,
        token(admin),
        Protection.file(admin, "token-file", "token"),
        admin.choice(
            "read", Map.of("open", false, "token", true, "auto", secured || remotelyReachable)),
        admin.flag("tap-bodies"),
        admin.choice(
            "tls",
            Map.of(
                "auto", remotelyReachable || adminCertificate.isPresent(),
                "on", true,
                "off", false,
                "true", true,
                "false", false)),
        adminCertificate.or(certificates::ingress));
  }

  /**
   * Returns the default bind host of the admin port. In the {@code dev} profile it is a loopback
   * address, where the port needs neither a certificate nor a token.
   */
  private static String defaultBindHost(boolean prod, String nodeBindHost) {
    return prod || HostNames.isLoopback(nodeBindHost) ? nodeBindHost : LOOPBACK;
  }

  private static Optional<String> token(StrictConfig admin) {
    Optional<String> token =
        Protection.read(admin, "token", TextRule.LINE.asSecret(), "token-file");
    if (token.filter(text -> text.strip().length() < MIN_TOKEN_LENGTH).isPresent()) {
      admin.reject(
          "token",
          "the token is too short (expected: at least " + MIN_TOKEN_LENGTH + " characters)",
          "Generate a longer token, for example with: openssl rand -hex 24");
    }
    return token;
  }
}
