package io.actormesh.runtime.config;

import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Thrown when the configuration is invalid. The message lists every error together with its fix.
 */
public final class ConfigurationException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient List<Finding> findings;

  /**
   * Creates an exception for one or more errors.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public ConfigurationException(List<Finding> findings) {
    // The stack trace is omitted, because each finding already points to the setting to fix.
    super(describe(findings), null, false, false);
    this.findings = List.copyOf(findings);
  }

  /** Returns the errors that were found in the configuration. */
  public List<Finding> findings() {
    return findings;
  }

  private static String describe(List<Finding> findings) {
    int count = findings.size();
    StringBuilder text = new StringBuilder(80 + 120 * count);
    text.append("Invalid configuration (").append(count == 1 ? "1 problem" : count + " problems");
    text.append("):");
    int number = 1;
    for (Finding finding : findings) {
      text.append("\n  ").append(number++).append(". ").append(finding.path());
      if (!finding.origin().isEmpty()) {
        text.append("  (").append(finding.origin()).append(')');
      }
      text.append("\n     ").append(finding.problem()).append('.');
      if (!finding.fix().isEmpty()) {
        text.append("\n     Fix: ").append(finding.fix());
      }
    }
    return text.toString();
  }
}
