package io.actormesh.router.balance;

import io.actormesh.router.CallAttribute;
import java.util.Optional;

/**
 * The load balancing settings of a service.
 *
 * @param algorithm the name of the balancer, one of {@link Balancers#names()}
 * @param choices the number of endpoints that a power-of-choices balancer samples for each pick,
 *     from 2 to 10
 * @param key the call attribute that hash-based balancers use as the routing key, or empty if calls
 *     have no key
 * @param hashBalanceFactor the maximum load of an endpoint, as a percentage of the mean load,
 *     before calls for its keys overflow to other endpoints; greater than 100
 * @param slowStart the settings for ramping up traffic to endpoints that have just become ready
 * @param locality the settings for preferring nearby endpoints
 * @param subsetSize the minimum number of nodes among which a caller balances the calls to a
 *     service that has more than twice as many nodes, or 0 to disable subsetting
 */
public record BalanceSettings(
    String algorithm,
    int choices,
    Optional<CallAttribute> key,
    int hashBalanceFactor,
    SlowStartSettings slowStart,
    LocalitySettings locality,
    int subsetSize) {

  public static final int DEFAULT_SUBSET_SIZE = 12;

  /** The default settings. */
  public static final BalanceSettings DEFAULTS =
      new BalanceSettings(
          Adaptive.NAME,
          2,
          Optional.empty(),
          150,
          SlowStartSettings.DEFAULTS,
          LocalitySettings.DEFAULTS,
          DEFAULT_SUBSET_SIZE);

  /** Returns a copy of these settings with the given subset size. */
  public BalanceSettings withSubsetSize(int size) {
    return new BalanceSettings(
        algorithm, choices, key, hashBalanceFactor, slowStart, locality, size);
  }

  /** Returns a copy of these settings with the given balancer. */
  public BalanceSettings withAlgorithm(String name) {
    return new BalanceSettings(
        name, choices, key, hashBalanceFactor, slowStart, locality, subsetSize);
  }
}
