package io.actormesh.state;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;

/** A feature that stores rows of its own together with events, and deletes them on erasure. */
interface WriteExtension {

  /** Returns all extensions. */
  static List<WriteExtension> all(ActorSystem system) {
    return List.of(IdempotencyWrites.get(system));
  }

  /**
   * Returns the rows to commit with one write. Runs in the journal's actor for every write, so it
   * must be fast and must not block.
   *
   * @param actor the writing actor
   */
  List<ExtraRow> extraRows(ActorRef actor);

  /**
   * Deletes the rows of an entity in the transaction that erases it, and returns their number. This
   * also runs on nodes that do not use the feature, so the table may be missing; see {@link
   * Tables#existsInTransaction}.
   */
  int erase(Connection transaction, String persistenceId) throws SQLException;
}
