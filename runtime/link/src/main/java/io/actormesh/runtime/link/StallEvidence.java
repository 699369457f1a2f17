package io.actormesh.runtime.link;

import io.actormesh.runtime.link.Sampler.Next;
import io.actormesh.runtime.link.ThreadActivity.State;
import java.util.Optional;

/** The samples of one long-running inline task. This class is not thread-safe. */
final class StallEvidence {

  /**
   * The samples that show a computation. A short task computes in one or two after a preemption.
   */
  private static final int COMPUTING_SAMPLES = 3;

  /** The number of samples, about 20 ms, after which a task stalls without an evident cause. */
  private static final int MAX_SAMPLES = 6;

  private int samples;
  private int computing;

  /** Records a sample, and returns the time of the next one, or empty if the task has stalled. */
  Optional<Next> add(State state) {
    samples++;
    computing += state == State.COMPUTING ? 1 : 0;
    if (state == State.BLOCKED || computing >= COMPUTING_SAMPLES || samples >= MAX_SAMPLES) {
      return Optional.empty();
    }
    // The first sample cannot show CPU time. Frequent samples would only delay a preempted thread.
    return Optional.of(samples == 1 || state == State.COMPUTING ? Next.SOON : Next.TICK);
  }
}
