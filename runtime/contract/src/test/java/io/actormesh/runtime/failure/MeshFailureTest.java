package io.actormesh.runtime.failure;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MeshFailureTest {

  @Test
  void messageEndsWithSinglePeriodBeforeFix() {
    for (String message : new String[] {"the node is leaving", "the node is leaving."}) {
      assertThat(MeshFailure.of(FailureDetail.of(FailureCode.DRAINING, "cart", "add", message)))
          .hasMessage(
              "MESH-DRAINING: cart/add: the node is leaving. " + FailureCode.DRAINING.fix());
    }
  }

  @Test
  void codesAreUnique() {
    assertThat(FailureCode.values()).extracting(FailureCode::code).doesNotHaveDuplicates();
  }
}
