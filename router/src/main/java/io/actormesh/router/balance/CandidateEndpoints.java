package io.actormesh.router.balance;

import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointLoad;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.RoutedCall;
import java.util.random.RandomGenerator;

/**
 * The endpoints from which a picker chooses, addressable by index and by weight. Immutable, and
 * never empty when passed to a picker.
 *
 * <p>Each endpoint owns a segment of the interval [0, 1) whose length is its share of the total
 * weight, so a uniformly distributed point selects endpoints by weight. A guide table divides the
 * interval into one equal bucket per endpoint and stores the first endpoint of each bucket. A
 * lookup therefore takes two steps on average, regardless of the number of endpoints.
 */
public final class CandidateEndpoints {

  private final Endpoint[] endpointArray;
  private final RandomGenerator random;
  private final SlowStart slowStart;
  private final double[] segmentEnds;
  private final int[] guide;
  private final boolean even;
  private final boolean allWeightsZero;

  CandidateEndpoints(EndpointSet endpoints, SlowStartSettings slowStart, RandomGenerator random) {
    this.endpointArray = endpoints.endpoints().toArray(Endpoint[]::new);
    this.random = random;
    this.slowStart = new SlowStart(slowStart, endpoints);
    this.segmentEnds = segmentEnds(endpointArray);
    this.guide = guide(segmentEnds);
    this.even = hasEqualWeights(endpointArray);
    this.allWeightsZero = even && endpointArray.length > 0 && endpointArray[0].weight() == 0;
  }

  /** Returns the number of endpoints, including endpoints that do not accept calls. */
  public int size() {
    return endpointArray.length;
  }

  /** Returns the endpoint at the given index. */
  public Endpoint get(int index) {
    return endpointArray[index];
  }

  /** Returns the weight of the endpoint at the given index, or 1 if all weights are zero. */
  public int weight(int index) {
    return allWeightsZero ? 1 : endpointArray[index].weight();
  }

  /** Returns the weight of the endpoint at the given index as a fraction of the total weight. */
  public double share(int index) {
    if (even) {
      return 1.0 / endpointArray.length;
    }
    return index == 0 ? segmentEnds[0] : segmentEnds[index] - segmentEnds[index - 1];
  }

  /** Returns whether the endpoint may be picked for the call, taking slow start into account. */
  public boolean isEligible(Endpoint endpoint, RoutedCall call) {
    return accepts(endpoint, call) && slowStart.admits(endpoint, call.nowNanos());
  }

  /**
   * Returns whether the endpoint accepts new calls and has not been tried for this call. Slow start
   * is ignored.
   */
  public boolean accepts(Endpoint endpoint, RoutedCall call) {
    return endpoint.selectable() && !call.tried(endpoint);
  }

  /**
   * Returns whether the endpoint is in slow start and does not receive its full share of traffic
   * yet.
   */
  public boolean isInSlowStart(Endpoint endpoint, RoutedCall call) {
    return slowStart.share(endpoint, call.nowNanos()) < 1;
  }

  /** Returns the fraction of its full share that slow start allows an endpoint. */
  double slowStartShare(Endpoint endpoint, long nowNanos) {
    return slowStart.share(endpoint, nowNanos);
  }

  /**
   * Returns the load of the endpoint: {@code (outstandingCalls / weight + utilization) /
   * slowStartShare}. The outstanding calls include calls from other nodes, according to the
   * endpoint's latest load report.
   */
  public double load(Endpoint endpoint, RoutedCall call) {
    long now = call.nowNanos();
    EndpointLoad load = endpoint.load();
    double fullLoad = load.calls(now) / endpoint.weight() + load.busy(now);
    return fullLoad / slowStart.share(endpoint, now);
  }

  /**
   * Returns the index of the endpoint whose segment contains the given point.
   *
   * @param point a value in the interval [0, 1)
   */
  public int indexAt(double point) {
    if (even) {
      return (int) (point * endpointArray.length);
    }
    int index = guide[(int) (point * endpointArray.length)];
    while (segmentEnds[index] <= point) {
      index++;
    }
    return index;
  }

  /** Returns a random index, with a probability proportional to the endpoint's weight. */
  public int randomIndex() {
    return even ? uniformRandomIndex() : indexAt(random.nextDouble());
  }

  /** Returns a uniformly distributed random index. */
  public int uniformRandomIndex() {
    return random.nextInt(endpointArray.length);
  }

  /**
   * Returns a random index that differs from {@code except}, unless there is only one endpoint.
   *
   * @param except the index to exclude, or -1 to exclude no index
   */
  public int randomIndexExcept(int except) {
    if (except < 0 || endpointArray.length == 1) {
      return randomIndex();
    }
    int drawn = even ? except : randomIndex();
    if (drawn == except) {
      // The index is drawn from n - 1 values and then shifted past the excluded index, so that all
      // other indexes are equally likely.
      drawn = random.nextInt(endpointArray.length - 1);
      drawn = drawn >= except ? drawn + 1 : drawn;
    }
    return drawn;
  }

  /** Returns true with the given probability, from 0 to 1. */
  boolean nextBoolean(double probability) {
    return random.nextDouble() < probability;
  }

  /** Returns a random value, for pickers that need randomness other than an index. */
  public long nextLong() {
    return random.nextLong();
  }

  private static boolean hasEqualWeights(Endpoint[] endpointArray) {
    for (Endpoint endpoint : endpointArray) {
      if (endpoint.weight() != endpointArray[0].weight()) {
        return false;
      }
    }
    return true;
  }

  private static double[] segmentEnds(Endpoint[] endpointArray) {
    double[] segmentEnds = new double[endpointArray.length];
    double sum = 0;
    for (int i = 0; i < endpointArray.length; i++) {
      sum += endpointArray[i].weight();
      segmentEnds[i] = sum;
    }
    for (int i = 0; i < endpointArray.length; i++) {
      // The last segment ends at exactly 1, so that rounding errors cannot leave a gap.
      segmentEnds[i] = segmentEnds[i] == sum ? 1 : segmentEnds[i] / sum;
    }
    return segmentEnds;
  }

  private static int[] guide(double[] segmentEnds) {
    int[] guide = new int[segmentEnds.length];
    int index = 0;
    for (int bucket = 0; bucket < guide.length; bucket++) {
      while (segmentEnds[index] <= (double) bucket / guide.length) {
        index++;
      }
      guide[bucket] = index;
    }
    return guide;
  }
}
