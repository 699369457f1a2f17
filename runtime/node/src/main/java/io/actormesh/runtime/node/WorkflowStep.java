package io.actormesh.runtime.node;

import java.util.concurrent.CompletionStage;

/**
 * An action of a {@link Workflow}: a step or a compensation. It runs at least once, may block, and
 * should have only one effect.
 *
 * <p>It rejects by throwing {@link org.apache.pekko.pattern.StatusReply.ErrorMessage}, or by
 * passing on the rejection of a call. After any other failure, it runs again, by its {@linkplain
 * WorkflowBuilder#retries schedule} or after a {@link io.actormesh.runtime.failure.RetryLater}. If
 * it may have taken effect before a rejection, its {@linkplain WorkflowBuilder#giveUpAfter settling
 * action} runs, or it waits for an operator.
 *
 * @param <S> the type of the state
 */
@FunctionalInterface
public interface WorkflowStep<S> {

  /**
   * Runs the action.
   *
   * @param state a copy of the instance's state
   * @return the stage of the action's result. A result of the state's type becomes the new state
   */
  CompletionStage<?> run(S state, StepContext run) throws Exception;
}
