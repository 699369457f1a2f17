package io.actormesh.throttle.stream;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.Done;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStageLogic;

/** A variant of {@link AsyncCallback} that delivers several events with one actor message. */
final class BatchingCallback<E> {

  private final Queue<E> events = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final Consumer<E> handler;
  private final Predicate<E> separate;
  private final AsyncCallback<Done> callback;

  /**
   * Creates a callback whose handler runs in the given stage.
   *
   * @param separate selects the events that get their own message, so that the stream processes the
   *     effects of all earlier events first
   */
  BatchingCallback(GraphStageLogic logic, Consumer<E> handler, Predicate<E> separate) {
    this.handler = handler;
    this.separate = separate;
    this.callback = logic.createAsyncCallback(done -> drain());
  }

  /** Passes an event to the handler. May be called on any thread. */
  void invoke(E event) {
    events.add(event);
    schedule();
  }

  private void schedule() {
    if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
      callback.invoke(Done.done());
    }
  }

  private void drain() {
    scheduled.set(false);
    if (!events.isEmpty() && separate.test(events.element())) {
      handler.accept(events.remove());
    } else {
      while (!events.isEmpty() && !separate.test(events.element())) {
        handler.accept(events.remove());
      }
    }
    if (!events.isEmpty()) {
      schedule();
    }
  }
}
