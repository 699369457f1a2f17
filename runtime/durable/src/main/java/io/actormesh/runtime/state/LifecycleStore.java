package io.actormesh.runtime.state;

import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * The database operations that follow an entity's decision to expire or to delete itself. Each is
 * scheduled by a reminder that commits with the decision. All methods block.
 */
public interface LifecycleStore {

  /** The type of the reminder that deletes an entity, unless it has stored a later event. */
  String EXPIRY = "1/$expiry";

  /** The type of the reminder that erases the events and snapshots before a deletion marker. */
  String ERASURE = "1/$erasure";

  /** Returns whether a reminder of this type is handled by this store instead of an entity. */
  static boolean handles(String type) {
    return type.equals(EXPIRY) || type.equals(ERASURE);
  }

  /** Returns whether a later event has canceled an expiry. */
  boolean isCanceled(StoredReminder expiry);

  /**
   * Stores the event of an expiry and a deletion marker, unless the expiry has been canceled or
   * performed. The entity's actor must be stopped until the stage completes.
   */
  CompletionStage<Done> expire(String service, String key, String reminderName);

  /** Performs one step of an erasure, and returns the time until the next, or empty at the end. */
  Optional<Duration> erase(StoredReminder erasure);
}
