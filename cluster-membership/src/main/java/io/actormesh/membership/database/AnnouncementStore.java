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
   */
  record Entry(Announcement announcement, boolean expired) {}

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

  /** Closes the connection. A later exchange opens another one. */
  @Override
  void close();
}
