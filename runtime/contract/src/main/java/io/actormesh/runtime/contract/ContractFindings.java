package io.actormesh.runtime.contract;

import io.actormesh.runtime.contract.ContractException.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** A collector for the problems found while a protocol is being read. */
final class ContractFindings {
  private final List<Finding> findings = new ArrayList<>();

  private String alternative = "";

  /**
   * Runs a task and appends an alternative fix to each finding that the task reports. In nested
   * calls, only the innermost alternative is appended.
   */
  <T> T withAlternative(String fix, Supplier<T> task) {
    String outer = alternative;
    alternative = fix.isEmpty() ? "" : "; or, " + fix;
    try {
      return task.get();
    } finally {
      alternative = outer;
    }
  }

  void add(String where, String problem, String fix) {
    Finding finding = new Finding(where, problem, fix + alternative);
    if (!findings.contains(finding)) {
      findings.add(finding);
    }
  }

  boolean isEmpty() {
    return findings.isEmpty();
  }

  void throwIfAny(String service) {
    if (!findings.isEmpty()) {
      throw new ContractException(service, findings);
    }
  }
}
