package io.actormesh.runtime.workflow;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BiFunction;
import org.apache.pekko.japi.function.Function2;
import org.jspecify.annotations.Nullable;

/**
 * A step of a workflow in this release, without the application's types.
 *
 * @param id the name under which the step was first released. Instances store this one, so that a
 *     release from before a rename can continue them
 * @param retired whether new instances omit the step
 */
public record PlannedStep(String id, String name, boolean retired, Work work) {

  /** The work of a step. */
  public sealed interface Work {}

  /**
   * An effect. Each function receives the state and the context of the step.
   *
   * @param settle the action that follows when the step gives up. It is null if the limit is null
   * @param retries the delays between the attempts of {@code action}, or null for the consumer's
   *     backoff
   */
  public record Call(
      Function2<Object, Object, @Nullable Object> action,
      @Nullable Function2<Object, Object, @Nullable Object> undo,
      @Nullable Duration limit,
      @Nullable Function2<Object, Object, @Nullable Object> settle,
      @Nullable List<Duration> retries)
      implements Work {}

  /** A wait for a signal, which {@code merge} adds to the state. */
  public record Wait(Class<?> type, Duration timeout, BiFunction<Object, Object, Object> merge)
      implements Work {}

  /** A wait until the time that {@code end} computes from the state and the start of the step. */
  public record Delay(BiFunction<Object, Instant, Instant> end) implements Work {}
}
