package io.actormesh.state.journal;

import com.typesafe.config.Config;
import io.actormesh.state.row.JournalRow;
import io.actormesh.state.row.JournalRow.Value;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.ExtraRow;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.PooledStatements;
import io.actormesh.state.sql.SqlErrors;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.pekko.persistence.jdbc.journal.dao.DefaultJournalDao;
import org.jspecify.annotations.Nullable;
import scala.concurrent.Future;

/** The journal for H2, MariaDB and MySQL. It uses standard SQL. */
public final class PortableJournal extends BatchingJournal {

  private static final String HIGHEST =
      "SELECT {sequenceNumber} FROM {event_journal} WHERE {persistenceId} = ? AND {sequenceNumber}"
          + " >= ?";

  private static final String INSERT =
      """
      INSERT INTO {event_journal} ({persistenceId}, {sequenceNumber}, {writer}, {writeTimestamp},
          {adapterManifest}, {eventSerId}, {eventSerManifest}, {eventPayload},
          {metaSerId}, {metaSerManifest}, {metaPayload}, {deleted})
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, FALSE)
      """;

  private static final String INSERT_TAG =
      """
      INSERT INTO {event_tag} ({eventId}, {tag})
        VALUES ((SELECT {ordering} FROM {event_journal} WHERE {persistenceId} = ? AND {sequenceNumber} = ?), ?)
      """;

  /** In MariaDB and MySQL, a locking read waits until an open write of the actor has ended. */
  private static final String AWAIT_WRITE =
      "SELECT 1 FROM {event_journal} WHERE {persistenceId} = ? ORDER BY {sequenceNumber} DESC"
          + " LIMIT 1 LOCK IN SHARE MODE";

  private final boolean lockingReads;
  private final String awaitWriteSql;
  private final String highestSql;
  private final String insertSql;
  private final String insertTagSql;

  /** Creates the journal. Pekko calls this constructor with the plugin's configuration section. */
  public PortableJournal(Config section) {
    super(section);
    if (!section.getString("dao").equals(DefaultJournalDao.class.getName())) {
      throw new IllegalArgumentException(
          "A custom jdbc-journal.dao is not supported by the Actormesh journal. Remove the setting,"
              + " or configure the plugin yourself with pekko.persistence.journal.plugin ="
              + " jdbc-journal");
    }
    SqlTemplate template =
        new SqlTemplate(
            section.getConfig("tables"),
            List.of("event_journal", "event_tag"),
            slickDb().profile()::quoteIdentifier);
    lockingReads = slickDb().profile().getClass().getName().equals(Database.MYSQL.profile());
    awaitWriteSql = template.expand(AWAIT_WRITE);
    highestSql = template.expand(HIGHEST);
    insertSql = template.expand(INSERT);
    insertTagSql = template.expand(INSERT_TAG);
  }

  @Override
  int insert(Connection connection, List<Insert> events) throws SQLException {
    // The primary key detects a concurrent writer that commits between this check and the insert.
    requireExpectedHighest(connection, events);
    boolean singleStatement =
        events.size() == 1
            && events.get(0).row().tags().isEmpty()
            && events.get(0).extraRows().isEmpty();
    if (lockingReads && events.stream().anyMatch(event -> !event.extraRows().isEmpty())) {
      // With gap locks, concurrent replacements of reminders would deadlock.
      connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    }
    try {
      return singleStatement
          ? insertRows(connection, events)
          : Jdbc.inTransaction(connection, transaction -> insertRows(transaction, events));
    } catch (SQLException e) {
      // Replace the database's error, because its message would leak the event's content into logs.
      throw SqlErrors.violatesConstraint(e) ? SqlErrors.sequenceConflict() : e;
    }
  }

  private void requireExpectedHighest(Connection connection, List<Insert> events)
      throws SQLException {
    Set<String> checked = new HashSet<>();
    try (PreparedStatement select = connection.prepareStatement(highestSql)) {
      select.setMaxRows(2);
      for (Insert event : events) {
        if (checked.add(event.row().persistenceId())) {
          long expected = event.expectedHighest();
          var found =
              Jdbc.rows(select, row -> row.getLong(1), event.row().persistenceId(), expected);
          if (!found.equals(expected == 0 ? List.of() : List.of(expected))) {
            throw SqlErrors.sequenceConflict();
          }
        }
      }
    }
  }

  private int insertRows(Connection connection, List<Insert> events) throws SQLException {
    try (PreparedStatement insert = connection.prepareStatement(insertSql)) {
      for (Insert event : events) {
        JournalRow row = event.row();
        insert.setString(1, row.persistenceId());
        insert.setLong(2, row.sequenceNumber());
        insert.setString(3, row.writer());
        insert.setLong(4, row.timestamp());
        insert.setString(5, row.adapterManifest());
        bindValue(insert, 6, row.event());
        bindValue(insert, 9, row.metadata());
        insert.addBatch();
      }
      insert.executeBatch();
    }
    for (Insert event : events) {
      insertTags(connection, event.row());
      for (ExtraRow extra : event.extraRows()) {
        Jdbc.update(connection, extra.statement().portable(), extra.values().toArray());
      }
    }
    return events.size();
  }

  private void insertTags(Connection connection, JournalRow row) throws SQLException {
    for (String tag : row.tags()) {
      Jdbc.update(connection, insertTagSql, row.persistenceId(), row.sequenceNumber(), tag);
    }
  }

  private static void bindValue(PreparedStatement insert, int firstColumn, @Nullable Value value)
      throws SQLException {
    insert.setObject(firstColumn, value == null ? null : value.serializer());
    insert.setString(firstColumn + 1, value == null ? null : value.manifest());
    insert.setBytes(firstColumn + 2, value == null ? null : value.bytes());
  }

  @Override
  Future<Object> readHighestSequenceNr(String id, long from) {
    if (!lockingReads) {
      return pluginReadHighestSequenceNr(id, from);
    }
    return PooledStatements.asScala(
            statements.run(connection -> Jdbc.exists(connection, awaitWriteSql, id)))
        .flatMap(ended -> pluginReadHighestSequenceNr(id, from), ec());
  }
}
