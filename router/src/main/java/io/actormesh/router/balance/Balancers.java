package io.actormesh.router.balance;

import io.actormesh.router.Endpoint;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * A factory that creates balancers by name. To add an algorithm, implement {@link Balancer} and
 * register it in this class.
 */
public final class Balancers {

  private static final Map<String, Function<BalanceSettings, Balancer>> BY_NAME =
      new TreeMap<>(
          Map.of(
              Adaptive.NAME, settings -> new Adaptive(settings.choices()),
              PeakEwma.NAME, settings -> new PeakEwma(settings.choices()),
              LeastRequest.NAME, settings -> new LeastRequest(settings.choices()),
              RoundRobin.NAME, settings -> new RoundRobin(),
              WeightedRoundRobin.NAME, settings -> new WeightedRoundRobin(),
              RingHash.NAME, settings -> new RingHash(settings.hashBalanceFactor()),
              Maglev.NAME, settings -> new Maglev(settings.hashBalanceFactor()),
              WeightedRandom.NAME, settings -> new WeightedRandom()));

  private final RandomGenerator random;

  /**
   * Creates a factory whose balancers use the given random number generator.
   *
   * @param random a thread-safe random number generator
   */
  public Balancers(RandomGenerator random) {
    this.random = random;
  }

  /** Returns the random number generator that the balancers use. */
  public RandomGenerator random() {
    return random;
  }

  /** Returns the names of the available algorithms. */
  public static Set<String> names() {
    return Set.copyOf(BY_NAME.keySet());
  }

  /**
   * Creates the balancer described by the settings.
   *
   * @throws IllegalArgumentException if the algorithm is unknown
   */
  public ServiceBalancer create(BalanceSettings settings) {
    return create(settings, name -> Optional.empty());
  }

  /**
   * Creates the balancer described by the settings.
   *
   * @param groups resolves a group name in the settings to a predicate that matches the group's
   *     endpoints
   * @throws IllegalArgumentException if the algorithm is unknown
   */
  public ServiceBalancer create(
      BalanceSettings settings, Function<String, Optional<Predicate<Endpoint>>> groups) {
    var factory = BY_NAME.get(settings.algorithm());
    if (factory == null) {
      throw new IllegalArgumentException(
          "algorithm: " + settings.algorithm() + " (expected: one of " + BY_NAME.keySet() + ")");
    }
    return new ServiceBalancer(settings, factory.apply(settings), groups, random);
  }
}
