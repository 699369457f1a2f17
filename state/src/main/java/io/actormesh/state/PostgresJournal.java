package io.actormesh.state;

import static scala.jdk.javaapi.CollectionConverters.asJava;

import com.typesafe.config.Config;
import io.actormesh.state.JournalTable.Recovery;
import io.actormesh.state.ReadAhead.Page;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.jdbc.journal.JdbcAsyncWriteJournal;
import org.apache.pekko.persistence.jdbc.journal.dao.DefaultJournalDao;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import scala.Function1;
import scala.collection.immutable.Seq;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.BoxedUnit;
import scala.util.Try;

/**
 * The JDBC plugin's journal, which stores and replays the same rows with statements for PostgreSQL.
 * The plugin's own take three round trips for each write and two streams for each recovery, and
 * after a move all actors of a partition recover at once.
 */
public final class PostgresJournal extends JdbcAsyncWriteJournal {

  private final Serialization serialization = SerializationExtension.get(context().system());
  private final PooledStatements statements = new PooledStatements(db());
  private final InstantSource clock = InstantSource.system();
  private final JournalTable table;
  private final BatchQueue<JournalRow> writes;
  private final BatchedLookup<Recovery, Page<JournalRow>> firstPages;
  private final ReadAhead<JournalRow> ahead = new ReadAhead<>();
  private final int page;

  /** By actor. Its successor must not recover before it is known what became of them. */
  private final Map<String, CompletableFuture<?>> writing = new ConcurrentHashMap<>();

  /** Called by Pekko with the plugin's section of the configuration. */
  public PostgresJournal(Config section) {
    super(section);
    if (!section.getString("dao").equals(DefaultJournalDao.class.getName())) {
      throw new IllegalArgumentException(
          "jdbc-journal.dao is not used by the mesh's journal for PostgreSQL: remove it, or set the"
              + " plugin up yourself, with pekko.persistence.journal.plugin = jdbc-journal");
    }
    table = new JournalTable(JournalSql.of(section.getConfig("tables")));
    page = section.getInt("replayBatchSize");
    firstPages =
        new BatchedLookup<>(
            statements, (connection, recoveries) -> table.firstPages(connection, recoveries, page));
    writes =
        new BatchQueue<>(
            rows -> statements.run(connection -> table.insert(connection, rows)),
            section.getInt("parallelism"),
            section.getInt("batchSize"));
  }

  @Override
  public Future<Seq<Try<BoxedUnit>>> asyncWriteMessages(Seq<AtomicWrite> messages) {
    long now = clock.millis();
    List<JournalRow> rows = new ArrayList<>();
    List<Try<BoxedUnit>> results = new ArrayList<>();
    for (AtomicWrite write : asJava(messages)) {
      // What cannot be serialized is rejected, which tells the actor that nothing of it is stored.
      results.add(Try.apply(() -> addRows(write, now, rows)));
    }
    Seq<Try<BoxedUnit>> accepted = CollectionConverters.asScala(results).toSeq();
    if (rows.isEmpty()) {
      return Future.successful(accepted);
    }
    String id = messages.head().persistenceId();
    CompletableFuture<?> stored = writes.add(rows).toCompletableFuture();
    writing.put(id, stored);
    var unused = stored.whenComplete((done, failure) -> writing.remove(id, stored));
    return PooledStatements.asScala(stored.thenApply(done -> accepted));
  }

  private BoxedUnit addRows(AtomicWrite write, long now, List<JournalRow> rows) {
    rows.addAll(
        asJava(write.payload()).stream()
            .map(event -> JournalRow.of(event, now, serialization))
            .toList());
    return BoxedUnit.UNIT;
  }

  @Override
  public Future<Object> asyncReadHighestSequenceNr(String id, long from) {
    return PooledStatements.asScala(
        writing
            .getOrDefault(id, CompletableFuture.completedFuture(true))
            .handle((done, failure) -> id)
            .thenCompose(written -> firstPages.get(new Recovery(id, from + 1)))
            .thenApply(
                first -> {
                  // Pekko's next request is for the events after the number that it has passed.
                  ahead.keep(id, first);
                  return first.highest();
                }));
  }

  @Override
  public Future<BoxedUnit> asyncReplayMessages(
      String id, long from, long to, long most, Function1<PersistentRepr, BoxedUnit> replayed) {
    return PooledStatements.asScala(replay(id, from, to, most, replayed));
  }

  private CompletableFuture<BoxedUnit> replay(
      String id, long from, long to, long most, Function1<PersistentRepr, BoxedUnit> replayed) {
    long size = Math.min(page, most);
    return ahead
        .take(id, from, to)
        .filter(rows -> rows.size() <= size)
        .map(CompletableFuture::completedFuture)
        .orElseGet(() -> statements.run(connection -> table.select(connection, id, from, to, size)))
        .thenCompose(
            rows -> {
              rows.forEach(row -> replayed.apply(row.read(serialization)));
              long last = rows.size() < page ? to : rows.get(page - 1).sequenceNumber();
              return last == to
                  ? CompletableFuture.completedFuture(BoxedUnit.UNIT)
                  : replay(id, last + 1, to, most - page, replayed);
            });
  }
}
