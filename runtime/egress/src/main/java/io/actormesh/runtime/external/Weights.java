package io.actormesh.runtime.external;

/** Converts the weights of a discovery source to the weights of endpoints. */
final class Weights {

  /** The largest weight that the balancers are designed for. */
  private static final long MAX_WEIGHT = 1000;

  private Weights() {}

  /**
   * Scales a weight down if the largest weight exceeds 1,000. A positive weight stays positive.
   *
   * @param largest the largest of the weights that share the traffic
   */
  static int scale(long weight, long largest) {
    return (int) (largest <= MAX_WEIGHT ? weight : (weight * MAX_WEIGHT + largest - 1) / largest);
  }
}
