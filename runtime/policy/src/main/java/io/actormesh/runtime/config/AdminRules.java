package io.actormesh.runtime.config;

import java.util.Optional;

/**
 * Validates the admin port settings. The port must be secured if other machines can reach it, and
 * other nodes must have a port at which to contact this node during discovery.
 */
final class AdminRules {

  private final NodeSettings settings;
  private final StrictConfig root;

  private AdminRules(NodeSettings settings, StrictConfig root) {
    this.settings = settings;
    this.root = root;
  }

  static void check(NodeSettings settings, StrictConfig root) {
    AdminRules rules = new AdminRules(settings, root);
    rules.checkReachableForDiscovery();
    rules.checkContactPortConfigured();
    rules.checkTlsCertificate();
    rules.checkTokenOnReachablePort();
    rules.checkTokenForReads();
  }

  /**
   * Checks that other nodes can contact this node during discovery. They use the admin port unless
   * a dedicated contact port is configured.
   */
  private void checkReachableForDiscovery() {
    boolean unreachable =
        HostNames.isLoopback(settings.admin().bindHost())
            && !HostNames.isLoopback(settings.node().host());
    if (settings.cluster().usesLookup() && !settings.hasContactPort() && unreachable) {
      root.reject(
          "discovery.contact-port",
          "discovery.method = "
              + settings.cluster().discovery().method()
              + " requires that other nodes can contact this node, but its admin port is bound to a"
              + " loopback address",
          "Set it to a dedicated port, such as 7627, and make the discovery method return that"
              + " port");
    }
  }

  private void checkContactPortConfigured() {
    boolean contactPortKnown =
        settings.cluster().contactPort() != 0
            || settings.cluster().discovery().method().equals("consul");
    if (settings.hasContactPort() && !contactPortKnown) {
      root.reject(
          "discovery.contact-port",
          "a contact port is required if the nodes or the admin port use TLS, because discovery"
              + " cannot use the admin port then",
          "Set it to a dedicated port, such as 7627, and make discovery.method = "
              + settings.cluster().discovery().method()
              + " return that port");
    }
  }

  private void checkTlsCertificate() {
    if (settings.admin().tls()
        && settings.admin().certificate().isEmpty()
        && settings.tls().secrets().isEmpty()
        && root.isValid(
            "admin.certificate-file", "admin.key-file", "cluster.secret", "cluster.secret-file")) {
      root.reject(
          "admin.tls",
          "HTTPS is enabled on the admin port, but no certificate is configured. HTTPS is"
              + " enabled by default if other machines can reach the port",
          secretAdvice("a certificate")
              + "Set actormesh.admin.certificate-file and actormesh.admin.key-file, or set the same keys"
              + " under actormesh.ingress.tls to use one certificate for both ports. Set"
              + " actormesh.admin.tls = off only if a proxy in front of the port terminates TLS");
    }
  }

  private String secretAdvice(String derived) {
    return "Unless cluster.tls or cluster.encrypted-network is on, MESH_SECRET provides "
        + derived
        + ". ";
  }

  private boolean lacksToken() {
    return settings.admin().token().isEmpty()
        && settings.admin().tokenFile().isEmpty()
        && settings.tls().secrets().isEmpty()
        && root.isValid("admin.token", "admin.token-file", "cluster.secret", "cluster.secret-file");
  }

  private void checkTokenForReads() {
    if (root.text("admin.read").equals(Optional.of("token")) && lacksToken()) {
      root.reject(
          "admin.read",
          "reads require a token, but no admin token is configured",
          "Set actormesh.admin.token-file or actormesh.admin.token (MESH_ADMIN_TOKEN)");
    }
  }

  private void checkTokenOnReachablePort() {
    NodeSettings.Admin admin = settings.admin();
    if (!HostNames.isLoopback(admin.bindHost()) && admin.readRequiresToken() && lacksToken()) {
      root.reject(
          "admin.token-file",
          "no admin token is configured, so any client that can reach the admin port ("
              + admin.bindHost()
              + ") could read the whole admin API, including live calls",
          secretAdvice("a token")
              + "Set it to a file with one line <name> <role> <token> per client (roles: read, operate,"
              + " write), or set actormesh.admin.token (MESH_ADMIN_TOKEN). Set actormesh.admin.read"
              + " = open only if all clients that can reach the port are trusted");
    }
  }
}
