package io.actormesh.runtime.host.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.host.dispatch.BlockedLoopDetector.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BlockedLoopDetectorTest {

  private static final long LIMIT = 50;
  private static final long SAMPLE_INTERVAL = 10;

  private final BlockedLoopDetector detector = new BlockedLoopDetector(LIMIT);
  private final Object run = new Object();

  /** Samples one long-running task repeatedly and returns all verdicts other than {@code FINE}. */
  private List<String> sampleRun(int samples, boolean waiting, long cpuPerSample) {
    List<String> verdicts = new ArrayList<>();
    for (int i = 0; i <= samples; i++) {
      Verdict verdict = detector.sample(run, waiting, i * cpuPerSample, SAMPLE_INTERVAL);
      if (verdict != Verdict.FINE) {
        verdicts.add(verdict + " at " + i * SAMPLE_INTERVAL);
      }
    }
    return verdicts;
  }

  @Test
  void blockedRunBecomesSlowThenStuck() {
    assertThat(sampleRun(100, true, 0)).containsExactly("SLOW at 50", "STUCK at 500");
  }

  @Test
  void cpuBoundRunBecomesSlowThenStuck() {
    assertThat(sampleRun(100, false, 10)).containsExactly("SLOW at 50", "STUCK at 500");
  }

  @Test
  void runWithoutCpuTimeIsNotReportedAsSlow() {
    assertThat(sampleRun(90, false, 0)).isEmpty();
    assertThat(sampleRun(90, false, 0)).isEqualTo(List.of("STUCK at 90"));
  }

  @Test
  void eachRunIsEvaluatedSeparately() {
    for (int i = 0; i < 100; i++) {
      assertThat(detector.sample(new Object(), true, i * 100L, SAMPLE_INTERVAL))
          .isEqualTo(Verdict.FINE);
      assertThat(detector.sample(null, false, 0, SAMPLE_INTERVAL)).isEqualTo(Verdict.FINE);
    }
  }

  @Test
  void detectsBlockedRunWhenCpuTimeIsUnavailable() {
    assertThat(detector.sample(run, true, -1, SAMPLE_INTERVAL)).isEqualTo(Verdict.FINE);
    for (int i = 1; i < 5; i++) {
      assertThat(detector.sample(run, true, -1, SAMPLE_INTERVAL)).isEqualTo(Verdict.FINE);
    }
    assertThat(detector.sample(run, true, -1, SAMPLE_INTERVAL)).isEqualTo(Verdict.SLOW);
  }
}
