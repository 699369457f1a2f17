package io.actormesh.state.journal;

import static scala.jdk.javaapi.CollectionConverters.asJava;

import com.typesafe.config.Config;
import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.state.DeletionMarker;
import io.actormesh.runtime.state.EventOrigin;
import io.actormesh.runtime.state.EventOrigins;
import io.actormesh.runtime.state.StoringService;
import io.actormesh.state.idempotency.IdempotencyWrites;
import io.actormesh.state.row.FollowUp;
import io.actormesh.state.row.JournalRow;
import io.actormesh.state.row.PreparedEvent;
import io.actormesh.state.row.RecentCommits;
import io.actormesh.state.sql.BatchQueue;
import io.actormesh.state.sql.DatabaseBreaker;
import io.actormesh.state.sql.ExtraRow;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.PooledStatements;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.jdbc.journal.JdbcAsyncWriteJournal;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Function1;
import scala.collection.immutable.Seq;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;
import scala.runtime.BoxedUnit;
import scala.util.Try;

/**
 * A variant of the JDBC plugin's journal that batches writes. It stores the same rows as the
 * plugin, with two additional guarantees:
 *
 * <ul>
 *   <li>A write must continue from the highest stored sequence number. The primary key alone would
 *       not detect that the database has lost an actor's events in a failover or restore.
 *   <li>A rejected write fails only the actor that issued it, and does not open the circuit
 *       breaker.
 * </ul>
 */
abstract class BatchingJournal extends JdbcAsyncWriteJournal {

  private static final Logger LOG = LoggerFactory.getLogger(BatchingJournal.class);

  private static final CompletionStage<List<ExtraRow>> NO_EXTRA_ROWS =
      CompletableFuture.completedFuture(List.of());

  /**
   * An event to insert.
   *
   * @param expectedHighest the highest sequence number that the journal must contain for the actor
   *     before the write that includes this event
   * @param extraRows the rows of other tables that commit with this event
   */
  record Insert(JournalRow row, long expectedHighest, List<ExtraRow> extraRows) {

    Insert(JournalRow row, long expectedHighest) {
      this(row, expectedHighest, List.of());
    }

    Insert plus(List<ExtraRow> more) {
      return new Insert(
          row,
          expectedHighest,
          extraRows.isEmpty() ? more : Stream.concat(extraRows.stream(), more.stream()).toList());
    }
  }

  /**
   * An actor's request to write.
   *
   * @param created the {@linkplain PreparedEvent#created outcome} of a write for a new entity, or
   *     null
   * @param ended completes when the write can no longer change the journal
   */
  private record Write(
      String id,
      ActorRef actor,
      @Nullable EventOrigin origin,
      Seq<AtomicWrite> messages,
      @Nullable AtomicBoolean created,
      CompletableFuture<Void> ended) {}

  /** The rows of a write, and whether each of its atomic parts was accepted. */
  private record Serialized(List<Insert> rows, Seq<Try<BoxedUnit>> results) {}

  final Serialization serialization = SerializationExtension.get(context().system());
  final PooledStatements statements = new PooledStatements(db());
  final int pageSize;

  private final DatabaseBreaker breaker = new DatabaseBreaker(context().system().scheduler());
  private final InstantSource clock = ApplicationClock.of(context().system());
  private final IdempotencyWrites keys = IdempotencyWrites.get(context().system());
  private final EventOrigins origins = EventOrigins.of(context().system());
  private final CommitListeners listeners = CommitListeners.of(context().system());
  private final RecentCommits commits = RecentCommits.of(context().system());
  private final JournalProbes probes = JournalProbes.of(context().system());
  private final boolean usesProbes = probes.includes(self());
  private final BatchQueue<Insert> writes;
  private final EventDeletion deletion;
  private final RetentionSteps retention;
  private final EventPages pages;
  private final RecoveringActors recovering = new RecoveringActors();
  private final Executor conversions = PluginDispatcher.conversions(context());
  private final PacedReplays replays = new PacedReplays(conversions);

