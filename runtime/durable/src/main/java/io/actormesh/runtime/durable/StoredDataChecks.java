package io.actormesh.runtime.durable;

import io.actormesh.runtime.config.StartRejectedException;
import io.actormesh.runtime.durable.schema.SchemaHistory;
import io.actormesh.runtime.events.topic.TopicProtocol;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.keyed.KeyedDefinition;
import io.actormesh.runtime.state.StateDatabase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the stored data of a node's services, and records their schemas once the node has started
 * and all of them have passed. A start that fails therefore records nothing.
 *
 * <p>During a database outage, the services start, but the node is not ready until the checks have
 * passed. If one then fails, the node must stop. This class is thread-safe.
 */
public final class StoredDataChecks {
  private static final Logger LOG = LoggerFactory.getLogger(StoredDataChecks.class);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

  private final DurableNode node;
  private final StateHealth health;
  private final NodeReminders reminders;
  private final DeclaredServices declared;

  /** The reason why each postponed service has not passed its check, by service. */
  private final Map<String, String> postponed = new ConcurrentHashMap<>();

  private final Queue<SchemaHistory> passed = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<String> rejected = new CompletableFuture<>();
  private volatile boolean started;

  StoredDataChecks(
      DurableNode node, StateHealth health, NodeReminders reminders, DeclaredServices declared) {
    this.node = node;
    this.health = health;
    this.reminders = reminders;
    this.declared = declared;
  }

  /**
   * Returns a stage that fails with a {@link StartRejectedException} if a service must not start.
   */
  CompletionStage<Void> check(KeyedDefinition<?> service, Predicate<String> isHosted) {
    StateDatabase database = health.database().orElse(null);
    if (database == null
        || !service.stores()
        || service.contract().protocol().equals(TopicProtocol.Command.class)
        || node.leaving().getAsBoolean()) {
      return CompletableFuture.allOf();
    }
    if (health.notReadyReason().isPresent()) {
      postpone(service, isHosted, "The database has been unavailable");
      return CompletableFuture.allOf();
    }
    RenameCheck renames =
        new RenameCheck(node, health, reminders, service, declared.names(), isHosted);
    return new ServiceDataCheck(
            node,
            service,
            database,
            renames,
            declared.essentialTypes().getOrDefault(service.name(), List.of()))
        .run()
        .handle(
            (histories, failure) -> {
              if (failure == null) {
                onPassed(service.name(), histories);
              } else if (StageFailures.unwrap(failure)
                  instanceof StartRejectedException rejection) {
                throw rejection;
              } else {
                LOG.debug("Failed to check the stored data of {}", service.name(), failure);
                postpone(
                    service, isHosted, String.valueOf(StageFailures.unwrap(failure).getMessage()));
              }
              return null;
            });
  }

  private void postpone(KeyedDefinition<?> service, Predicate<String> isHosted, String cause) {
    postponed.put(
        service.name(), "The stored data of " + service.name() + " has not been checked. " + cause);
    node.timers()
        .schedule(
            RETRY_INTERVAL,
            () -> {
              var unused =
                  check(service, isHosted)
                      .exceptionally(
                          failure -> {
                            String problem =
                                String.valueOf(StageFailures.unwrap(failure).getMessage());
                            postponed.put(service.name(), problem);
                            rejected.complete(problem);
                            return null;
                          });
            });
  }

  private void onPassed(String service, List<SchemaHistory> histories) {
    passed.addAll(histories);
    postponed.remove(service);
    if (started) {
      node.blocking().execute(this::record);
    }
  }

  /** Records the schemas. If the database fails, the stage completes and the writes are retried. */
  public CompletionStage<Void> onNodeStarted() {
    started = true;
    return passed.isEmpty()
        ? CompletableFuture.allOf()
        : CompletableFuture.runAsync(this::record, node.blocking());
  }

  private void record() {
    if (!started || !postponed.isEmpty() || node.leaving().getAsBoolean()) {
      return;
    }
    for (SchemaHistory next = passed.poll(); next != null; next = passed.poll()) {
      try {
        next.record();
      } catch (IllegalStateException e) {
        LOG.debug("Failed to record a stored schema", e);
        passed.add(next);
        node.timers().schedule(RETRY_INTERVAL, () -> node.blocking().execute(this::record));
        return;
      }
    }
  }

  /** Returns the reason why the node is not ready although its database is, if there is one. */
  public Optional<String> notReadyReason() {
    return postponed.values().stream().findFirst().filter(any -> health.notReadyReason().isEmpty());
  }

  /** Returns a stage that completes with the problem and its fix when the node must stop. */
  public CompletionStage<String> whenRejected() {
    return rejected;
  }
}
