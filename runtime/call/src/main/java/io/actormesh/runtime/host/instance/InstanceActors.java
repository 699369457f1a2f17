package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.host.dispatch.BlockingPool;
import io.actormesh.runtime.host.dispatch.RunningHandler;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.policy.ExecutionModel;
import io.actormesh.runtime.policy.ServiceModes;
import io.actormesh.runtime.telemetry.HardLimitUsage;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;

/**
 * The actors of an instance. Besides its own actor, a stateless instance that consists of functions
 * has as many extra actors as its {@link WorkerCount} demands. They share one behavior, and take
 * their calls from one queue. A surplus actor gets no calls, but runs until the service stops. This
 * class is thread-safe.
 */
public final class InstanceActors {
  static final int MAX_ACTORS = 200;
  private static final int CORES = Runtime.getRuntime().availableProcessors();
  private static final int BUSY_PERMILLE = 700;
  private static final NonBlockingLogger LOG = NonBlockingLogger.of(InstanceActors.class);

  /** The time after which a computation holds up the queue like a wait. */
  private static final Duration LONG_COMPUTATION = Duration.ofSeconds(2);

  /** The wait after an actor has failed to start, because the next one probably will too. */
  private static final long START_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** The time after which the factory is assumed to be blocked for the same reason. */
  private static final long START_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final ServiceContext service;
  private final InstanceLoad load;
  private final TokenIssuer tokens;
  private final Refusal stuck;
  private volatile boolean allStuck;

  /** The behavior that the extra actors share, or null if the service is an ordinary actor. */
  private volatile @Nullable Behavior<?> functions;

  // This object's lock guards the following fields.
  private final WorkerCount count = new WorkerCount();
  private final Map<ActorRef<?>, InstanceActor> extras = new LinkedHashMap<>();
  private final Set<ActorRef<?>> started = new HashSet<>();
  private @Nullable InstanceActor own;
  private Runnable spawner = () -> {};
  private int starting;
  private int samples;
  private long sampledNanos;
  private long startedNanos;
  private long notBeforeNanos;

  InstanceActors(int id, ServiceContext service, InstanceLoad load, TokenIssuer tokens) {
    this.service = service;
    this.load = load;
    this.tokens = tokens;
    this.stuck = RefusalMessages.unhealthy(service.name(), "instance " + id + " is stuck");
    this.notBeforeNanos = service.host().ticker().nowNanos();
    this.sampledNanos = notBeforeNanos;
  }

  /** Sets the action that starts an extra actor asynchronously. */
  public synchronized void setSpawner(Runnable newSpawner) {
    spawner = newSpawner;
  }

  /** Records the behavior of the instance's own actor, with and without its interceptors. */
  public void onBehaviorStarted(Behavior<?> behavior, Behavior<?> innermost) {
    functions = behavior instanceof ConcurrentBehavior && !service.leased() ? behavior : null;
    if (innermost instanceof ConcurrentBehavior && functions == null && !service.leased()) {
      LOG.warn(
          "Service {} runs its functions as an ordinary actor, because an interceptor such as Behaviors.supervise wraps them. Remove it, so that they run concurrently.",
          service.name());
    }
  }

  @SuppressWarnings("unchecked") // The behavior is that of this instance's own actor.
  public <C> @Nullable Behavior<C> functions() {
    return (Behavior<C>) functions;
  }

  /** Returns whether calls should stay in this JVM. An actor's work may outlast its replies. */
  boolean isPreferredLocally() {
    return functions != null || ServiceModes.prefersLocalActors(service.policy());
  }

  /** Names the setting that would help, if a rejection is due to a single busy actor. */
  Refusal withAdvice(Refusal refusal) {
    boolean busy =
        load.utilizationPermille() >= BUSY_PERMILLE
            || tokens.targets().stream().anyMatch(actor -> actor.handler() != null);
    return busy && !mayGrow() && !service.leased()
        ? RefusalMessages.ofBusyActor(refusal, service.name())
        : refusal;
  }

  synchronized boolean isGrowing() {
    return count.isGrowing();
  }

  private boolean mayGrow() {
    return functions != null;
  }

  /** Sets the instance's own actor. While it is null, no actor receives calls. */
  synchronized void setOwn(@Nullable InstanceActor actor) {
    own = actor;
    direct();
  }

  /** Records the run time of a call, and returns the number of actors that share the calls. */
  synchronized int recordRunTime(long nanos) {
    count.onCompleted(nanos);
    return Math.max(1, tokens.targets().size());
  }

  /**
   * Adapts the number of actors after a sample of the watchdog. Returns whether the samples must
   * continue without calls, so that the number can fall.
   */
  synchronized boolean update(long now) {
    List<InstanceActor> active = tokens.targets();
    int max = maxActors(now);
    if (mayGrow() && !active.isEmpty()) {
      int queued = tokens.runnableCalls();

      boolean blocked = (queued > 0 || active.size() > 1) && isNextBlocked(active, queued > 0);
      int busy = (int) active.stream().filter(actor -> actor.handler() != null).count();
      var sample = new WorkerCount.Sample(active.size(), busy, blocked, queued, max);
      count.onSample(sample, load.queueAgeNanos(), CORES, now - sampledNanos);
      sampledNanos = now;
      start(Math.min(queued, Math.min(max, count.value()) - 1 - extras.size()) - starting, now);
      if (active.size() != Math.min(count.value(), 1 + extras.size())) {
        direct();
      }
    }
    allStuck = active.size() >= max && areAllStuck();
    return count.value() > 1 && !active.isEmpty();
  }

