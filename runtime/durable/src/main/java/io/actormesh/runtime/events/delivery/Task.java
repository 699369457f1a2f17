package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.state.ConsumerStore.Acknowledgement;
import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.EventPosition;
import io.actormesh.runtime.state.StoredEvent;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Work that the {@link DeliveryScheduler} requests. Each task's outcome is reported back to it. */
sealed interface Task {

  /**
   * A call of the processor.
   *
   * @param id a number that distinguishes this attempt from all others
   * @param attempt the number of the attempt for the first event, starting at 1
   * @param previous the failure of the previous attempt, or null
   * @param tenure the tenure in which the attempt starts; see {@link Tenures}
   */
  record Deliver(
      long id,
      String key,
      List<StoredEvent> events,
      int attempt,
      @Nullable DeliveryFailure previous,
      long tenure)
      implements Task {

    /** Returns the group of the previous failure, or an empty string. */
    String previousGroup() {
      return previous == null ? "" : previous.retry().group();
    }
  }

  /** A read of the pending events of a key. */
  record Read(String key, EventPosition after, int limit) implements Task {}

  /**
   * A task of which only one runs at a time. A result therefore never predates an acknowledgement
   * or failure that the scheduler knows to be stored.
   */
  sealed interface Serial extends Task {}

  /** A write of acknowledgements. */
  record Acknowledge(List<Acknowledgement> acknowledgements) implements Serial {}

  /** A query for the lowest pending event of each key. */
  record LookUp(List<String> keys) implements Serial {}

  /** A write of the failures of keys. */
  record Park(Map<String, DeliveryFailure> failures) implements Serial {}

  /** A query for the partitions that have pending events. */
  record Probe(BitSet partitions) implements Serial {}

  /** A query for one page of the pending keys of a partition. */
  record Scan(int partition, String afterKey, int limit) implements Serial {}
}
