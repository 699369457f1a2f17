package io.actormesh.runtime.ingress;

import io.actormesh.runtime.contract.ContractException.Finding;
import io.actormesh.runtime.contract.ContractFindings;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Thrown when route declarations are invalid. Contains a finding with a suggested fix for each
 * problem.
 */
public final class RouteException extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;

  private final transient List<Finding> findings;

  private RouteException(String subject, List<Finding> findings) {
    super(
        findings.stream()
            .map(finding -> "\n  " + finding)
            .collect(
                Collectors.joining(
                    "", subject + " cannot be exposed over HTTP because of invalid routes: ", "")));
    this.findings = List.copyOf(findings);
  }

  static void throwIfAny(String subject, ContractFindings findings) {
    if (findings.count() > 0) {
      throw new RouteException(subject, findings.list());
    }
  }

  /**
   * Returns all problems, in the order in which the routes were declared. The list is never empty.
   */
  public List<Finding> findings() {
    return findings;
  }
}
