package io.actormesh.runtime.controller;

import com.typesafe.config.Config;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.policy.Prospect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Previews the effect of a policy change on one node. */
final class LocalPreview {

  private LocalPreview() {}

  /**
   * Returns the effect that the given settings would have, without applying them.
   *
   * @param sections all runtime settings after the change, by policy name
   * @param mesh the registry snapshot, used to detect rules that match no endpoint or caller
   */
  static PolicyPreview of(
      Map<String, Config> sections, ConfiguredPolicies policies, RegistrySnapshot mesh) {
    Findings findings = new Findings();
    Map<String, Prospect> changed = policies.preview(sections, findings);
    List<PolicyPreview.Difference> differences = new ArrayList<>();
    List<String> warnings =
        new ArrayList<>(findings.warnings().stream().map(Finding::toString).toList());
    PolicyWarnings policyWarnings = new PolicyWarnings(mesh, policies.groups());
    changed.forEach(
        (service, proposed) -> {
          Prospect current = policies.present(service);
          differences.addAll(PolicyPreview.between(current.effective(), proposed.effective()));
          List<String> existingWarnings = policyWarnings.of(current);
          policyWarnings.of(proposed).stream()
              .filter(warning -> !existingWarnings.contains(warning))
              .forEach(warnings::add);
        });
    List<String> errors = findings.errors().stream().map(Finding::toString).toList();
    if (errors.isEmpty() && changed.isEmpty()) {
      warnings.add(PolicyPreview.NO_EFFECT);
    }
    return new PolicyPreview(errors, warnings, differences, Map.of());
  }
}
