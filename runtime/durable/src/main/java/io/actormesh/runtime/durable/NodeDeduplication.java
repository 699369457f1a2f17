package io.actormesh.runtime.durable;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.router.keyed.DeduplicatedOperations;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.keyed.KeyedDefinition;
import io.actormesh.runtime.keyed.PersistenceIds;
import io.actormesh.runtime.keyed.dedup.Deduplication;
import io.actormesh.runtime.replay.StepRow;
import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.state.IdempotencyStore;
import io.actormesh.runtime.state.StateStore;
import io.actormesh.runtime.telemetry.IdempotencyStats;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks and prepares the deduplicated operations that a node hosts, and deletes expired keys. It
 * does nothing on a node without such operations or stored steps. This class is thread-safe.
 */
public final class NodeDeduplication {

  private static final Logger LOG = LoggerFactory.getLogger(NodeDeduplication.class);

  private static final Duration EXPIRY_INTERVAL = Duration.ofSeconds(5);

  /** The maximum number of keys that one statement deletes. */
  private static final int EXPIRY_BATCH = 1000;

  /** The pause between the statements that work off more than one batch. */
  private static final Duration BATCH_PAUSE = Duration.ofMillis(10);

  private final DurableNode node;
  private final IdempotencyStats stats;
  private final RandomGenerator random;

  @GuardedBy("this") private @Nullable CompletionStage<Deduplication.Environment> environment;

  public NodeDeduplication(DurableNode node, IdempotencyStats stats, RandomGenerator random) {
    this.node = node;
    this.stats = stats;
    this.random = random;
  }

  /** Reports an error if a service's placement or journal cannot support its operations. */
  public static void check(
      ServiceContract<?> contract, boolean stores, StoredState state, Findings findings) {
    List<String> operations = operations(contract);

    if (operations.isEmpty() || (stores && state.store().isPresent())) {
      return;
    }
    findings.add(
        Finding.error(
            contract.name(),
            "deduplicated",
            "the deduplicated operations "
                + operations
                + (stores
                    ? " require the journal of the actormesh-state module"
                    : " require a keyed, event-sourced service"),
            (stores
                    ? "Add that module and remove pekko.persistence.journal.plugin"
                    : "Host the service with Placement.keyed(...).storing(...), use forwardIdempotencyKey() in a stateless service")
                + ", or remove deduplicated(...) from the contract"));
  }

  private static List<String> operations(ServiceContract<?> contract) {
    return contract.operations().stream()
        .filter(Operation::deduplicated)
        .map(Operation::name)
        .toList();
  }

  /**
   * Returns the operations that a service deduplicates. These are the operations that are declared
   * as deduplicated. For a {@code DurableEntity} whose journal can store idempotency keys, they
   * also include every other operation that does not take a request stream.
   */
  private List<? extends Operation<?>> operationsOf(KeyedDefinition<?> service) {
    boolean all =
        service.deduplicatesAll()
            && node.state()
                .store()
                .filter(store -> store.supportsIdempotencyKeys(node.settings().state()))
                .isPresent();
    return service.contract().operations().stream()
        .filter(operation -> operation.deduplicated() || (all && !operation.streamsArgument()))
        .toList();
  }

  /** Returns the labels of a service's instance, extended by its deduplicated operations. */
  public Map<String, String> withLabel(KeyedDefinition<?> service, Map<String, String> labels) {
    List<String> operations = operationsOf(service).stream().map(Operation::name).toList();
    if (operations.isEmpty()) {
      return labels;
    }
    Map<String, String> extended = new HashMap<>(labels);
    extended.put(DeduplicatedOperations.LABEL, DeduplicatedOperations.toLabelValue(operations));
    return extended;
  }

  /**
   * Prepares a service. The result is empty if it has no deduplicated operations. The stage fails
   * if the database or the behavior is unsupported.
   */
  public <C> CompletionStage<Optional<Deduplication>> prepare(
      KeyedDefinition<C> service, Function<String, Behavior<C>> factory) {
    List<? extends Operation<?>> operations = operationsOf(service);
    if (operations.isEmpty()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    CompletionStage<Deduplication> prepared =
        environment().thenApply(opened -> new Deduplication(service.name(), operations, opened));
    if (service.deduplicatesAll()) {
      return prepared.thenApply(Optional::of);
    }
    return prepared.thenCompose(
        deduplication ->
            PersistenceIds.testSample(node.system(), factory, deduplication::supports)
                .thenApply(
                    supported -> {
                      if (!supported) {
                        throw new IllegalStateException(
                            Deduplication.notEventSourced(service.name()));
                      }
                      return Optional.of(deduplication);
                    }));
  }

  /** Returns the row of a step whose outcome this node stores. */
  public StepRow stepRow(String persistenceId, String step) {
    CompletionStage<IdempotencyStore> store =
        environment()
            .thenApply(Deduplication.Environment::store)
            .exceptionallyCompose(
                failure ->
                    CompletableFuture.failedFuture(
                        new StepRow.Unsupported(StageFailures.unwrap(failure))));
    return new StepEntry(store, persistenceId, step, random);
  }

  private synchronized CompletionStage<Deduplication.Environment> environment() {
    if (environment == null) {
      environment = CompletableFuture.supplyAsync(this::open, node.blocking());
    }
    return environment;
  }

  private Deduplication.Environment open() {
    StateStore state = node.state().store().orElseThrow();
    IdempotencyStore store = state.idempotencyKeys(node.system(), node.settings().state());
    node.timers().schedule(EXPIRY_INTERVAL, () -> deleteExpired(store, false));
    String plugin = node.system().settings().config().getString("pekko.persistence.journal.plugin");
    return new Deduplication.Environment(
        store, plugin, stats, random, node.timers(), ApplicationClock.of(node.system()));
  }

  private void deleteExpired(IdempotencyStore store, boolean failedBefore) {
    if (node.leaving().getAsBoolean()) {
      return;
    }
    var unused =
        store
            .deleteExpired(EXPIRY_BATCH)
            .whenComplete(
                (deleted, failure) -> {
                  boolean failed = failure != null;
                  if (failed && !failedBefore && !node.leaving().getAsBoolean()) {
                    LOG.warn(
                        "Failed to delete expired idempotency keys: {}", String.valueOf(failure));
                  }
                  boolean more = !failed && deleted == EXPIRY_BATCH;
                  node.timers()
                      .schedule(
                          more ? BATCH_PAUSE : EXPIRY_INTERVAL, () -> deleteExpired(store, failed));
                });
  }
}
