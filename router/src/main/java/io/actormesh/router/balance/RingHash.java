package io.actormesh.router.balance;

/**
 * A ring hash balancer. Adding or removing an endpoint remaps only the keys of that endpoint.
 *
 * <p>See David Karger et al., "Consistent Hashing and Random Trees", 1997.
 */
public final class RingHash implements Balancer {

  /** The name of this balancer in the configuration. */
  public static final String NAME = "ring-hash";

  private final int hashBalanceFactor;

  /**
   * Creates a balancer.
   *
   * @param hashBalanceFactor the maximum load of an endpoint as a percentage of the mean load;
   *     greater than 100
   */
  public RingHash(int hashBalanceFactor) {
    this.hashBalanceFactor = hashBalanceFactor;
  }

  @Override
  public boolean isKeyBased() {
    return true;
  }

  @Override
  public Picker newPicker(CandidateEndpoints candidates) {
    return new ConsistentHashPicker(candidates, new HashRing(candidates), hashBalanceFactor);
  }
}
