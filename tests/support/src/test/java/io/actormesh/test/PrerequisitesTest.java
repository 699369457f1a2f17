package io.actormesh.test;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.opentest4j.TestAbortedException;

class PrerequisitesTest {

  @ParameterizedTest
  @ValueSource(strings = {"", "false", "0"})
  void missingProgramSkipsTestOutsideCi(String ci) {
    assertThatThrownBy(() -> Prerequisites.onMissing("Consul", ci))
        .isInstanceOf(TestAbortedException.class)
        .hasMessageContaining("Consul");
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "1"})
  void missingProgramFailsTestInCi(String ci) {
    assertThatThrownBy(() -> Prerequisites.onMissing("Consul", ci))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("Consul", "unset the variable CI");
  }
}