  /**
   * The in-flight writes by persistence ID. A restarted actor must not recover until the write of
   * its previous incarnation has completed.
   */
  private final Map<String, CompletableFuture<Void>> writesInFlight = new ConcurrentHashMap<>();

  /**
   * The highest stored sequence number of each actor whose next write is allowed to skip sequence
   * numbers. Such a gap occurs if an actor has a snapshot but no events, or if the journal has
   * rejected an event of a classic (untyped) actor.
   */
  private final Map<String, Long> highestBeforeGap = new ConcurrentHashMap<>();

  BatchingJournal(Config section) {
    super(section);
    SqlTemplate journal =
        new SqlTemplate(
            section.getConfig("tables"),
            List.of("event_journal"),
            slickDb().profile()::quoteIdentifier);
    deletion = new EventDeletion(journal);
    retention = new RetentionSteps(journal, statements);
    pages = new EventPages(journal);
    pageSize = section.getInt("replayBatchSize");
    writes =
        new BatchQueue<>(
            rows -> statements.run(connection -> insert(connection, rows)),
            section.getInt("parallelism"),
            section.getInt("batchSize"));
    // Pekko applies the adapters in this actor, where they would block another entity's thread.
    if (!hasEventAdapters(section)) {
      PluginDispatcher.runOnCallers(context());
    }
  }

  static boolean hasEventAdapters(Config section) {
    return section.hasPath("event-adapter-bindings")
        && !section.getObject("event-adapter-bindings").isEmpty();
  }

  /** Inserts the events atomically and returns the number of inserted events. */
  abstract int insert(Connection connection, List<Insert> events) throws SQLException;

  /** Inserts an entity's first events, or returns false if it may have events or a snapshot. */
  CompletionStage<Boolean> insertIfNew(String id, List<Insert> events) {
    return CompletableFuture.completedFuture(false);
  }

  /** Returns an actor's highest sequence number, which Pekko requests before every replay. */
  abstract Future<Object> readHighestSequenceNr(String id, long from);

  /** Returns the first events of a replay, if they were read with the highest sequence number. */
  Optional<List<JournalRow>> takeFirstPage(Replay replay) {
    return Optional.empty();
  }

  final Future<Object> pluginReadHighestSequenceNr(String id, long from) {
    return super.asyncReadHighestSequenceNr(id, from);
  }

  @Override
  public final Future<Seq<Try<BoxedUnit>>> asyncWriteMessages(Seq<AtomicWrite> messages) {
    String id = messages.head().persistenceId();
    ActorRef actor = context().sender();
    AtomicBoolean created =
        messages.head().payload().head().payload() instanceof PreparedEvent first
            ? first.created()
            : null;
    Write write =
        new Write(id, actor, origins.take(actor), messages, created, new CompletableFuture<>());
    if (created != null && writesInFlight.containsKey(id)) {
      // The entity has to recover, which waits for the write of its predecessor.
      return Future.successful(serialize(write).results());
    }
    writesInFlight.put(id, write.ended());
    return PooledStatements.asScala(
            CompletableFuture.supplyAsync(
                    () -> serialize(write), isPrepared(messages) ? Runnable::run : conversions)
                .thenCompose(
                    serialized ->
                        (serialized.rows().isEmpty() ? NO_EXTRA_ROWS : keys.extraRows(actor))
                            .thenApply(extraRows -> submit(write, serialized, extraRows)))
                .whenComplete(
                    (submitted, failure) -> {
                      if (failure != null) {
                        end(write);
                      }
                    }))
        .flatMap(outcome -> outcome, ExecutionContext.parasitic$.MODULE$);
  }

  /** Returns whether the entity has serialized all events, so that no serializer has to run. */
  private static boolean isPrepared(Seq<AtomicWrite> messages) {
    return messages.forall(
        write ->
            write
                .payload()
                .forall(
                    event ->
                        event.payload() instanceof PreparedEvent && event.metadata().isEmpty()));
  }

