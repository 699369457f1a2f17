package io.actormesh.router.balance;

import io.actormesh.router.Endpoint;
import io.actormesh.router.Endpoint.EndpointInfo;
import io.actormesh.router.EndpointId;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.EndpointState;
import io.actormesh.router.LocalInstance;
import io.actormesh.router.NodeHealth;
import io.actormesh.router.RoutedCall;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Creates endpoints and calls for balancer tests. Each endpoint is on a separate node. */
public final class TestEndpoints {

  private TestEndpoints() {}

  /** Returns {@code size} ready endpoints labeled {@code n/0}, {@code n/1} and so on. */
  public static List<Endpoint> ready(int size) {
    return IntStream.range(0, size).mapToObj(number -> endpoint(number, "", 1)).toList();
  }

  /** Returns a ready endpoint with the given zone and weight. */
  public static Endpoint endpoint(int number, String zone, int weight) {
    return new Endpoint(
        new EndpointId("127.0.0.1:" + number, 1, number),
        new EndpointInfo("n/" + number, EndpointState.READY, "", false, zone, "", Map.of(), weight),
        new NodeHealth());
  }

  /** Returns an endpoint like the given one, but in the caller's JVM. */
  public static Endpoint local(Endpoint endpoint, @Nullable LocalInstance instance) {
    EndpointInfo info = endpoint.info();
    Endpoint local =
        endpoint.with(
            new EndpointInfo(
                info.label(), info.state(), "", true, info.zone(), "", Map.of(), info.weight()));
    local.load().setLocalInstance(instance);
    return local;
  }

  /** Returns candidates that use a random generator with the given seed. */
  public static CandidateEndpoints candidates(List<Endpoint> endpoints, long seed) {
    return new CandidateEndpoints(
        new EndpointSet(1, endpoints), SlowStartSettings.DEFAULTS, new SplittableRandom(seed));
  }

  /** Returns a call that has already tried the endpoints that match {@code tried}. */
  public static RoutedCall call(long nowNanos, long key, Predicate<Endpoint> tried) {
    return new RoutedCall() {
      @Override
      public long nowNanos() {
        return nowNanos;
      }

      @Override
      public boolean tried(Endpoint endpoint) {
        return tried.test(endpoint);
      }

      @Override
      public long key() {
        return key;
      }
    };
  }

  /**
   * Returns the first attempt of a call, which may be retried on another endpoint if {@code
   * repeatable} is true.
   */
  public static RoutedCall call(long nowNanos, boolean repeatable) {
    return new RoutedCall() {
      @Override
      public long nowNanos() {
        return nowNanos;
      }

      @Override
      public boolean tried(Endpoint endpoint) {
        return false;
      }

      @Override
      public long key() {
        return 0;
      }

      @Override
      public boolean repeatable() {
        return repeatable;
      }
    };
  }
}
