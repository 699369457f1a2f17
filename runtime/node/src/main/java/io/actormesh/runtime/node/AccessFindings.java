package io.actormesh.runtime.node;

import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.policy.AccessPolicy;
import io.actormesh.runtime.policy.AccessPolicy.Otherwise;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import java.util.Collection;

/**
 * A startup check that warns if the access policy blocks all calls to a service from other
 * services.
 */
final class AccessFindings {

  private AccessFindings() {}

  /**
   * Adds a warning for each service that has no access rules in the {@code prod} profile, which
   * denies calls by default. Setting {@code access.default = deny} explicitly suppresses the
   * warning.
   */
  static void check(
      NodeSettings.Profile profile,
      Collection<String> services,
      ConfiguredPolicies policies,
      Findings findings) {
    for (String service : services) {
      AccessPolicy access = policies.of(service).current().access();
      boolean unconfigured = access.otherwise() == Otherwise.AUTO && access.rules().isEmpty();
      if (profile == NodeSettings.Profile.PROD && unconfigured && !access.dryRun()) {
        findings.add(
            Finding.warning(
                "actormesh.services." + service + ".access.rules",
                "",
                "no other service can call this service, because the prod profile denies calls that"
                    + " no rule allows",
                "List the allowed callers, such as [{ allow = [\"service:checkout\"] }], or set"
                    + " access.default"));
      }
    }
  }
}
