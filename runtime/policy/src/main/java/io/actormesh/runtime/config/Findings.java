package io.actormesh.runtime.config;

import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Collects the findings of all configuration readers, so that they are reported together. Not
 * thread-safe.
 *
 * <pre>{@code
 * Findings findings = new Findings();
 * NodeSettings settings = NodeSettings.load(config, System.getenv(), findings);
 * ConfiguredPolicies policies = ConfiguredPolicies.load(config, findings);
 * findings.throwIfAny();   // If this throws, the loaded values must not be used.
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
public final class Findings {

  private final List<Finding> list = new ArrayList<>();

  /** Adds a finding. Duplicates are ignored. */
  public void add(Finding finding) {
    if (!list.contains(finding)) {
      list.add(finding);
    }
  }

  /** Adds all the given findings. Duplicates are ignored. */
  public void addAll(Iterable<Finding> findings) {
    findings.forEach(this::add);
  }

  /** Returns all findings in the order in which they were added. */
  public List<Finding> list() {
    return List.copyOf(list);
  }

  /** Returns the errors, which prevent the node from starting. */
  public List<Finding> errors() {
    return list.stream().filter(f -> f.severity() == Finding.Severity.ERROR).toList();
  }

  /** Returns the warnings, which do not prevent the node from starting. */
  public List<Finding> warnings() {
    return list.stream().filter(f -> f.severity() == Finding.Severity.WARNING).toList();
  }

  /**
   * Throws an exception if at least one finding is an error.
   *
   * @throws ConfigurationException with all errors found so far
   */
  public void throwIfAny() {
    List<Finding> errors = errors();
    if (!errors.isEmpty()) {
      throw new ConfigurationException(errors);
    }
  }
}
