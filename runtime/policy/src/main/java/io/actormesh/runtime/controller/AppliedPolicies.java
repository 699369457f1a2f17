package io.actormesh.runtime.controller;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the mesh's policies to this node's configuration. A policy that is partly unreadable does
 * not affect the other policies. Accessed only by the {@link PolicyKeeper} actor.
 */
final class AppliedPolicies {

  private static final Logger LOG = LoggerFactory.getLogger(AppliedPolicies.class);

  /** The name of the policy that applies to all services. */
  private static final String DEFAULT = "default";

  private final ConfiguredPolicies policies;
  private final Map<String, Config> sections = new HashMap<>();
  private final Map<String, List<String>> unreadable = new TreeMap<>();
  private final Map<String, List<String>> warnings = new TreeMap<>();

  AppliedPolicies(ConfiguredPolicies policies) {
    this.policies = policies;
  }

  /**
   * Applies the current revision of a policy, except for the settings that this release cannot
   * read.
   */
  void apply(StoredPolicy policy) {
    String name = policy.name();
    String label = "Policy " + name + ", revision " + policy.current().revision();
    Findings replaced = new Findings();
    ReadablePart part = read(policy, replaced);
    replaced
        .list()
        .forEach(finding -> LOG.warn("A stored policy uses the default instead of {}", finding));
    sections.put(name, part.settings());
    policies.adopt(sections);
    unreadable.remove(name);
    if (!part.unreadable().isEmpty()) {
      List<String> problems = part.unreadable().stream().map(Finding::toString).toList();
      unreadable.put(name, problems);
      LOG.error("{} could not be applied: {}", label, problems);
    }
    List<String> messages = warningsFor(label, name, part);
    messages.forEach(message -> LOG.warn("{}", message));
    warnings.put(name, messages);
    if (part.unreadable().isEmpty() && part.ignored().isEmpty()) {
      LOG.info("{} applied (changed by {})", label, policy.current().author());
    }
  }

  private static List<String> warningsFor(String label, String name, ReadablePart part) {
    List<String> messages = new ArrayList<>();
    if (!part.unreadable().isEmpty()) {
      messages.add(
          label
              + ": this node cannot read "
              + describeSettings(name, part.unreadable())
              + ", which may restrict callers. While the access section is unreadable, this node"
              + " denies all calls to the service. While the throttle section is unreadable, the"
              + " previous limits remain in effect.");
    }
    if (!part.ignored().isEmpty()) {
      messages.add(
          label
              + ": this node ignores "
              + describeSettings(name, part.ignored())
              + ". All other settings are applied.");
    }
    return messages;
  }

  private static String describeSettings(String policy, List<Finding> findings) {
    return findings.stream()
        .map(each -> SettingPath.of(policy, each.path()) + " (" + each.problem() + ")")
        .collect(Collectors.joining(", "));
  }

  private ReadablePart read(StoredPolicy policy, Findings replaced) {
    String name = policy.name();
    Config before = sections.getOrDefault(name, ConfigFactory.empty());
    try {
      return ReadablePart.of(
          name,
          PolicyText.of(name, policy.current(), replaced),
          before,
          settings -> policies.judge(sectionsWith(name, settings)));
    } catch (IllegalArgumentException failure) {
      return ReadablePart.unparsable(name, failure, before);
    }
  }

  /** Returns the effect that the given settings would have on this node, without applying them. */
  PolicyPreview preview(String name, Config settings, RegistrySnapshot mesh) {
    return LocalPreview.of(sectionsWith(name, settings), policies, mesh);
  }

  private Map<String, Config> sectionsWith(String name, Config settings) {
    Map<String, Config> next = new HashMap<>(sections);
    next.put(name, settings);
    return next;
  }

  /**
   * Returns the error messages for the access and throttle settings that this node cannot read, by
   * policy name.
   */
  Map<String, List<String>> unreadable() {
    return Map.copyOf(unreadable);
  }

  /** Returns the warnings about policy settings that this node does not apply. */
  List<String> warnings() {
    return warnings.values().stream().flatMap(List::stream).toList();
  }

  /** Returns whether a policy applies to a service that this node hosts or exposes. */
  boolean appliesLocally(String policy) {
    return policy.equals(DEFAULT) || policies.serves(policy);
  }
}
