package io.actormesh.runtime.node.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.node.StartException;
import org.junit.jupiter.api.Test;

class StartFailuresTest {

  private final Throwable closedPool = new IllegalStateException("The connection is closed");

  @Test
  void rejectionReplacesTheFailureThatItHasCaused() {
    assertThat(StartFailures.causeOf("n1", closedPool, "The mesh 'shop' already runs cart."))
        .isInstanceOf(StartException.class)
        .hasMessageContainingAll("Node n1 failed to start", "already runs cart")
        .hasMessageNotContaining("connection");
  }

  @Test
  void failureWithoutARejectionIsKept() {
    assertThat(StartFailures.causeOf("n1", closedPool, null)).isSameAs(closedPool);
  }
}
