package io.actormesh.router.simulation;

import io.actormesh.router.AttemptResult;
import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.balance.Picker;
import io.actormesh.router.balance.ServiceBalancer;
import io.actormesh.router.simulation.VirtualServer.Report;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * A simulated calling node, which has its own endpoint list and picker. A failed call is retried on
 * up to two other endpoints.
 */
final class VirtualCaller {

  private static final int MAX_ATTEMPTS = 3;

  private final SeededTime time;
  private final List<VirtualServer> servers;
  private final ServiceBalancer balancer;
  private final Latencies latencies;
  private final String zone;
  private final BitSet calledServers = new BitSet();
  private Picker picker;
  private double perSecond;
  private long attempts;
  private long crossZoneAttempts;
  private long localAttempts;

  VirtualCaller(
      SeededTime time,
      List<VirtualServer> servers,
      EndpointSet endpoints,
      ServiceBalancer balancer,
      Latencies latencies) {
    this.time = time;
    this.servers = servers;
    this.balancer = balancer;
    this.latencies = latencies;
    this.zone = endpoints.callerLocality().zone();
    this.picker = balancer.newPicker(endpoints);
  }

  /** Returns the number of different servers that were called since the previous invocation. */
  int takeCalledServerCount() {
    int count = calledServers.cardinality();
    calledServers.clear();
    return count;
  }

  void setPicker(Picker picker) {
    this.picker = picker;
  }

  /** Changes the mean rate of open-loop traffic. */
  void setRate(double perSecond) {
    this.perSecond = perSecond;
  }

  long attempts() {
    return attempts;
  }

  /** Returns the number of attempts that were sent to servers in other zones. */
  long crossZoneAttempts() {
    return crossZoneAttempts;
  }

  long localAttempts() {
    return localAttempts;
  }

  /** Sends a batch of concurrent calls at regular intervals. */
  void startFanOuts(int calls, long intervalNanos) {
    for (int i = 0; i < calls; i++) {
      new Call(() -> {}).attempt();
    }
    time.after(intervalNanos, () -> startFanOuts(calls, intervalNanos));
  }

  /** Starts open-loop traffic: calls are sent at the given mean rate, regardless of replies. */
  void startOpenLoop(double perSecond) {
    setRate(perSecond);
    scheduleNextCall();
  }

  private void scheduleNextCall() {
    time.after(
        time.exponential(SeededTime.SECOND / perSecond),
        () -> {
          new Call(() -> {}).attempt();
          scheduleNextCall();
        });
  }

  /**
   * Starts closed-loop traffic: each reply triggers the next call, so {@code outstanding} calls are
   * always in flight.
   */
  void startClosedLoop(int outstanding) {
    for (int i = 0; i < outstanding; i++) {
      time.after(time.exponential(SeededTime.MILLI), this::next);
    }
  }

  private void next() {
    new Call(this::next).attempt();
  }

  private final class Call implements RoutedCall {

    private final long startNanos = time.nowNanos();
    private final Runnable onComplete;
    private final List<Endpoint> tried = new ArrayList<>(1);

    Call(Runnable onComplete) {
      this.onComplete = onComplete;
    }

    void attempt() {
      long sentNanos = time.nowNanos();
      Endpoint endpoint = picker.pick(this).orElseThrow();
      endpoint.load().begin();
      attempts++;
      calledServers.set(endpoint.id().instance());
      crossZoneAttempts += endpoint.info().zone().equals(zone) ? 0 : 1;
      VirtualServer server = servers.get(endpoint.id().instance());
      VirtualServer.ReplyListener listener =
          (result, report) -> onAttemptCompleted(endpoint, result, report, sentNanos);
      if (endpoint.info().local()) {
        localAttempts++;
        server.sendLocally(listener);
      } else {
        server.send(listener);
      }
    }

    private void onAttemptCompleted(
        Endpoint endpoint, AttemptResult result, Report report, long sentNanos) {
      long now = time.nowNanos();
      endpoint.load().reported(report.calls(), now);
      endpoint.load().busy(report.queueAgeMicros(), report.utilizationPermille(), now);
      endpoint.load().end();
      balancer.onAttemptCompleted(endpoint, result, now - sentNanos, 0, now);
      tried.add(endpoint);
      if (result != AttemptResult.ANSWERED
          && result != VirtualServer.TIMED_OUT
          && tried.size() < Math.min(MAX_ATTEMPTS, servers.size())) {
        attempt();
      } else {
        latencies.add(now - startNanos);
        onComplete.run();
      }
    }

    @Override
    public long nowNanos() {
      return time.nowNanos();
    }

    @Override
    public boolean tried(Endpoint endpoint) {
      return tried.contains(endpoint);
    }

    @Override
    public long key() {
      return 0;
    }
  }
}
