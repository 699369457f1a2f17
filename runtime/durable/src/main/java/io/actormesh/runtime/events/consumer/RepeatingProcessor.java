package io.actormesh.runtime.events.consumer;

import io.actormesh.runtime.events.EventBatch;
import io.actormesh.runtime.events.EventProcessor;
import io.actormesh.runtime.fault.FaultSource;
import io.actormesh.runtime.fault.FaultSource.Point;
import io.actormesh.runtime.replay.RetryRecorder;
import java.util.concurrent.CompletionStage;

/**
 * A processor on a node of the test kit. It processes selected batches twice, as after a crash
 * between the handler and the acknowledgement.
 *
 * @param service the source of the events
 */
record RepeatingProcessor(EventProcessor delegate, String service, FaultSource faults)
    implements EventProcessor {

  @Override
  public CompletionStage<?> process(EventBatch batch) {
    if (batch.attempt().failures() > 0 || !selectsRepeat(batch)) {
      return delegate.process(batch);
    }
    return delegate
        .processWithoutCommit(batch)
        .thenComposeAsync(first -> repeat(batch), batch.executor());
  }

  private CompletionStage<?> repeat(EventBatch batch) {
    RetryRecorder retry = new RetryRecorder(batch.attempt().repeated());
    return delegate
        .process(redelivered(batch, retry))
        .whenComplete((done, failure) -> batch.retry().adopt(retry.state(), retry.delay()));
  }

  /** Counts every event, so that the selected events do not depend on the size of the batches. */
  private boolean selectsRepeat(EventBatch batch) {
    boolean selected = false;
    for (int i = 0; i < batch.events().size(); i++) {
      selected |= faults.tryApplyNext(Point.EVENT, service, batch.consumer(), batch.key());
    }
    return selected;
  }

  private static EventBatch redelivered(EventBatch batch, RetryRecorder retry) {

    return new EventBatch(
        batch.consumer(),
        batch.key(),
        batch.persistenceId(),
        batch.first(),
        batch.last(),
        batch.events(),
        batch.deletion(),
        batch.context(),
        batch.executor(),
        batch.registration(),
        batch.acknowledgement(),
        retry,
        batch.abandoned());
  }

  @Override
  public void onSourceDeletesEvents() {
    delegate.onSourceDeletesEvents();
  }
}