  private Serialized serialize(Write write) {
    String id = write.id();
    Long beforeGap = highestBeforeGap.remove(id);
    long expected = beforeGap == null ? write.messages().head().lowestSequenceNr() - 1 : beforeGap;
    List<Insert> rows = new ArrayList<>();
    List<Try<BoxedUnit>> results = new ArrayList<>();
    for (AtomicWrite events : asJava(write.messages())) {
      // A serialization error is reported to Pekko as a rejection rather than a failure. Unlike a
      // failure, a rejection guarantees to the actor that the event was not stored.
      results.add(Try.apply(() -> addRows(write, events, expected, rows)));
    }
    if (results.get(results.size() - 1).isFailure()) {
      highestBeforeGap.put(
          id, rows.isEmpty() ? expected : rows.get(rows.size() - 1).row().sequenceNumber());
    }
    return new Serialized(rows, CollectionConverters.asScala(results).toSeq());
  }

  /** Stores the rows, and ends the write when its statement ends, which can be after a timeout. */
  private Future<Seq<Try<BoxedUnit>>> submit(
      Write write, Serialized serialized, List<ExtraRow> extraRows) {
    List<Insert> rows = serialized.rows();
    if (rows.isEmpty()) {
      end(write);
      return Future.successful(serialized.results());
    }
    rows.set(0, rows.get(0).plus(extraRows));
    AtomicBoolean started = new AtomicBoolean();
    Future<Seq<Try<BoxedUnit>>> outcome =
        breaker.run(
            () -> {
              CompletableFuture<?> stored = store(write, rows);
              started.set(true);
              return PooledStatements.asScala(stored.thenApply(done -> serialized.results()));
            });
    if (!started.get()) {
      end(write);
      if (write.created() != null) {
        // The recovery reports the outage instead, so the caller learns that nothing was stored.
        return Future.successful(serialized.results());
      }
    }
    return reportOutcome(extraRows, outcome);
  }

  private void end(Write write) {
    probes.onWriteEnded(write.id());
    writesInFlight.remove(write.id(), write.ended());
    write.ended().complete(null);
  }

  private static <T> Future<T> reportOutcome(List<ExtraRow> extraRows, Future<T> write) {
    if (extraRows.isEmpty()) {
      return write;
    }
    return write.transform(
        outcome -> {
          extraRows.forEach(row -> row.onOutcome().accept(outcome.isSuccess()));
          return outcome;
        },
        ExecutionContext.parasitic$.MODULE$);
  }

  private BoxedUnit addRows(
      Write write, AtomicWrite atomic, long expectedHighest, List<Insert> rows) {
    listeners.checkPrefix(write.actor().path(), atomic.persistenceId());
    long now = clock.millis();
    List<PersistentRepr> events = asJava(atomic.payload());
    List<JournalRow> stored =
        StoringService.runAs(
            write.actor().path(),
            () ->
                events.stream()
                    .map(event -> JournalRow.of(event, now, serialization).with(write.origin()))
                    .toList());
    List<@Nullable FollowUp> followUps = new ArrayList<>();
    Map<String, ExtraRow> indexRows = Map.of();
    for (PersistentRepr event : events) {
      PreparedEvent prepared = event.payload() instanceof PreparedEvent own ? own : null;
      followUps.add(prepared == null ? null : prepared.followUp());
      if (prepared != null && !prepared.indexRows().isEmpty()) {
        // One statement cannot change a row twice, and only the last change matters.
        indexRows = new HashMap<>(indexRows);
        indexRows.putAll(prepared.indexRows());
      }
    }
    List<ExtraRow> extraRows = FollowUp.rowsOf(stored, followUps);
    if (!indexRows.isEmpty()) {
      extraRows.addAll(indexRows.values());
    }
    for (int i = 0; i < stored.size(); i++) {
      rows.add(new Insert(stored.get(i), expectedHighest, i == 0 ? extraRows : List.of()));
    }
    return BoxedUnit.UNIT;
  }

  private CompletableFuture<?> store(Write write, List<Insert> rows) {
    AtomicBoolean created = write.created();
    CompletionStage<?> stored =
        created == null
            ? writes.add(write.id(), rows)
            : insertIfNew(write.id(), rows).thenAccept(created::set);
    return stored
        .thenRun(
            () -> {
              if (created == null || created.get()) {
                commits.onEvent(rows.get(rows.size() - 1).row());
                listeners.onCommitted(write.id(), rows, serialization);
              }
            })
        .whenComplete((done, failure) -> end(write))
        .toCompletableFuture();
  }

