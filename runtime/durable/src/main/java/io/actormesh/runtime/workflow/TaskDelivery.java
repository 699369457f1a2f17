package io.actormesh.runtime.workflow;

import io.actormesh.runtime.replay.DeliveryExecutor;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.replay.DerivedIds;
import io.actormesh.runtime.replay.EarlierAttempts;
import io.actormesh.runtime.replay.EffectLog;
import io.actormesh.runtime.workflow.WorkflowEvent.Movement;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;

/**
 * One delivery of the event with which an instance has moved to a task.
 *
 * @param id the ID of the instance
 */
record TaskDelivery(
    String id,
    String eventId,
    Movement move,
    Task task,
    DeliveryScope scope,
    DeliveryExecutor executor) {

  boolean isFormat1() {
    return move instanceof WorkflowEvent.Moved;
  }

  /**
   * Gives the calls of this delivery the keys of the task's action, and returns their log. Partners
   * store these keys, so their derivation must never change.
   */
  EffectLog beginAction(LoadedInstance instance, AttemptRules rules) {
    EarlierAttempts earlier = rules.earlier();
    move.failures()
        .map(FailedAttempts::facts)
        .ifPresent(
            it ->
                scope
                    .retry()
                    .inherit(
                        it.deliveries(), rules.effectCall(), it.call().orElse(null), it.reuses()));
    if (isFormat1()) {
      return scope.runWorkflowStep(earlier, eventId, scope.id(), task.step());
    }
    String seed = instance.seed().orElseThrow().toString();
    String key = DerivedIds.of(seed, task.step(), task.kind().name()).toString();
    return scope.runWorkflowStep(earlier, key, DerivedIds.of(key).toString(), task.step());
  }
}
