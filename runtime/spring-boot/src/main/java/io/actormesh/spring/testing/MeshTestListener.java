package io.actormesh.spring.testing;

import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/** Removes the stubs and faults of a test, because later tests may share its context. */
public final class MeshTestListener implements TestExecutionListener {

  @Override
  public void afterTestMethod(TestContext test) {
    if (test.hasApplicationContext()) {
      test.getApplicationContext()
          .getBeanProvider(IsolatedLauncher.class)
          .ifUnique(IsolatedLauncher::restore);
    }
  }
}
