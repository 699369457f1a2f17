package io.actormesh.runtime.state;

import io.actormesh.runtime.state.ConsumerRegistration.DerivedTable;
import java.time.Instant;
import java.util.Optional;

/**
 * A snapshot of a consumer's entry in the database.
 *
 * @param id the identity of the registration, which changes if the name is retired and reused
 * @param incompleteKeys the number of keys whose first events had already been deleted when the
 *     consumer was registered from the beginning
 */
public record RegisteredConsumer(
    int id,
    String name,
    EventSource source,
    Phase phase,
    Instant registeredAt,
    long incompleteKeys,
    Optional<DerivedTable> derivedTable) {

  /** The progress of a registration. New events are captured in every phase. */
  public enum Phase {
    /** Transactions that began to write before the registration have not ended yet. */
    AWAITING_WRITERS,
    /** The pending events are being assigned to a new number of partitions. */
    REPARTITIONING,
    /** The existing events are being marked as pending. */
    BACKFILLING,
    /** Events can be delivered. */
    ACTIVE
  }

  public boolean active() {
    return phase == Phase.ACTIVE;
  }
}
