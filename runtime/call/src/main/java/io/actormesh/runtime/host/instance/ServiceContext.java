package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.policy.AutoLimits;
import io.actormesh.runtime.policy.PublishedPolicy;
import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.runtime.telemetry.PersistenceStats;
import io.actormesh.throttle.share.SharedLimit;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The collaborators and counters that the instances of a hosted service share. This class is
 * thread-safe.
 */
public final class ServiceContext {
  /** The kind of behavior that the service's actors are known to have. */
  private enum Storage {
    /** The service is keyed, and no entity has started on this node. */
    UNKNOWN,
    MEMORY,
    DURABLE
  }

  /** The lease check of a stateless service, which may always run. */
  public static final BooleanSupplier NO_LEASE = () -> true;

  private final String name;
  private final String schema;
  private final PublishedPolicy policy;
  private final HostEnvironment host;
  private final ServiceLifecycle lifecycle;
  private final ServedLimits limits;
  private final BooleanSupplier leaseCheck;
  private final boolean keyed;
  private final PersistenceStats persistence;
  private final ExceptionLog exceptions;
  private volatile Storage storage;
  private volatile boolean draining;
  private volatile @Nullable Refusal suspension;

  /**
   * Creates the context of a service.
   *
   * @param leaseCheck returns whether this node holds the lease and may therefore start calls, or
   *     is {@link #NO_LEASE}
   * @param keyed whether each call is delivered to the entity of its key
   */
  public ServiceContext(
      String name,
      String schema,
      PublishedPolicy policy,
      HostEnvironment host,
      ServiceLifecycle lifecycle,
      BooleanSupplier leaseCheck,
      boolean keyed) {
    this.leaseCheck = leaseCheck;
    this.keyed = keyed;
    this.storage = keyed ? Storage.UNKNOWN : Storage.MEMORY;
    this.persistence = new PersistenceStats(name, host.ticker());
    this.exceptions = new ExceptionLog(host.ticker());
    this.name = name;
    this.schema = schema;
    this.policy = policy;
    this.host = host;
    this.lifecycle = lifecycle;
    this.limits = new ServedLimits(host.access(), host.ticker().nowNanos());
  }

  public String name() {
    return name;
  }

  public String schema() {
    return schema;
  }

  /** Returns the currently effective policy. */
  public ServicePolicy policy() {
    return policy.current();
  }

  public HostEnvironment host() {
    return host;
  }

  public ServiceLifecycle lifecycle() {
    return lifecycle;
  }

  /** Returns the call limits that apply across all instances of the service on this node. */
  public ServedLimits limits() {
    return limits;
  }

  public boolean draining() {
    return draining;
  }

  public void drain() {
    draining = true;
  }

  /** Returns whether the service is keyed or a singleton, and so runs only under a lease. */
  public boolean leased() {
    return !NO_LEASE.equals(leaseCheck);
  }

  public boolean keyed() {
    return keyed;
  }

  /** Returns whether the acknowledgement of a one-way call may have to wait for a commit. */
  boolean mayBeDurable() {
    return storage != Storage.MEMORY;
  }

  /** Records that the service declares stored types or has a persistent actor. */
  public void markDurable() {
    if (storage != Storage.DURABLE) {
      synchronized (this) {
        storage = Storage.DURABLE;
      }
    }
  }

  /** Records that an actor is not persistent. Returns true if no actor had started before. */
  public boolean tryMarkInMemory() {
    if (storage != Storage.UNKNOWN) {
      return false;
    }
    synchronized (this) {
      boolean first = storage == Storage.UNKNOWN;
      if (first) {
        storage = Storage.MEMORY;
      }
      return first;
    }
  }

  /**
   * Returns the rejection for new calls while the service is suspended or this node does not hold
   * the lease, or null otherwise.
   */
  public @Nullable Refusal suspension() {
    return leaseCheck.getAsBoolean() ? suspension : RefusalMessages.leaseNotHeld(name);
  }

  /**
   * Returns whether this node currently holds the lease to run the service. Always returns true for
   * a stateless service.
   */
  public boolean holdsLease() {
    return leaseCheck.getAsBoolean();
  }

  public void suspend(@Nullable Refusal refusal) {
    suspension = refusal;
  }

  public void publishChange(int instance, InstanceChange.State state) {
    host.instanceListener().accept(new InstanceChange(name, schema, instance, state));
  }

  public PersistenceStats persistence() {
    return persistence;
  }

  /** Creates a limit that follows a {@code throttle} setting of this service. */
  public SharedLimit newLimit(
      String setting, ToLongFunction<ServicePolicy.Throttle> value, AutoLimits.Setting auto) {
    return new SharedLimit(
        setting,
        () -> value.applyAsLong(policy().throttle()),
        () -> policy().throttle().auto().has(auto),
        host.observer()::onLimitHeld);
  }

  public ExceptionLog exceptions() {
    return exceptions;
  }
}
