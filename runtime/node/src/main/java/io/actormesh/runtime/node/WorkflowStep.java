package io.actormesh.runtime.node;

import org.jspecify.annotations.Nullable;

/**
 * An action of a {@link Workflow}: a step or a compensation. It runs at least once, may block, and
 * should have only one effect.
 *
 * <p>It rejects by throwing {@link org.apache.pekko.pattern.StatusReply.ErrorMessage}, or by
 * passing on the rejection of a call. After any other failure, it runs again.
 *
 * @param <S> the type of the state
 */
@FunctionalInterface
public interface WorkflowStep<S> {

  /**
   * Runs the action.
   *
   * @param state a copy of the instance's state
   * @return a value, a stage of a value, or null. A value of the state's type becomes the new state
   */
  @Nullable Object run(S state, StepContext run) throws Exception;
}