  /** Examines one actor in turn, so that the cost of a sample does not grow with their number. */
  private boolean isNextBlocked(List<InstanceActor> active, boolean backlog) {
    RunningHandler handler = null;
    // An actor that runs no handler despite a backlog lacks a thread, which more actors cannot fix.
    for (int left = backlog ? 1 : active.size(); handler == null && left > 0; left--) {
      handler = active.get(Math.floorMod(samples++, active.size())).handler();
    }
    return handler != null
        && (handler.isBlocked() || handler.runningTime().compareTo(LONG_COMPUTATION) > 0);
  }

  private int maxActors(long now) {
    if (!mayGrow()
        || now - notBeforeNanos < 0
        || (starting > 0 && now - startedNanos > START_TIMEOUT_NANOS)) {
      return 1 + extras.size();
    }
    BlockingPool pool = boundedPool();
    int max = pool == null ? MAX_ACTORS + stuckFunctions() : pool.threads();
    // An overdue call loses its permit, although its function may still occupy a dependency.
    return (int) Math.min(max, load.permits().limit());
  }

  /**
   * Returns the number of stuck functions that are replaced. A one-way function keeps its place,
   * because it may outlast the deadline by design.
   */
  private int stuckFunctions() {
    if (1 + extras.size() < MAX_ACTORS) {
      return 0;
    }
    long found = tokens.targets().stream().filter(InstanceActor::isStuckInRequest).count();
    return (int) Math.min(found, BlockingPool.MAX_REPLACED_THREADS);
  }

  private @Nullable BlockingPool boundedPool() {
    BlockingPool pool =
        service.policy().execution() == ExecutionModel.BLOCKING
            ? service.host().dispatchers().blockingPool(service.name())
            : null;
    return pool == null || pool.isVirtual() ? null : pool;
  }

  /** Returns the number of functions that may block concurrently. */
  int maxThreads() {
    BlockingPool pool = boundedPool();
    return pool == null ? MAX_ACTORS : pool.configuredThreads();
  }

  /** Returns whether the application has limited the number of concurrent calls. */
  boolean hasConfiguredLimit() {
    return boundedPool() != null || !load.permits().isDefault();
  }

  /**
   * Returns whether nested calls may run on {@link ReservedThreads}. They then exceed a configured
   * limit even if their caller does not wait for them, because the node cannot observe that.
   */
  boolean mayReserveThreads() {
    return functions() != null
        && (service.host().dispatchers().limits().exemptsNestedCalls() || !hasConfiguredLimit());
  }

  private void start(int actors, long now) {
    for (int i = 0; i < actors; i++) {
      starting++;
      startedNanos = now;
      spawner.run();
    }
  }

  private void direct() {
    tokens.direct(
        own == null
            ? List.of()
            : Stream.concat(Stream.of(own), extras.values().stream())
                .limit(count.value())
                .toList());
  }

  /** Returns the rejection for a call if all actors are stuck and no other can start, or null. */
  public @Nullable Refusal checkStuck() {
    return allStuck && areAllStuck() ? stuck : null;
  }

  private boolean areAllStuck() {
    List<InstanceActor> active = tokens.targets();
    return !active.isEmpty()
        && active.get(0).isStuck()
        && active.stream().allMatch(InstanceActor::isStuck);
  }

  /** Records that an extra actor can receive calls. */
  public synchronized void onExtraStarted(InstanceActor actor) {
    starting--;
    extras.put(actor.ref(), actor);
    started.add(actor.ref());
    direct();
    tokens.issue();
  }

  /** Records that an extra actor has terminated, possibly before it was ready. */
  public synchronized void onExtraTerminated(ActorRef<?> actor) {
    remove(actor);
    if (!started.remove(actor)) {
      starting--;
      notBeforeNanos = service.host().ticker().nowNanos() + START_BACKOFF_NANOS;
    }
  }

  /** Stops sending calls to an extra actor that is stopping. */
  public synchronized void remove(ActorRef<?> actor) {
    extras.remove(actor);
    direct();
  }

  /** Returns the number of actors as a limit, unless the instance has only its own. */
  synchronized Optional<HardLimitUsage> usage() {
    return extras.isEmpty()
        ? Optional.empty()
        : Optional.of(new HardLimitUsage("instances", maxActors(sampledNanos), 1 + extras.size()));
  }

  /** Returns the actor that is most likely to handle a message soon, if any receives calls. */
  public Optional<ActorRef<RunToken>> current() {
    return tokens.targets().stream()
        .min(Comparator.comparing(actor -> actor.handler() != null))
        .map(InstanceActor::ref);
  }
}
