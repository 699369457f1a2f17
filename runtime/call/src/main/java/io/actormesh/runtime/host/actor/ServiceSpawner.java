package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.host.actor.ServiceSupervisor.Command;
import io.actormesh.runtime.host.dispatch.KeyExecutor;
import io.actormesh.runtime.host.instance.HostEnvironment;
import io.actormesh.runtime.host.instance.ServiceContext;
import io.actormesh.runtime.host.service.ServedService;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Spawns and stops the actors of services. This class is thread-safe. */
public final class ServiceSpawner {

  private static final Logger LOG = LoggerFactory.getLogger(ServiceSpawner.class);

  /**
   * The dispatcher of the supervisors. It is Pekko's internal dispatcher, so that instances can be
   * restarted even if the application's dispatchers are starved.
   */
  private static final String SUPERVISOR_DISPATCHER = "pekko.actor.internal-dispatcher";

  /**
   * The sequence number for supervisor names. It is static because all hosts in an actor system
   * share one namespace for actor names.
   */
  private static final AtomicLong SUPERVISOR_SEQUENCE = new AtomicLong();

  private final HostEnvironment environment;
  private final List<KeyExecutor> keyExecutors = new CopyOnWriteArrayList<>();
  private final Map<ServedService<?>, ActorRef<Command>> supervisors = new ConcurrentHashMap<>();

  public ServiceSpawner(HostEnvironment environment) {
    this.environment = environment;
  }

  /**
   * Starts the actors of a service.
   *
   * @param behaviors creates the behaviors of the instances' actors
   */
  public <C> void spawn(ServedService<C> served, InstanceBehaviors<C> behaviors) {
    ServiceContext context = served.context();
    DispatcherSelector dispatcher =
        environment
            .dispatchers()
            .select(
                context.name(), context.policy(), context.keyed() ? newKeyExecutor(context) : null);
    // The name includes a sequence number, because the supervisor of a withdrawn service with the
    // same name may not have terminated yet.
    String name = SupervisorNames.of(context.name(), SUPERVISOR_SEQUENCE.incrementAndGet());
    ActorRef<Command> supervisor =
        environment
            .system()
            .systemActorOf(
                ServiceSupervisor.create(served, behaviors, dispatcher),
                name,
                DispatcherSelector.fromConfig(SUPERVISOR_DISPATCHER));
    supervisors.put(served, supervisor);
    var unused = context.lifecycle().whenStopped().thenRun(() -> supervisors.remove(served));
    // The actor system may terminate the supervisor before the supervisor can report that it has
    // stopped.
    var unusedTermination =
        environment.system().getWhenTerminated().thenRun(() -> context.lifecycle().markStopped());
  }

  /**
   * Creates the executor of a keyed service. Its periodic check runs as part of the deadline sweep,
   * because the overhead of a dedicated timer would cancel out half of the gain from batching.
   */
  private KeyExecutor newKeyExecutor(ServiceContext service) {
    KeyExecutor executor =
        new KeyExecutor(
            environment.dispatchers().newServiceExecutor(service.name(), service.policy()),
            environment.ticker(),
            environment.sweeper()::armed);
    keyExecutors.add(executor);
    var unused =
        service
            .lifecycle()
            .whenStopped()
            .thenRun(
                () -> {
                  keyExecutors.remove(executor);
                  executor.check();
                });
    return executor;
  }

  /** Runs the periodic check of each keyed service's executor. */
  public void checkKeyExecutors() {
    keyExecutors.forEach(KeyExecutor::check);
  }

  /**
   * Drains a service and then stops its actors. The returned stage completes when the actors have
   * stopped.
   */
  public CompletionStage<Void> withdraw(ServedService<?> served, Duration timeout) {
    served.drain();
    var unused = drainStreams(List.of(served), timeout);
    runWhen(served::isIdle, timeout, () -> stop(served));
    return served.context().lifecycle().whenStopped();
  }

  /**
   * Gives the open streams of the services a grace period and then terminates them. The returned
   * stage completes when the streams have finished or have been terminated.
   */
  public CompletionStage<Void> drainStreams(
      Collection<? extends ServedService<?>> services, Duration timeout) {
    CompletableFuture<Void> drained = new CompletableFuture<>();
    Duration configuredTimeout = environment.streams().drainTimeout();
    Duration gracePeriod = configuredTimeout.compareTo(timeout) < 0 ? configuredTimeout : timeout;
    runWhen(
        () -> services.stream().allMatch(served -> served.openStreams() == 0),
        gracePeriod,
        () -> {
          int open = services.stream().mapToInt(ServedService::openStreams).sum();
          if (open > 0) {
            LOG.info(
                "Streams still open after drain.stream-patience: {}. Reply streams, including"
                    + " downloads, now fail with MESH-DRAINING. Uploads can continue until"
                    + " drain.patience expires",
                open);
          }
          services.forEach(ServedService::terminateStreams);
          drained.complete(null);
        });
    return drained;
  }

  private void stop(ServedService<?> served) {
    served.instances().forEach(instance -> instance.streams().failUploads());
    ActorRef<Command> supervisor = supervisors.get(served);
    if (supervisor != null) {
      supervisor.tell(ServiceSupervisor.Stop.NOW);
    }
  }

  /** Runs an action as soon as the condition is true or the timeout has elapsed. */
  private void runWhen(BooleanSupplier condition, Duration timeout, Runnable action) {
    long startNanos = environment.ticker().nowNanos();
    poll(condition, startNanos, timeout.toNanos(), action);
  }

  private void poll(
      BooleanSupplier condition, long startNanos, long timeoutNanos, Runnable action) {
    long elapsedNanos = environment.ticker().nowNanos() - startNanos;
    if (!condition.getAsBoolean() && elapsedNanos < timeoutNanos) {
      environment.sweeper().schedule(() -> poll(condition, startNanos, timeoutNanos, action));
    } else {
      action.run();
    }
  }
}
