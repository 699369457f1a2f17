package io.actormesh.runtime.state;

import com.typesafe.config.Config;
import io.actormesh.membership.arbiter.ArbiterStore;
import io.actormesh.membership.database.AnnouncementStore;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.controller.PolicyArchive;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The storage backend for persistent actors. The implementation is in the separate {@code
 * actormesh-state} module and is loaded through {@link java.util.ServiceLoader}, so that nodes
 * without persistent actors need no database libraries.
 */
public interface StateStore {

  /** Returns the errors and warnings about these settings, without connecting to the database. */
  List<Finding> validate(StateSettings settings);

  /**
   * Returns the reason why the database does not meet a security parameter or the schema of its
   * URL, or cannot commit durably. Returns empty if it is unreachable. This method blocks.
   */
  Optional<String> unmetRequirement(StateSettings settings);

  /** Returns the configuration that makes Pekko Persistence use this store. */
  Config persistenceConfig(StateSettings settings);

  /**
   * Prepares the database for use. Blocks. A database that is temporarily unreachable is not an
   * error, because actors connect to it once it is available again.
   *
   * @throws IllegalStateException if the database is unusable in its current state; the message
   *     includes the fix
   */
  void prepare(StateSettings settings);

  /**
   * Exercises the store in the same way as actors do, so that the first actors are not delayed by
   * class loading and initialization.
   *
   * @return a stage that completes when the warm-up has finished or failed
   */
  CompletionStage<Done> warmUp(ActorSystem<?> system, StateSettings settings);

  /** Returns direct access to the database of an actor system that uses this store. Blocks. */
  StateDatabase database(ActorSystem<?> system, StateSettings settings);

  /**
   * Returns access through a separate pool that does not depend on {@link StoreMarkers#trust}, and
   * must be used only for reading. The pool keeps no idle connections, and closes with the system.
   */
  StateDatabase unverifiedDatabase(ActorSystem<?> system, StateSettings settings);

  /**
   * Returns the markers of this node, without accessing the database. From this call on, the
   * store's connection pools depend on {@link StoreMarkers#trust}.
   *
   * @param node the name of this node's marker, which is unique to its process
   */
  StoreMarkers markers(StateSettings settings, String node);

  /**
   * Ends the connections and statements of the pools and the policy archives, and refuses all
   * further ones. The arbiter and the announcements stay usable, so that the node can leave its
   * mesh. Blocks, and does not throw.
   */
  void revoke();

  /** Returns the gate that the store's connections obey. It stays open except on PostgreSQL. */
  HistoryGate history();

  /**
   * Updates the {@link #history} through a new connection, and returns false if that fails. Blocks.
   */
  boolean checkHistory();

  /**
   * Returns the arbiter of a mesh, and creates its tables if the settings allow it. Blocks. An
   * unreachable database is not an error.
   *
   * @throws io.actormesh.runtime.config.StartRejectedException if the tables are missing or
   *     unusable
   */
  ArbiterStore arbiter(StateSettings settings, String mesh);

  /** Returns the storage of the announcements of meshes, without accessing the database. */
  AnnouncementStore announcements(StateSettings settings);

  /** Returns the copies of a mesh's policies, without accessing the database. */
  PolicyArchive policies(StateSettings settings, PolicyArchive.Owner owner);

  /** Returns the reminder store, which opens no connection until it is first used. */
  ReminderStore reminders(StateSettings settings);

  /**
   * Returns the store of idempotency keys, and creates its table if the settings allow it. Blocks.
   * An unreachable database is not an error.
   *
   * @throws IllegalStateException if the database is unsupported or the table is missing; the
   *     message includes the fix
   */
  IdempotencyStore idempotencyKeys(ActorSystem<?> system, StateSettings settings);

  /** Returns whether the database supports {@link #idempotencyKeys}. Does not access it. */
  boolean supportsIdempotencyKeys(StateSettings settings);
}
