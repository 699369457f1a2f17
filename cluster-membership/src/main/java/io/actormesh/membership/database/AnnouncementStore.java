package io.actormesh.membership.database;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The storage of {@link Announcement}s. One thread at a time calls its methods, which block. */
public interface AnnouncementStore extends AutoCloseable {

  /**
   * The state of the database after an exchange.
   *
   * @param instance the identity of the database, or null if its server has none
   * @param written whether the announcement has been stored, which needs a writable table
   */
  record Reply(@Nullable DatabaseInstance instance, boolean written, List<Entry> entries) {}

  /**
   * A stored announcement.
   *
   * @param expired whether a running process would have renewed it by now
   * @param renewedAt the database's time of its last renewal, in epoch milliseconds
   */
  record Entry(Announcement announcement, boolean expired, long renewedAt) {}

  /** The interval at which a process renews its announcement. */
  long RENEWAL_INTERVAL_MILLIS = 1_000;

  /**
   * Writes an announcement, and then reads those of all processes.
   *
   * @param own the announcement, or null to write nothing
   * @param reads whether the reply needs entries
   * @throws RuntimeException if the database is unavailable
   */
  Reply exchange(@Nullable Announcement own, boolean reads);

  /** Returns the SQL with which an operator deletes the announcements of stopped processes. */
  String releaseStatement(boolean arbiter);

  /** Closes the connection. A later exchange opens another one. */
  @Override
  void close();
}
