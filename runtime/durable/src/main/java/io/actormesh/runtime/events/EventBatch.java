package io.actormesh.runtime.events;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.replay.DeliveryAttempt;
import io.actormesh.runtime.replay.DeliveryExecutor;
import io.actormesh.runtime.replay.RetryRecorder;
import io.actormesh.runtime.state.ConsumerStore.Acknowledgement;
import io.actormesh.runtime.state.RegisteredConsumer;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Consecutive events of one key, deserialized and adapted as in recovery.
 *
 * @param first the sequence number of the first stored event
 * @param last the sequence number of the last stored event
 * @param events the events, in order. An event adapter may produce any number of events, including
 *     none, from a stored event
 * @param deletion the sequence number of the last deletion marker, or 0 if there is none. Markers
 *     are not among the events
 * @param context the parent context for calls that the processor makes. It has the source service
 *     as the caller, low priority, the delivery's trace, and the timeout as its deadline
 * @param executor runs a continuation on the consumer's own pool, with the context as the current
 *     one
 * @param acknowledgement the acknowledgement of these events, for a processor that stores it in its
 *     own transaction through {@code ConsumerStore}
 * @param retry the recorder of the state that is stored if this attempt fails
 * @param abandoned returns whether the database may have lost these events since they were read
 * @hidden
 */
@ApiStatus.Internal
public record EventBatch(
    String consumer,
    String key,
    String persistenceId,
    long first,
    long last,
    List<Event<Object>> events,
    long deletion,
    CallContext context,
    DeliveryExecutor executor,
    RegisteredConsumer registration,
    Acknowledgement acknowledgement,
    RetryRecorder retry,
    BooleanSupplier abandoned) {

  public DeliveryAttempt attempt() {
    return retry.attempt();
  }

  /**
   * Returns a string that identifies the delivery of {@code events().get(index)} to this consumer,
   * from which the idempotency keys of calls are derived. It is the same for every redelivery on
   * any node. It contains the timestamp, because the sequence numbers of an erased key start at 1
   * again.
   */
  public String deliveryId(int index) {
    Event<Object> event = events.get(index);
    int part = 0;
    while (part < index
        && events.get(index - part - 1).sequenceNumber() == event.sequenceNumber()) {
      part++;
    }
    long millis = event.timestamp().toEpochMilli();
    return consumer + " " + event.sequenceNumber() + "." + part + " " + millis + " " + key;
  }
}
