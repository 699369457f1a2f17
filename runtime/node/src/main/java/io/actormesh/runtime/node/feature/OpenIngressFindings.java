package io.actormesh.runtime.node.feature;

import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.config.NodeSettings;

/** Rejects a reachable ingress for which nobody has decided who may call its routes. */
final class OpenIngressFindings {

  private static final String FIX =
      "To require tokens, set actormesh.ingress.auth.jwt { issuer = \"https://login.example.org\", audience = [my-api] },"
          + " or configure API keys or an authenticator (docs/how-to/secure-the-ingress.md)."
          + " If the routes are public, or something else authenticates their clients, set"
          + " actormesh.ingress.access.rules = [{ allow = [anyone], routes = [\"*\"] }]";

  private OpenIngressFindings() {}

  /** Checks an ingress that serves at least one route. */
  static void check(NodeSettings.Ingress ingress, Findings findings) {
    IngressSecurity.Auth auth = ingress.security().auth();
    if (auth.configured() || ingress.security().access().hasPublicRule()) {
      return;
    }
    if (auth.needsProtection(ingress.bindHost())) {
      findings.add(
          Finding.error(
              "actormesh.ingress.auth",
              "",
              "other machines can reach the ingress, but it has neither an authentication method nor an access rule that allows anyone",
              auth.unsetCredential()
                  .map(setting -> "Set the environment variable in " + setting)
                  .orElse(FIX)));
    }
  }
}
