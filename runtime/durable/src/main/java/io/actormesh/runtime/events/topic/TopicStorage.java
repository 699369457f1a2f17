package io.actormesh.runtime.events.topic;

import io.actormesh.runtime.state.StateDatabase;
import java.time.Instant;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The parts of a topic that depend on Pekko Persistence and SQL. The implementation is in the
 * {@code actormesh-state} module and is loaded through {@link java.util.ServiceLoader}.
 */
public interface TopicStorage {

  /** The stored messages of one topic. All methods block, and throw if the database fails. */
  interface Messages {

    /** Returns whether a retained message was stored at or before the given time. */
    boolean anyStoredBy(Instant time);

    /**
     * Scans one batch of messages, and deletes the expired ones that no subscription still needs.
     *
     * @param afterKey the result of the previous batch, or an empty string for the first batch
     * @param cutoff the time before which a message has expired
     * @param idleCutoff the time before which the last message of a key must have been stored to be
     *     deleted. A running entity needs that row in order to continue its sequence
     * @return the position from which to continue, or empty if the scan is complete
     */
    Optional<String> expire(String afterKey, Instant cutoff, Instant idleCutoff);
  }

  /** Returns the behavior of the entity that stores the messages of one key. */
  Behavior<TopicProtocol.Command> entity(TopicHost host, String key);

  /** Returns access to the messages of a topic, without accessing the database. */
  Messages messages(StateDatabase database, String topic);
}
