package io.actormesh.test.runner;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Translates {@link Cases} into JUnit's selectors, and detects the cases that do not exist. */
final class CaseSelection implements TestExecutionListener {

  private final List<DiscoverySelector> selectors = new ArrayList<>();

  /** The selected methods and invocations that JUnit has not found yet. */
  private final Set<String> missing = ConcurrentHashMap.newKeySet();

  /**
   * Creates the selection of a class.
   *
   * @param discovery finds all tests of the class, and is only called if some are to be omitted
   */
  CaseSelection(String className, Cases cases, Supplier<TestPlan> discovery) {
    if (cases.equals(Cases.ALL)) {
      selectors.add(selectClass(className));
      return;
    }
    Map<String, List<String>> invocations = cases.invocations();
    missing.addAll(invocations.keySet());
    TestPlan plan = discovery.get();
    for (TestIdentifier engine : plan.getRoots()) {
      for (TestIdentifier test : plan.getDescendants(engine)) {
        if (test.getSource().orElse(null) instanceof MethodSource method) {
          missing.remove(method.getMethodName());
          select(test, invocations.get(method.getMethodName()));
        }
      }
    }
  }

  private void select(TestIdentifier method, @Nullable List<String> invocations) {
    boolean quick = !method.getTags().contains(TestTag.create(TestClass.EXTENDED));
    if (quick || (invocations != null && invocations.isEmpty())) {
      selectors.add(selectUniqueId(method.getUniqueIdObject()));
    } else if (invocations != null) {
      for (String number : invocations) {
        UniqueId id = method.getUniqueIdObject().append("test-template-invocation", "#" + number);
        selectors.add(selectUniqueId(id));
        missing.add(id.toString());
      }
    }
  }

  List<DiscoverySelector> selectors() {
    return selectors;
  }

  @Override
  public void dynamicTestRegistered(TestIdentifier test) {
    missing.remove(test.getUniqueId());
  }

  /** Forgets the invocations below a container that was aborted or failed before they could run. */
  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (result.getStatus() != TestExecutionResult.Status.SUCCESSFUL) {
      missing.removeIf(id -> id.startsWith(test.getUniqueId()));
    }
  }

  /** Fails after the run if a case does not exist, so that a rename cannot shrink the gate. */
  void verify() {
    if (!missing.isEmpty()) {
      throw new IllegalStateException(
          "%s selects tests that do not exist: %s. Correct the entry of this class."
              .formatted(Gate.FILE, new TreeSet<>(missing)));
    }
  }
}
