package io.actormesh.state.journal;

import com.typesafe.config.Config;
import io.actormesh.runtime.events.topic.TopicProtocol;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.time.Timers;
import io.actormesh.state.journal.JournalTable.Recovery;
import io.actormesh.state.journal.ReadAhead.Page;
import io.actormesh.state.row.JournalRow;
import io.actormesh.state.sql.BatchedLookup;
import io.actormesh.state.sql.PooledStatements;
import io.actormesh.state.sql.SqlErrors;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.persistence.jdbc.journal.dao.DefaultJournalDao;
import scala.concurrent.Future;

/**
 * The journal for PostgreSQL. It uses the JDBC plugin's tables, but writes or replays the events of
 * many actors in one round trip. The plugin needs three round trips per write and two streams per
 * recovery, which is too slow when a partition moves and all of its actors recover concurrently.
 */
public final class PostgresJournal extends BatchingJournal {

  // A recovery waits for an open write for 2 seconds, and then fails until its next attempt.
  private static final int MAX_CHECKS = 20;
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

  private final JournalTable table;
  private final BatchedLookup<Recovery, Page<JournalRow>> firstPages;
  private final BatchedLookup<List<Insert>, Boolean> newEntities;
  private final ReadAhead<JournalRow> readAhead = new ReadAhead<>();

  /** Creates the journal. Pekko calls this constructor with the plugin's configuration section. */
  public PostgresJournal(Config section) {
    super(section);
    if (!section.getString("dao").equals(DefaultJournalDao.class.getName())) {
      throw new IllegalArgumentException(
          "A custom jdbc-journal.dao is not supported by the Actormesh journal for PostgreSQL."
              + " Remove the setting, or configure the plugin yourself with"
              + " pekko.persistence.journal.plugin = jdbc-journal");
    }
    table =
        new JournalTable(
            JournalSql.of(section.getConfig("tables")),
            SequenceCheck.of(context().system())::explain);
    firstPages =
        new BatchedLookup<>(
            statements,
            (connection, recoveries) -> table.firstPages(connection, recoveries, pageSize));
    JournalSql.IfNew ifNew =
        JournalSql.IfNew.of(
            section.getConfig("tables"),
            context().system().settings().config().getConfig("jdbc-snapshot-store.tables"));
    newEntities =
        new BatchedLookup<>(
            statements,
            (connection, writes) -> JournalTable.insertIfNew(connection, ifNew, writes),
            section.getInt("batchSize"));
  }

  @Override
  CompletionStage<Boolean> insertIfNew(String id, List<Insert> events) {
    return newEntities
        .get(id, events)
        .exceptionallyCompose(
            // Another node can commit between the statement's snapshot and its insert.
            failure ->
                SqlErrors.violatesConstraint(StageFailures.unwrap(failure))
                    ? CompletableFuture.completedFuture(false)
                    : CompletableFuture.failedFuture(failure));
  }

  @Override
  int insert(Connection connection, List<Insert> events) throws SQLException {
    return table.insert(connection, events);
  }

  @Override
  Future<Object> readHighestSequenceNr(String id, long from) {
    // The entities of topics replay nothing, so their first page is left empty.
    long start = id.startsWith(TopicProtocol.ID_PREFIX) ? Long.MAX_VALUE : from + 1;
    return PooledStatements.asScala(
        afterOpenWrite(new Recovery(id, start), MAX_CHECKS)
            .thenApply(
                firstPage -> {
                  // Cache the first page of events, because Pekko's next request will be to replay
                  // these events.
                  readAhead.put(id, firstPage);
                  return firstPage.highest();
                }));
  }

  @Override
  Optional<List<JournalRow>> takeFirstPage(Replay replay) {
    return readAhead
        .take(replay.id, replay.next(), replay.to)
        .filter(rows -> rows.size() <= replay.limit(pageSize));
  }

  /**
   * Reads the first page once no write of the actor is open. A commit can outlast its connection
   * and its node, for example while it waits for a synchronous standby.
   */
  private CompletableFuture<Page<JournalRow>> afterOpenWrite(Recovery recovery, int checks) {
    return firstPages
        .get(recovery.persistenceId(), recovery)
        .thenCompose(
            page -> {
              if (page.highest() != JournalTable.WRITE_OPEN) {
                return CompletableFuture.completedFuture(page);
              }
              return checks == 1
                  ? CompletableFuture.failedFuture(SqlErrors.openWrite())
                  : CompletableFuture.completedFuture(recovery)
                      .thenComposeAsync(
                          again -> afterOpenWrite(again, checks - 1),
                          Timers.system().delayedExecutor(CHECK_INTERVAL, Runnable::run));
            });
  }
}
