package io.actormesh.testkit;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The seed, the kinds and the services of the faults that {@link
 * MeshCluster#injectFaults(FaultPlan)} injects. A new plan includes all services, and all kinds
 * except outages. Immutable.
 *
 * <p>A seed repeats the faults, but not the thread schedule. A failure that also depends on a race
 * may therefore need several runs with its seed.
 */
public final class FaultPlan {

  static final String SEED_PROPERTY = "mesh-test.seed";

  private final long seed;
  private final Set<FaultKind> kinds;

  /** The selected services, or an empty set for all services. */
  private final Set<String> services;

  private final Duration outage;

  private FaultPlan(long seed, Set<FaultKind> kinds, Set<String> services, Duration outage) {
    this.outage = outage;
    this.seed = seed;
    this.kinds = kinds;
    this.services = services;
  }

  /**
   * Returns a plan with a random seed, or with the value of the system property {@code
   * mesh-test.seed} if it is set.
   *
   * @throws IllegalArgumentException if the property is not an integer
   */
  public static FaultPlan random() {
    String value = System.getProperty(SEED_PROPERTY, "").strip();
    try {
      return seeded(
          value.isEmpty() ? new SecureRandom().nextInt(Integer.MAX_VALUE) : Long.parseLong(value));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          SEED_PROPERTY
              + ": '"
              + value
              + "' (expected: the integer seed that a failed test printed)",
          e);
    }
  }

  /** Returns a plan with the given seed, which the system property does not override. */
  public static FaultPlan seeded(long seed) {
    return new FaultPlan(
        seed, EnumSet.complementOf(EnumSet.of(FaultKind.OUTAGE)), Set.of(), Duration.ofMinutes(20));
  }

  /** Returns a copy that injects only the given kinds of faults. */
  public FaultPlan withKinds(FaultKind first, FaultKind... others) {
    return new FaultPlan(seed, EnumSet.of(first, others), services, outage);
  }

  /**
   * Returns a copy that injects faults only into the named services and topics: into the calls that
   * they receive, their entities and reminders, and the deliveries of the events that they store.
   */
  public FaultPlan withServices(String first, String... others) {
    Set<String> names = new TreeSet<>(List.of(others));
    names.add(first);
    return new FaultPlan(seed, kinds, names, outage);
  }

  /**
   * Returns a copy that also injects {@linkplain FaultKind#OUTAGE outages}.
   *
   * @param duration the length of each outage on the application clock. If {@link #withKinds}
   *     selects outages, the default is 20 minutes
   */
  public FaultPlan withOutages(Duration duration) {
    if (duration.isNegative() || duration.isZero()) {
      throw new IllegalArgumentException("duration: " + duration + " (expected: > 0)");
    }
    return new FaultPlan(
        seed, EnumSet.of(FaultKind.OUTAGE, kinds.toArray(FaultKind[]::new)), services, duration);
  }

  Duration outage() {
    return outage;
  }

  long seed() {
    return seed;
  }

  Set<String> services() {
    return services;
  }

  boolean includes(FaultKind kind, String service) {
    return kinds.contains(kind) && (services.isEmpty() || services.contains(service));
  }
}
