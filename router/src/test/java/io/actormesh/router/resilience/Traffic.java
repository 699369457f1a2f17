package io.actormesh.router.resilience;

import io.actormesh.router.AttemptResult;
import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.balance.BalanceSettings;
import io.actormesh.router.balance.Balancers;
import io.actormesh.router.balance.Picker;
import io.actormesh.router.balance.ServiceBalancer;
import io.actormesh.router.balance.TestEndpoints;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;

/** Simulates one caller that calls a service at a constant rate in virtual time. */
final class Traffic implements EjectionListener {

  final List<Endpoint> endpoints;
  final OutlierDetector detector;
  final List<String> events = new ArrayList<>();
  final List<EjectionCause> causes = new ArrayList<>();
  private final VirtualTime clock = VirtualTime.startingAt(0);
  private final ServiceBalancer balancer;
  private final Picker picker;
  private final long intervalNanos;

  Traffic(int endpoints, int callsPerSecond, BalanceSettings balance) {
    this(TestEndpoints.ready(endpoints), callsPerSecond, balance);
  }

  Traffic(List<Endpoint> endpoints, int callsPerSecond, BalanceSettings balance) {
    this.endpoints = endpoints;
    this.intervalNanos = 1_000_000_000L / callsPerSecond;
    EndpointSet set = new EndpointSet(1, this.endpoints);
    SplittableRandom random = new SplittableRandom(42);
    this.balancer = new Balancers(random).create(balance);
    this.picker = balancer.newPicker(set);
    this.detector = new OutlierDetector(random, this);
    detector.update(EjectionSettings.DEFAULTS, set, List.of(set));
  }

  /**
   * Sends calls for the given time and returns the number of calls per endpoint. Each call
   * completes in half the interval between calls.
   */
  int[] run(Duration time, Function<Endpoint, AttemptResult> service) {
    return run(time, service, endpoint -> Duration.ofNanos(intervalNanos / 2));
  }

  /** Sends calls for the given time and returns the number of calls per endpoint. */
  int[] run(
      Duration time,
      Function<Endpoint, AttemptResult> service,
      Function<Endpoint, Duration> latency) {
    int[] calls = new int[endpoints.size()];
    for (long end = nowNanos() + time.toNanos();
        nowNanos() < end;
        advance(Duration.ofNanos(intervalNanos))) {
      Endpoint endpoint = call(true);
      calls[endpoint.id().instance()]++;
      endpoint.load().begin();
      long startNanos = nowNanos();
      long endNanos = startNanos + latency.apply(endpoint).toNanos();
      AttemptResult result = service.apply(endpoint);
      clock.after(endNanos - startNanos, () -> complete(endpoint, result, startNanos, endNanos));
    }
    return calls;
  }

  /** Picks the endpoint for a new call, preferring an ejected endpoint that is due for a probe. */
  Endpoint call(boolean repeatable) {
    RoutedCall call = TestEndpoints.call(nowNanos(), repeatable);
    Optional<Endpoint> probe = detector.claimProbe(call, picker::admits);
    return probe.or(() -> picker.pick(call)).orElseThrow();
  }

  private void complete(Endpoint endpoint, AttemptResult result, long startNanos, long endNanos) {
    endpoint.load().end();
    balancer.onAttemptCompleted(endpoint, result, endNanos - startNanos, 0, endNanos);
    detector.onAttemptCompleted(endpoint, result, endNanos - startNanos, endNanos);
  }

  /** Advances the clock and completes the calls that finish during that time. */
  void advance(Duration time) {
    clock.advance(time);
  }

  /** Advances the clock to the end of the given endpoint's ejection time. */
  void advanceUntilProbeIsDue(int endpoint) {
    clock.advanceTo(endpoints.get(endpoint).ejection().state().untilNanos());
  }

  long nowNanos() {
    return clock.nowNanos();
  }

  long ejectedCount() {
    return endpoints.stream().filter(endpoint -> endpoint.ejection().ejected()).count();
  }

  @Override
  public void onEjected(Endpoint endpoint, EjectionCause cause) {
    events.add(endpoint + " ejected");
    causes.add(cause);
  }

  @Override
  public void onReadmitted(Endpoint endpoint) {
    events.add(endpoint + " readmitted");
  }

  @Override
  public void onPanicModeChanged(boolean panicMode) {
    events.add(panicMode ? "panic" : "panic ended");
  }
}
