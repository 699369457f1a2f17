package io.actormesh.runtime.host.instance;

import io.actormesh.membership.logging.NonBlockingLogger;
import io.actormesh.runtime.host.dispatch.RunningHandler;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.policy.ExecutionModel;
import io.actormesh.runtime.policy.ServicePolicy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * Selects the actor that receives an instance's calls. That is the instance's own actor, unless its
 * handler is blocked for unusually long and the service is stateless. A stand-in from the same
 * factory then continues with the same queue, until the handler returns. This class is thread-safe.
 */
public final class InstanceActors {
  private static final int MAX_STAND_INS = 32;

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(InstanceActors.class);

  /** The threshold while stand-ins exist, when a handler is already known to block. */
  private static final long REPEATED_STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** The wait after a stand-in has failed to start, because the next one probably will too. */
  private static final long START_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** The time after which the factory is assumed to be blocked for the same reason. */
  private static final long START_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final int id;
  private final ServiceContext service;
  private final InstanceLoad load;
  private final TokenIssuer tokens;
  private final InstanceCalls<?> openCalls;
  private final List<InstanceActor> standIns = new CopyOnWriteArrayList<>();
  private final StallThreshold threshold = new StallThreshold();

  /** The rejection for new calls while all actors are stuck and no other can start, or null. */
  private volatile @Nullable Refusal allStuck;

  private volatile boolean anyBlocked;

  // This object's lock guards the following fields.
  private @Nullable InstanceActor own;
  private Runnable spawner = () -> {};
  private boolean starting;
  private long startedNanos;
  private long notBeforeNanos;
  private boolean logged;

  InstanceActors(
      int id,
      ServiceContext service,
      InstanceLoad load,
      TokenIssuer tokens,
      InstanceCalls<?> openCalls) {
    this.id = id;
    this.service = service;
    this.load = load;
    this.tokens = tokens;
    this.openCalls = openCalls;
    this.notBeforeNanos = service.host().ticker().nowNanos();
  }

  /** Sets the action that starts a stand-in asynchronously. */
  public synchronized void setSpawner(Runnable newSpawner) {
    spawner = newSpawner;
  }

  /** Sets the instance's own actor. While it is null, no actor receives calls. */
  synchronized void setOwn(@Nullable InstanceActor actor) {
    own = actor;
    allStuck = null;
    tokens.direct(actor);
  }

  /** Passes over an actor whose handler has stalled. Runs at each sample of the watchdog. */
  public void onStillRunning(InstanceActor actor, RunningHandler handler) {
    long limit = standIns.isEmpty() ? threshold.nanos() : REPEATED_STALL_NANOS;
    if (!actor.isBlocked()
        && (handler.isStuck() || (replacesEarly() && handler.sampleStalledNanos() >= limit))) {
      actor.blockedBy = handler;
      anyBlocked = true;
    }
  }

  private boolean replacesEarly() {
    ServicePolicy policy = service.policy();
    // A stand-in could be assigned to the blocked loop until the service has moved to the pool.
    return policy.execution() != ExecutionModel.EVENT_LOOP
        && (policy.instances() > 1 || policy.throttle().auto().instances());
  }

  /**
   * Records the run time of a call. Returns false if the actor was passed over in the meantime, so
   * that the call has not delayed the queue for that long.
   */
  boolean recordRunTime(InstanceActor actor, long nanos) {
    if (actor.blockedBy == null) {
      threshold.recordRunTime(nanos);
      return true;
    }
    actor.blockedBy = null;
    return standIns.isEmpty();
  }

  /** Selects the actor again, unless no handler has been blocked since the last selection. */
  void update() {
    if (anyBlocked) {
      select();
    }
  }

  /** Returns the rejection for a new call if no actor can run it, or null. */
  @Nullable Refusal checkStuck() {
    if (allStuck != null) {
      select();
    }
    return allStuck;
  }

  private void select() {
    Refusal refusal = selectActor();
    if (refusal != null) {
      openCalls.rejectQueued(refusal);
    }
  }

  /** Directs the tokens to the first free actor. Returns a rejection that has just taken effect. */
  private synchronized @Nullable Refusal selectActor() {
    if (own == null) {
      return null;
    }
    anyBlocked = false;
    InstanceActor free = own;
    if (own.isBlocked()) {
      anyBlocked = true;
      free = standIns.stream().filter(actor -> !actor.isBlocked()).findFirst().orElse(null);
    }
    if (free != null) {
      allStuck = null;
      tokens.direct(free);
      tokens.issue();
      return null;
    }
    boolean wasStuck = allStuck != null;
    boolean stuck =
        !expectStandIn(own) && own.isStuck() && standIns.stream().allMatch(InstanceActor::isStuck);
    allStuck =
        stuck ? RefusalMessages.unhealthy(service.name(), "instance " + id + " is stuck") : null;
    return wasStuck ? null : allStuck;
  }

  /** Starts a stand-in if calls are waiting, and returns whether one can be expected shortly. */
  private boolean expectStandIn(InstanceActor blocked) {
    long now = service.host().ticker().nowNanos();
    if (starting) {
      return now - startedNanos < START_TIMEOUT_NANOS;
    }
    if (standIns.size() >= MAX_STAND_INS || now - notBeforeNanos < 0) {
      return false;
    }
    if (load.queued() > 0) {
      starting = true;
      startedNanos = now;
      logFirstStandIn(blocked.blockedBy);
      spawner.run();
    }
    return true;
  }

  private void logFirstStandIn(@Nullable RunningHandler handler) {
    if (!logged && handler != null) {
      logged = true;
      LOG.warn(
          "A handler of service {} has been blocked in {} for {} ms, so an additional actor serves"
              + " the calls of instance {} until it returns. The actors share no state. If the"
              + " service keeps state in its actor, host it as a singleton or a keyed service.",
          service.name(),
          handler.operation(),
          handler.runningTime().toMillis(),
          id);
    }
  }

  public void onStandInStarted(InstanceActor actor) {
    synchronized (this) {
      starting = false;
      standIns.add(actor);
    }
    select();
  }

  /** Records that a stand-in has terminated before it was ready. */
  public synchronized void onStandInFailedToStart() {
    starting = false;
    notBeforeNanos = service.host().ticker().nowNanos() + START_BACKOFF_NANOS;
  }

  /** Stops sending calls to a stand-in. */
  public void removeStandIn(InstanceActor actor) {
    if (standIns.remove(actor)) {
      select();
    }
  }

  /** Removes a stand-in unless the instance's own actor is blocked, and returns whether it did. */
  public boolean tryRetire(InstanceActor actor) {
    synchronized (this) {
      if (own != null
          && own.isBlocked()
          && standIns.stream().filter(a -> !a.isBlocked()).count() == 1) {
        return false;
      }
    }
    removeStandIn(actor);
    return true;
  }

  /** Returns the actor that currently receives the calls, or null if there is none. */
  public @Nullable ActorRef<RunToken> current() {
    InstanceActor actor = tokens.target();
    return actor == null ? null : actor.ref;
  }
}
