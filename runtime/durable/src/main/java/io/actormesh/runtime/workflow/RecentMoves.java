package io.actormesh.runtime.workflow;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Passes an instance from the decision of a move to the first attempt of its task, which saves a
 * call to the entity. An entry can be missing, and every later event of the instance removes or
 * replaces it. Thread-safe.
 */
public final class RecentMoves {

  /** Bounds the entries that no attempt takes, as while the consumer is paused. */
  private static final int MAX_ENTRIES = 1_024;

  private final WorkflowPlan plan;
  private final Map<String, WorkflowInstance> byId = new ConcurrentHashMap<>();

  public RecentMoves(WorkflowPlan plan) {
    this.plan = plan;
  }

  /** Records the instance after an event, which may still fail to commit. */
  public void onDecided(String id, WorkflowEvent event, WorkflowInstance next) {
    if (!(event instanceof WorkflowEvent.Moved) || next.position().task().isEmpty()) {
      byId.remove(id);
      return;
    }
    if (byId.size() >= MAX_ENTRIES) {
      byId.clear();
    }
    byId.put(id, next);
  }

  /**
   * Returns the instance at a turn that this process has stored, with a state that may be modified.
   */
  public Optional<WorkflowInstance> take(String id, long turn) {
    WorkflowInstance instance = byId.get(id);
    if (instance == null || instance.position().turn() != turn || !byId.remove(id, instance)) {
      return Optional.empty();
    }
    return Optional.of(
        new WorkflowInstance(
            instance.origin(),
            instance.position(),
            instance.state().map(state -> new StateValue(plan.copy(state.value()))),
            instance.signals(),
            instance.cancellation(),
            instance.history()));
  }
}
