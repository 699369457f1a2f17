package io.actormesh.demo;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PoliciesTest {

  @Test
  void changeIsCompleteWhenAllNodesHaveAppliedIt() {
    assertThat(Policies.check("{\"revision\":1,\"applied\":\"3/3\"}")).isEmpty();
    assertThat(Policies.check("{\"revision\":1,\"applied\":\"2/3\"}")).isPresent();
  }

  @Test
  void rejectedChangeIsReportedWithReason() {
    assertThat(Policies.check("{\"code\":\"MESH-POLICY-INVALID\"}"))
        .hasValueSatisfying(problem -> assertThat(problem).contains("MESH-POLICY-INVALID"));
    assertThat(Policies.check("")).isPresent();
  }
}
