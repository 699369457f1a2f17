package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.EventPosition;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoreUnavailableException;
import io.actormesh.runtime.state.StoredEvent;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs the tasks of a {@link DeliveryScheduler} that use the database. Thread-safe.
 *
 * @param deliveryFailures the log of the failures that concern one key
 * @param databaseFailures receives all other failures
 */
record DatabaseTasks(
    ConsumerStore store,
    RegisteredConsumer consumer,
    ConsumerSettings settings,
    DeliveryEnvironment environment,
    FailureLog deliveryFailures,
    Consumer<Throwable> databaseFailures) {

  /** Runs a task, which blocks, and returns the change that reports its outcome. */
  Consumer<DeliveryScheduler> run(Task task) {
    if (task instanceof Task.Read read) {
      return read(read);
    }
    if (task instanceof Task.ReadClaimed read) {
      return read(read);
    }
    return task instanceof Task.Serial serial ? query(serial) : query((Task.ForLanes) task);
  }

  private Consumer<DeliveryScheduler> read(Task.Read task) {
    try {
      List<StoredEvent> page =
          task.retry()
              ? store.eventForRetry(consumer, task.key())
              : store.events(consumer, task.key(), task.after(), task.limit());
      return locked -> locked.onRead(task, page);
    } catch (StoreUnavailableException e) {
      databaseFailures.accept(e);
      return locked -> locked.onReadFailed(task, null);
    } catch (Throwable e) {
      deliveryFailures.log("read the events of key " + task.key(), e);
      String error = FailureLog.describe(e);
      return locked -> locked.onReadFailed(task, error);
    }
  }

  private Consumer<DeliveryScheduler> read(Task.ReadClaimed task) {
    try {
      List<StoredEvent> page =
          task.retry()
              ? store.eventForRetry(consumer, task.key())
              : store.events(consumer, task.key(), EventPosition.START, 1);
      return locked ->
          locked.lanes().attempts.onRead(task.attempt(), page, environment.timers().nowMillis());
    } catch (Throwable e) {
      deliveryFailures.log("read the events of key " + task.key(), e);
      String error = e instanceof StoreUnavailableException ? null : FailureLog.describe(e);
      return locked -> locked.lanes().attempts.onReadFailed(task.attempt(), error);
    }
  }

  private Consumer<DeliveryScheduler> query(Task.ForLanes task) {
    try {
      var report =
          new LaneQueries(store.lanes(), consumer, settings, environment.clock()).run(task);
      return locked -> report.accept(locked.lanes());
    } catch (Throwable e) {
      databaseFailures.accept(e);
      return locked -> locked.lanes().onFailed(task);
    }
  }

  private Consumer<DeliveryScheduler> query(Task.Serial task) {
    try {
      Consumer<SerialTasks> report = SerialQueries.run(task, store, consumer, settings);
      return locked -> report.accept(locked.serial());
    } catch (Throwable e) {
      // Without an outcome, no further serial task would start.
      databaseFailures.accept(e);
      return locked -> locked.serial().onFailed(task);
    }
  }
}
