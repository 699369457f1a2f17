package io.actormesh.runtime.entity.verify;

import io.actormesh.runtime.state.EntityFunctions;
import io.actormesh.runtime.state.StateComparison.Scope;
import io.actormesh.runtime.state.StoredSnapshots;
import io.actormesh.runtime.time.Timers;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The components with which a node verifies the entities of a service that it hosts.
 *
 * @param functions finds the functions of a key, and fails with {@link IllegalArgumentException} if
 *     it has none
 * @param idPrefix finds the text that precedes the keys in the persistence IDs
 * @param passivate stops the actor of a key on any node
 * @param blocking the executor for database calls and folds
 */
public record VerifiedService(
    String name,
    Function<String, CompletionStage<EntityFunctions<?>>> functions,
    Supplier<CompletionStage<String>> idPrefix,
    Supplier<StoredSnapshots> snapshots,
    Function<String, CompletionStage<?>> passivate,
    Executor blocking,
    Timers timers) {

  CompletionStage<StoredSnapshots.Comparison> compare(String key, Scope scope) {
    return functions.apply(key).thenApply(found -> snapshots.get().compare(found, key, scope));
  }
}
