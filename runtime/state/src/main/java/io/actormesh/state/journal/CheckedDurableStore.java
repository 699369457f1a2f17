package io.actormesh.state.journal;

import io.actormesh.runtime.codec.value.Drift;
import io.actormesh.runtime.state.StateSerializer.Serialized;
import io.actormesh.state.row.JournalRow.Value;
import io.actormesh.state.row.RecentCommits;
import io.actormesh.state.sql.DatabaseBreaker;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.persistence.state.scaladsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.scaladsl.GetObjectResult;
import org.apache.pekko.serialization.Serialization;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;

/**
 * A wrapper that adds three safeguards to the JDBC plugin's durable state store. First, a read
 * fails if the state cannot be deserialized; the plugin would return an empty state, which the
 * actor would then overwrite. Second, a write keeps the stored fields that only another release
 * knows. Third, a circuit breaker fails calls immediately while the database is unavailable, so
 * that they do not wait for a timeout. Each actor has its own instance, which is thread-safe.
 */
final class CheckedDurableStore implements DurableStateUpdateStore<Object> {

  /**
   * The tombstone that is stored in place of a deleted state. The row must be kept, because the
   * actor's next write continues from the stored revision number. In addition, the plugin's own
   * delete statement never matches the row.
   */
  private static final Done DELETED = Done.getInstance();

  private final DurableStateUpdateStore<Object> jdbc;
  private final DatabaseBreaker breaker;
  private final UnresolvedStates unresolved;
  private final Function<String, Future<Optional<Row>>> rows;
  private final Serialization serialization;
  private final KeptFields keptFields;
  private final RecentCommits commits;
  private final ExecutionContext executor;

  /** The last state that was read or written, or null unless it has unknown fields. */
  private volatile @Nullable Stored stored;

  /** A durable state in its serialized form. */
  record Row(long revision, Value state) {}

  private record Stored(String id, Serialized state) {}

  CheckedDurableStore(
      DurableStateUpdateStore<Object> jdbc,
      DatabaseBreaker breaker,
      UnresolvedStates unresolved,
      Function<String, Future<Optional<Row>>> rows,
      Serialization serialization,
      KeptFields keptFields,
      RecentCommits commits,
      ExecutionContext executor) {
    this.jdbc = jdbc;
    this.breaker = breaker;
    this.unresolved = unresolved;
    this.rows = rows;
    this.serialization = serialization;
    this.keptFields = keptFields;
    this.commits = commits;
    this.executor = executor;
  }

  @Override
  public Future<GetObjectResult<Object>> getObject(String id) {
    return breaker
        .run(() -> unresolved.resolve(id).flatMap(resolved -> rows.apply(id), executor))
        .map(row -> read(id, row), executor);
  }

  private GetObjectResult<Object> read(String id, Optional<Row> row) {
    stored = null;
    if (row.isEmpty()) {
      return new GetObjectResult<>(Option.empty(), 0);
    }
    Value value = row.get().state();
    Drift drift = Drift.allowingUnknownFields();
    Object state = value.read(serialization, drift);
    if (drift.hasUnknownFields()) {
      stored = new Stored(id, new Serialized(value.manifest(), value.bytes()));
    }
    return new GetObjectResult<>(
        DELETED.equals(state) ? Option.empty() : Option.apply(state), row.get().revision());
  }

  private Object withUnknownFields(String id, Object state) {
    Stored earlier = stored;
    if (earlier == null || !earlier.id().equals(id)) {
      return state;
    }
    Optional<Serialized> merged = keptFields.merge(id, earlier.state(), state);
    stored = merged.map(bytes -> new Stored(id, bytes)).orElse(null);
    return merged.isPresent() ? merged.get() : state;
  }

  @Override
  public Future<Done> upsertObject(String id, long revision, Object state, String tag) {
    Object written;
    try {
      written = withUnknownFields(id, state);
    } catch (RuntimeException notSerializable) {
      return Futures.failed(notSerializable);
    }
    return breaker
        .run(() -> unresolved.track(id, jdbc.upsertObject(id, revision, written, tag)))
        .map(
            done -> {
              commits.onState(id, revision);
              return done;
            },
            executor);
  }

  @Override
  public Future<Done> deleteObject(String id, long revision) {
    return upsertObject(id, revision, DELETED, "");
  }

  @Override
  @SuppressWarnings("deprecation") // The interface still declares this deprecated method.
  public Future<Done> deleteObject(String id) {
    stored = null;
    commits.onErased(id);
    return breaker.run(() -> jdbc.deleteObject(id));
  }
}
