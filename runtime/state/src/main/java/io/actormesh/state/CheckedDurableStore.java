package io.actormesh.state;

import static scala.jdk.javaapi.FutureConverters.asScala;

import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.persistence.state.scaladsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.scaladsl.GetObjectResult;
import scala.Option;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;

/**
 * A wrapper that adds two safeguards to the JDBC plugin's durable state store. First, a read fails
 * if the state cannot be deserialized; the plugin would return an empty state, which the actor
 * would then overwrite. Second, a circuit breaker fails calls immediately while the database is
 * unavailable, so that they do not wait for a timeout. This class is thread-safe.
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
  private final Function<String, CompletionStage<Throwable>> readFailureLookup;
  private final ExecutionContext executor;

  CheckedDurableStore(
      DurableStateUpdateStore<Object> jdbc,
      DatabaseBreaker breaker,
      UnresolvedStates unresolved,
      Function<String, CompletionStage<Throwable>> readFailureLookup,
      ExecutionContext executor) {
    this.jdbc = jdbc;
    this.breaker = breaker;
    this.unresolved = unresolved;
    this.readFailureLookup = readFailureLookup;
    this.executor = executor;
  }

  @Override
  public Future<GetObjectResult<Object>> getObject(String id) {
    return breaker
        .run(() -> unresolved.resolve(id).flatMap(resolved -> jdbc.getObject(id), executor))
        .flatMap(result -> validate(id, result), executor);
  }

  private Future<GetObjectResult<Object>> validate(String id, GetObjectResult<Object> result) {
    if (result.value().isEmpty() && result.revision() > 0) {
      return asScala(readFailureLookup.apply(id)).flatMap(Futures::failed, executor);
    }
    return Futures.successful(
        result.value().contains(DELETED)
            ? new GetObjectResult<>(Option.empty(), result.revision())
            : result);
  }

  @Override
  public Future<Done> upsertObject(String id, long revision, Object state, String tag) {
    return breaker.run(() -> unresolved.track(id, jdbc.upsertObject(id, revision, state, tag)));
  }

  @Override
  public Future<Done> deleteObject(String id, long revision) {
    return upsertObject(id, revision, DELETED, "");
  }

  @Override
  @SuppressWarnings("deprecation") // The interface still declares this deprecated method.
  public Future<Done> deleteObject(String id) {
    return breaker.run(() -> jdbc.deleteObject(id));
  }
}
