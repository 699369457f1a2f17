package io.actormesh.runtime.state;

import java.util.Optional;

/**
 * The marker rows that identify the database of a mesh, one for each node process. Until {@link
 * #trust} is called, the node's connection pools get no connections. Afterward, they get only
 * connections to a database that contains this node's marker.
 *
 * <p>The methods that access the database block, and throw {@link StoreUnavailableException} if it
 * fails. Implementations are thread-safe.
 */
public interface StoreMarkers extends AutoCloseable {

  /** Returns the token in this node's marker, or empty if the marker or its table is missing. */
  Optional<String> read();

  /** Returns whether the database contains another node's marker. */
  boolean contains(String node);

  /** Returns the ID of the database, or empty if it has none yet. */
  Optional<String> identity();

  /** Returns the ID of the database, after storing {@code proposal} as its ID if it has none. */
  String identify(String proposal);

  /**
   * Writes this node's marker with its name as the token, and creates missing tables if the
   * settings allow it.
   *
   * @throws IllegalStateException if the tables are unusable; the message includes the fix
   */
  void create();

  /**
   * Writes another node's marker, and returns its previous token or an empty string. Fails unless
   * the database contains this node's marker.
   */
  String write(String node, String token);

  /**
   * Lets the connection pools use the database, until a connection lacks this node's marker.
   *
   * @param onMarkerLost runs once when that happens, and must not block
   */
  void trust(Runnable onMarkerLost);

  @Override
  void close();
}
