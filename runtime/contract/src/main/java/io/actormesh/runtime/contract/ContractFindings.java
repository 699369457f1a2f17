package io.actormesh.runtime.contract;

import io.actormesh.runtime.contract.ContractException.Finding;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * A collector for the problems found in a protocol or in its routes.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class ContractFindings {

  private final Set<Finding> findings = new LinkedHashSet<>();
  private String location = "";
  private String alternative = "";
  private int count;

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

  /** Sets the location, such as a route, of the findings that are added without one. */
  public void setLocation(String where) {
    location = where;
  }

  public void add(String problem, String fix) {
    add(location, problem, fix);
  }

  void add(String where, String problem, String fix) {
    findings.add(new Finding(where, problem, fix + alternative));
    count++;
  }

  /** Returns the number of reported problems, including duplicates, so that it grows with each. */
  public int count() {
    return count;
  }

  /** Returns the distinct findings in the order in which they were added. */
  public List<Finding> list() {
    return List.copyOf(findings);
  }

  boolean isEmpty() {
    return findings.isEmpty();
  }

  void throwIfAny(String service) {
    if (!findings.isEmpty()) {
      throw new ContractException(service, list());
    }
  }
}
