package io.actormesh.runtime.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StallEvidenceTest {

  @ParameterizedTest
  @CsvSource({
    "BLOCKED, stall",
    "RUNNABLE COMPUTING COMPUTING COMPUTING, SOON SOON SOON stall",
    "RUNNABLE RUNNABLE COMPUTING, SOON TICK SOON",
    "RUNNABLE RUNNABLE RUNNABLE RUNNABLE RUNNABLE RUNNABLE, SOON TICK TICK TICK TICK stall"
  })
  void taskStallsIfItBlocksOrKeepsComputingButNotAfterABriefPreemption(
      String samples, String expected) {
    StallEvidence evidence = new StallEvidence();

    assertThat(
            Stream.of(samples.split(" "))
                .map(
                    sample ->
                        evidence
                            .add(ThreadActivity.State.valueOf(sample))
                            .map(Enum::name)
                            .orElse("stall")))
        .containsExactly(expected.split(" "));
  }
}
