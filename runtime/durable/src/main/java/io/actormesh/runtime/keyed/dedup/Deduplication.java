package io.actormesh.runtime.keyed.dedup;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.host.actor.PersistenceSetup;
import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.host.refusal.StoreFailures;
import io.actormesh.runtime.state.IdempotencyStore;
import io.actormesh.runtime.state.IdempotencyStore.KeyId;
import io.actormesh.runtime.telemetry.IdempotencyStats;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state that the entities of a service with deduplicated operations share. Thread-safe. */
public final class Deduplication {

  private static final Logger LOG = LoggerFactory.getLogger(Deduplication.class);
  private static final Duration WARNING_INTERVAL = Duration.ofSeconds(10);

  /**
   * The parts of a node that deduplication uses.
   *
   * @param journalPlugin the ID of the journal plugin that writes the entries of {@code store}
   * @param clock the application clock
   */
  public record Environment(
      IdempotencyStore store,
      String journalPlugin,
      IdempotencyStats stats,
      RandomGenerator random,
      Timers timers,
      InstantSource clock) {}

  private final String service;
  private final Environment environment;
  private final Map<String, DeduplicatedOperation> operations = new HashMap<>();
  private final AtomicBoolean warned = new AtomicBoolean();

  /**
   * The first calls whose outcome the database does not show yet. The map belongs to the service,
   * because an actor can stop while its last reply is being stored.
   */
  private final ConcurrentMap<KeyId, FirstCall> inProgress = new ConcurrentHashMap<>();

  public Deduplication(
      String service, List<? extends Operation<?>> deduplicated, Environment environment) {
    this.service = service;
    this.environment = environment;
    for (Operation<?> operation : deduplicated) {
      operations.put(
          operation.name(),
          new DeduplicatedOperation(operation, environment.stats().of(service, operation.name())));
    }
  }

  /** Returns the error message for a behavior that {@link #supports} rejects. */
  public static String notEventSourced(String actor) {
    return "The behavior of "
        + actor
        + " does not start as an EventSourcedBehavior with the default journal plugin, which a"
        + " deduplicated operation requires. Use such a behavior, or remove deduplicated(...) from"
        + " the contract";
  }

  /** Returns whether keys can commit together with the writes of a persistent behavior. */
  public boolean supports(PersistenceSetup setup) {
    return setup.isEventSourced()
        && List.of("", environment.journalPlugin()).contains(setup.journalPluginId());
  }

  /** Returns whether a call is deduplicated. */
  public boolean appliesTo(HostedCall<?> call) {
    if (call.idempotencyKey() == null && call.delivery() == null) {
      return false;
    }
    DeduplicatedOperation operation = operations.get(call.operation());
    return operation != null && operation.covers(call.delivery());
  }

  /** Computes the identity of a call to which deduplication {@linkplain #appliesTo applies}. */
  public IncomingCall identify(
      HostedCall<?> call, Object message, String persistenceId, long nowNanos) {
    DeduplicatedOperation operation = requireNonNull(operations.get(call.operation()));
    long owner = environment.random().nextLong();
    return new IncomingCall(this, operation.request(call, message, persistenceId, owner, nowNanos));
  }

  /** Returns the calls of an actor; {@code groups} is whether its commands can share a write. */
  public EntityCalls newEntity(ActorRef actor, boolean groups) {
    return new EntityCalls(actor, groups, environment.store(), environment.timers());
  }

  InstantSource clock() {
    return environment.clock();
  }

  IdempotencyStore store() {
    return environment.store();
  }

  ConcurrentMap<KeyId, FirstCall> inProgress() {
    return inProgress;
  }

  /** Logs a failure, unless another one was logged in the last 10 seconds. */
  void warn(String action, Throwable failure) {
    if (warned.compareAndSet(false, true)) {
      LOG.warn(
          "Failed to {} of service {}: {}", action, service, StoreFailures.describeFully(failure));
      environment.timers().schedule(WARNING_INTERVAL, () -> warned.set(false));
    }
  }
}
