package io.actormesh.runtime.entity.verify;

import io.actormesh.runtime.keyed.KeyedDefinition;
import io.actormesh.runtime.keyed.PersistenceIds;
import io.actormesh.runtime.state.EntityFunctions;
import io.actormesh.runtime.state.ProbedFunctions;
import io.actormesh.runtime.state.ReplayCheck;
import io.actormesh.runtime.state.StoredSnapshots;
import io.actormesh.runtime.state.StoredSnapshots.Candidate;
import io.actormesh.runtime.state.StoredSnapshots.Clearance;
import io.actormesh.runtime.telemetry.MetricWriter;
import io.actormesh.runtime.telemetry.NodeWarning;
import io.actormesh.runtime.time.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/** The verification of all keyed services that this node hosts. Thread-safe. */
public final class NodeVerification implements StoredSnapshots.Listener {

  private final ActorSystem<?> system;
  private final Executor blocking;
  private final Timers timers;
  private final Map<String, ServiceVerification> services = new ConcurrentHashMap<>();
  private volatile @Nullable StoredSnapshots snapshots;

  public NodeVerification(ActorSystem<?> system, Executor blocking, Timers timers) {
    this.system = system;
    this.blocking = blocking;
    this.timers = timers;
  }

  /** Starts to verify the snapshots that entities use, unless that is switched off. */
  public void start(StoredSnapshots stored) {
    snapshots = stored;
    if (ReplayCheck.of(system.settings().config()) != ReplayCheck.OFF) {
      stored.listen(this);
      blocking.execute(CodeDigests::ofProcess);
    }
  }

  @Override
  public CompletionStage<Optional<Clearance>> onRecovery(String service, Candidate snapshot) {
    ServiceVerification verification = services.get(service);
    return verification == null
        ? CompletableFuture.completedStage(Optional.of(() -> ""))
        : verification.recoveries().clear(snapshot);
  }

  @Override
  public CompletionStage<String> code(String service, EntityFunctions<?> functions) {
    ServiceVerification verification = services.get(service);
    return verification == null
        ? CompletableFuture.completedStage("")
        : verification.recoveries().code(functions.stateType());
  }

  @Override
  public void onSnapshot(String service, String key, long sequenceNumber) {
    ServiceVerification verification = services.get(service);
    if (verification != null) {
      verification.onSnapshot(key, sequenceNumber);
    }
  }

  /**
   * Adds a service.
   *
   * @param address the cluster address of this node
   */
  public ServiceVerification add(
      KeyedDefinition<?> definition,
      Function<String, CompletionStage<?>> passivate,
      String address) {
    Function<String, CompletionStage<EntityFunctions<?>>> functions =
        key -> findFunctions(definition, key);
    VerifiedService service =
        new VerifiedService(
            definition.name(),
            functions,
            () ->
                functions
                    .apply(PersistenceIds.NUMERIC_KEYS.get(0))
                    .exceptionallyCompose(
                        rejected -> functions.apply(PersistenceIds.UUID_KEYS.get(0)))
                    .thenApply(EntityFunctions::idPrefix),
            this::snapshots,
            passivate,
            blocking,
            timers);
    ServiceVerification verification = new ServiceVerification(service, address);
    services.put(definition.name(), verification);
    return verification;
  }

  private StoredSnapshots snapshots() {
    StoredSnapshots stored = snapshots;
    if (stored == null) {
      throw new IllegalArgumentException(
          "The node does not store state in the database configured in actormesh.state");
    }
    return stored;
  }

  private <C> CompletionStage<EntityFunctions<?>> findFunctions(
      KeyedDefinition<C> definition, String key) {
    CompletableFuture<EntityFunctions<?>> found = new CompletableFuture<>();
    return PersistenceIds.setup(
            system,
            () -> ProbedFunctions.capturing(() -> definition.probe().apply(key), found::complete))
        .thenCompose(
            started -> {
              if (!found.isDone()) {
                throw new IllegalArgumentException(
                    "Cannot verify the entities of "
                        + definition.name()
                        + ", because it is not a DurableEntity");
              }
              return found;
            });
  }

  public List<NodeWarning> warnings() {
    StoredSnapshots stored = snapshots;
    List<NodeWarning> warnings = new ArrayList<>(stored == null ? List.of() : stored.warnings());
    services.values().forEach(service -> service.warning().ifPresent(warnings::add));
    return warnings;
  }

  public void writeMetrics(MetricWriter out) {
    services.values().forEach(service -> service.writeMetrics(out));
  }
}
