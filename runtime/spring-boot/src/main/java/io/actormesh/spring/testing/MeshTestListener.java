package io.actormesh.spring.testing;

import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Gives a test's node its turn among the {@link CachedNodes}, and removes the stubs and faults of
 * the test, because later tests may share its context.
 */
public final class MeshTestListener implements TestExecutionListener {

  @Override
  public void beforeTestClass(TestContext test) {
    if (test.hasApplicationContext()) {
      CachedNodes.INSTANCE.activate(test.getApplicationContext());
    }
  }

  @Override
  public void beforeTestMethod(TestContext test) {
    if (test.hasApplicationContext()) {
      CachedNodes.INSTANCE.onTestStarted(test.getApplicationContext(), test);
    }
  }

  @Override
  public void afterTestMethod(TestContext test) {
    CachedNodes.INSTANCE.onTestEnded(test);
    if (test.hasApplicationContext()) {
      test.getApplicationContext()
          .getBeanProvider(IsolatedLauncher.class)
          .ifUnique(IsolatedLauncher::restore);
    }
  }
}