  @Override
  public final Future<BoxedUnit> asyncDeleteMessagesTo(String id, long upTo) {
    return PooledStatements.asScala(
        retention
            .run(id, upTo, bound -> FutureConverters.asJava(deleteUpTo(id, bound)))
            .thenApply(done -> BoxedUnit.UNIT));
  }

  private Future<BoxedUnit> deleteUpTo(String id, long upTo) {
    if (!listeners.includes(id)) {
      return super.asyncDeleteMessagesTo(id, upTo);
    }
    PooledStatements.Work<BoxedUnit> delete =
        transaction -> {
          deletion.deleteUpTo(transaction, id, upTo);
          return BoxedUnit.UNIT;
        };
    return PooledStatements.asScala(
        statements.run(connection -> Jdbc.inTransaction(connection, delete)));
  }

  @Override
  public final Future<Object> asyncReadHighestSequenceNr(String id, long from) {
    // Pekko calls this method while it handles the actor's request, but the replay only later.
    ActorRef actor = context().sender();
    CompletableFuture<Void> write = writesInFlight.get(id);
    if (usesProbes && write == null && probes.confirms(id, actor, from)) {
      highestBeforeGap.remove(id);
      return Future.successful(from);
    }
    Future<Object> highest =
        breaker.run(
            () ->
                write == null
                    ? readHighestSequenceNr(id, from)
                    : PooledStatements.<Void>asScala(write)
                        .flatMap(written -> readHighestSequenceNr(id, from), ec()));
    return highest.map(
        number -> {
          // The actor's snapshot can be ahead of the journal if events were deleted manually. The
          // actor continues from the snapshot's sequence number, so its next write must be allowed
          // to leave a gap.
          if ((Long) number < from) {
            highestBeforeGap.put(id, (Long) number);
          } else {
            highestBeforeGap.remove(id);
          }
          if ((Long) number > from) {
            recovering.put(id, actor);
          }
          return number;
        },
        ec());
  }

  @Override
  public final Future<BoxedUnit> asyncReplayMessages(
      String id, long from, long to, long max, Function1<PersistentRepr, BoxedUnit> receiver) {
    // Without a snapshot, the first replayed event may have any sequence number, because the actor
    // may have deleted earlier events.
    AtomicLong previous = new AtomicLong(from - 1);
    Function1<PersistentRepr, BoxedUnit> checked =
        event -> {
          long previousSequenceNr = previous.getAndSet(event.sequenceNr());
          if (previousSequenceNr > 0
              && event.sequenceNr() != previousSequenceNr + 1
              && event.payload() != DeletionMarker.DELETED) {
            LOG.error(
                "Events {} to {} of {} are missing from the journal, so its recovered state may be"
                    + " incorrect. Restore the events from a backup, or repair or erase the"
                    + " entity.",
                previousSequenceNr + 1,
                event.sequenceNr() - 1,
                id);
          }
          return receiver.apply(event);
        };
    Replay replay = new Replay(id, from, to, max, checked);
    ActorRef actor = recovering.take(id);
    return PooledStatements.asScala(
        send(
                replay,
                takeFirstPage(replay)
                    .map(CompletableFuture::completedFuture)
                    .orElseGet(() -> readPage(replay)))
            .thenCompose(
                more ->
                    more
                        ? replays.run(actor, () -> send(replay, readPage(replay)))
                        : CompletableFuture.<Void>completedFuture(null))
            .thenApply(done -> BoxedUnit.UNIT));
  }

  private CompletableFuture<Boolean> send(Replay replay, CompletableFuture<List<JournalRow>> page) {
    return page.thenApplyAsync(rows -> replay.send(rows, serialization), conversions);
  }

  private CompletableFuture<List<JournalRow>> readPage(Replay replay) {
    return statements.run(connection -> pages.read(connection, replay, pageSize));
  }
}
