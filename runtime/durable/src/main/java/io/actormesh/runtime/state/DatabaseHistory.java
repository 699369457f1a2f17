package io.actormesh.runtime.state;

import org.jspecify.annotations.Nullable;

/**
 * The identity of a sequence of commits. A database loses no commit while it keeps its server
 * process and its tables, and runs no crash recovery. The component names are part of the wire
 * format.
 *
 * @param database the ID that the database shares with its backups and standbys, or an empty string
 * @param system the ID that the server shares with its standbys, or an empty string
 * @param timeline the number that each promotion increases, or 0 if the server does not report it
 * @param process the identity of the server process
 * @param tables the identity of the tables, which a restore creates anew
 * @param server the name of the server, for messages
 * @param recovery the end of the server's last crash recovery, which the server process can
 *     outlive, or an empty string if the server does not provide it
 */
public record DatabaseHistory(
    String database,
    String system,
    long timeline,
    String process,
    String tables,
    String server,
    String recovery) {

  /** Returns whether both values describe the same commits. */
  public boolean isSameAs(@Nullable DatabaseHistory other) {
    return other != null
        && process.equals(other.process)
        && tables.equals(other.tables)
        && (recovery.isEmpty() || other.recovery.isEmpty() || recovery.equals(other.recovery));
  }

  /** Returns whether at most the server process differs from the other history. */
  public boolean isRestartOf(DatabaseHistory other) {
    return timeline == other.timeline && system.equals(other.system) && tables.equals(other.tables);
  }

  /** Returns whether a promotion has replaced the other history with this one. */
  public boolean succeeds(DatabaseHistory other) {
    // Unrelated servers that were cloned from one image have the same system ID.
    return other.timeline > 0
        && timeline > other.timeline
        && system.equals(other.system)
        && (database.isEmpty() || database.equals(other.database));
  }
}
