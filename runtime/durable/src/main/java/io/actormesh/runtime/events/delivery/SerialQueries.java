package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.LaneStore.KeyPage;
import io.actormesh.runtime.state.RegisteredConsumer;
import java.util.function.Consumer;

/** The mapping of serial tasks to the methods of a {@link ConsumerStore}. */
final class SerialQueries {

  private SerialQueries() {}

  /** Runs a task, which blocks, and returns an action that reports its result to a receiver. */
  static Consumer<SerialTasks> run(
      Task.Serial task,
      ConsumerStore store,
      RegisteredConsumer consumer,
      ConsumerSettings settings) {
    if (task instanceof Task.Acknowledge acknowledge) {
      store.acknowledge(consumer, acknowledge.acknowledgements());
      return receiver -> receiver.onAcknowledged(acknowledge);
    }
    if (task instanceof Task.LookUp lookUp) {
      var found = store.firstPending(consumer, lookUp.keys());
      return receiver -> receiver.onLookedUp(lookUp, found);
    }
    if (task instanceof Task.Park park) {
      park.failures().forEach((key, failure) -> store.recordFailure(consumer, key, failure));
      return receiver -> receiver.onParked(park);
    }
    if (task instanceof Task.Assign assign) {
      store.lanes().assign(consumer, assign.assignments());
      return receiver -> receiver.onAssigned(assign);
    }
    if (task instanceof Task.Probe probe) {
      var pending = store.pendingPartitions(consumer, probe.partitions());
      return receiver -> receiver.onProbed(probe, pending);
    }
    Task.Scan scan = (Task.Scan) task;
    KeyPage page =
        settings.lanes().limits().isPresent()
            ? store
                .lanes()
                .scan(
                    consumer,
                    scan.partition(),
                    scan.afterKey(),
                    scan.limit(),
                    settings.supersedable())
            : scan.pageOf(
                store.pendingKeys(consumer, scan.partition(), scan.afterKey(), scan.limit()));
    return receiver -> receiver.onScanned(scan, page);
  }
}
