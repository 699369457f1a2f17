package io.actormesh.runtime.controller;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Extracts the settings that this release understands from a policy written by a later release,
 * without weakening the policy's access rules or limits.
 *
 * <p>Every setting that restricts callers is in an {@code access} or {@code throttle} section, and
 * later releases must follow this rule. Invalid settings in these sections are reported by {@link
 * #unreadable}, and they prevent a starting node from becoming ready. A node that is already
 * serving denies all calls to the service while {@code access} is unreadable, and keeps its
 * previous limits while {@code throttle} is unreadable. Any other invalid setting is reported by
 * {@link #ignored}, and the remaining settings are applied.
 */
final class ReadablePart {

  private static final String ACCESS = "access";
  private static final String THROTTLE = "throttle";
  private static final Set<String> PROTECTED_SECTIONS = Set.of(ACCESS, THROTTLE);

  /**
   * The access section that denies all calls. It sets every key so that no value is inherited from
   * a configuration file. The explicit deny rule also covers mirrored calls and the calls of the
   * service to itself, which are exempt from {@code access.default}.
   */
  private static final Config DENY_ALL =
      ConfigFactory.parseString(
          "access { default = deny, dry-run = off, rules = [{ deny = [anyone] }] }");

  private final String policy;
  private final Function<Config, List<Finding>> validator;
  private final List<Finding> ignored = new ArrayList<>();
  private final List<Finding> unreadable = new ArrayList<>();
  private Config settings;

  private ReadablePart(String policy, Config settings, Function<Config, List<Finding>> validator) {
    this.policy = policy;
    this.settings = settings;
    this.validator = validator;
  }

  /**
   * Removes invalid settings until the remaining settings are valid.
   *
   * @param previous the currently effective settings of the policy
   * @param validator returns the errors in the given settings, without side effects
   */
  static ReadablePart of(
      String policy, Config requested, Config previous, Function<Config, List<Finding>> validator) {
    ReadablePart part = new ReadablePart(policy, requested, validator);
    List<Finding> errors = validator.apply(requested);
    while (!errors.isEmpty() && !part.settings.isEmpty()) {
      part.removeInvalid(errors);
      errors = validator.apply(part.settings);
    }
    if (!part.unreadable.isEmpty()) {
      part.failClosed(previous);
    }
    return part;
  }

  /** Returns the result for a policy whose text cannot be parsed. */
  static ReadablePart unparsable(String policy, IllegalArgumentException failure, Config previous) {
    ReadablePart part = new ReadablePart(policy, ConfigFactory.empty(), settings -> List.of());
    part.unreadable.add(
        Finding.error(
            "actormesh.services." + policy,
            "",
            String.valueOf(failure.getMessage()),
            "Set the policy again"));
    part.failClosed(previous);
    return part;
  }

  /** Returns the settings to apply. */
  Config settings() {
    return settings;
  }

  /** Returns the errors for the removed settings that do not restrict callers. */
  List<Finding> ignored() {
    return List.copyOf(ignored);
  }

  /** Returns the errors for the removed settings that may restrict callers. */
  List<Finding> unreadable() {
    return List.copyOf(unreadable);
  }

  private void removeInvalid(List<Finding> errors) {
    Config original = settings;
    for (Finding error : errors) {
      SettingPath path = SettingPath.of(policy, error.path());
      if (path.isIn(original)) {
        (isProtected(path) ? unreadable : ignored).add(error);
      }
    }
    settings =
        SettingPath.without(
            original, errors.stream().map(error -> SettingPath.of(policy, error.path())).toList());
    if (settings.equals(original)) {
      removeSections(errors);
    }
  }

  /**
   * Handles errors that no single setting of the policy causes, such as conflicts with the
   * configuration files. Removes all sections except {@code access} and {@code throttle}. If only
   * these sections are left, removes them instead.
   */
  private void removeSections(List<Finding> errors) {
    Config protectedOnly = settings;
    for (String name : settings.root().keySet()) {
      if (!PROTECTED_SECTIONS.contains(name)) {
        protectedOnly = protectedOnly.root().withoutKey(name).toConfig();
      }
    }
    boolean hasOtherSections = !protectedOnly.equals(settings);
    (hasOtherSections ? ignored : unreadable).addAll(errors);
    settings = hasOtherSections ? protectedOnly : ConfigFactory.empty();
  }

  private void failClosed(Config previous) {
    List<SettingPath> paths =
        unreadable.stream().map(each -> SettingPath.of(policy, each.path())).toList();
    Config readable = settings;
    if (!paths.stream().allMatch(path -> path.segments().contains(THROTTLE))) {
      readable = readable.root().withoutKey(ACCESS).toConfig().withFallback(DENY_ALL);
    }
    settings = readable;
    if (paths.stream().anyMatch(path -> path.segments().contains(THROTTLE))
        && previous.hasPath(THROTTLE)) {
      Config limited = readable.root().withValue(THROTTLE, previous.getValue(THROTTLE)).toConfig();
      settings = validator.apply(limited).isEmpty() ? limited : readable;
    }
  }

  private static boolean isProtected(SettingPath path) {
    return path.segments().stream().anyMatch(PROTECTED_SECTIONS::contains);
  }
}
