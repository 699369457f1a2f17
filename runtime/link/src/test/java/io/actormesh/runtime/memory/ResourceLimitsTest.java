package io.actormesh.runtime.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceLimitsTest {

  @ParameterizedTest
  @CsvSource({"64, 384, 6", "64, 64, 4", "64, 8192, 64", "2, 64, 2"})
  void heapLimitsTheUsableCores(int cores, long heapMebibytes, int usable) {
    assertThat(ResourceLimits.usableCores(cores, heapMebibytes << 20)).isEqualTo(usable);
  }
}
