package io.actormesh.router.simulation;

import io.actormesh.router.AttemptResult;
import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.balance.BalanceSettings;
import io.actormesh.router.balance.Balancers;
import io.actormesh.router.balance.Picker;
import io.actormesh.router.balance.ServiceBalancer;
import io.actormesh.router.balance.TestEndpoints;
import io.actormesh.router.resilience.BudgetSettings;
import io.actormesh.router.resilience.Hedger;
import io.actormesh.router.resilience.RetryBudget;
import io.actormesh.router.simulation.VirtualServer.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * A simulated calling node whose requests each wait for 100 concurrent calls. It runs the default
 * balancer, {@link Hedger} and {@link RetryBudget}. Losing attempts are not canceled, so the
 * simulation overstates the load that hedging causes.
 */
final class FanOutCaller {

  static final int WIDTH = 100;

  private static final long DEADLINE_NANOS = 15 * SeededTime.SECOND;

  /** The values of {@code hedge-after} and {@code max-attempts}. A percentile of 0 means off. */
  record Policy(String name, double percentile, int maxAttempts) {}

  private final SeededTime time;
  private final List<VirtualServer> servers;
  private final Policy policy;
  private final LongSupplier replyDelayNanos;
  private final ServiceBalancer balancer;
  private final Picker picker;
  private final RetryBudget budget = new RetryBudget(0);
  private final Hedger hedger = new Hedger(budget, 0);
  private final Latencies latencies = new Latencies();
  private long calls;
  private long hedges;

  /**
   * Creates a caller.
   *
   * @param replyDelayNanos returns an additional delay for each reply, which occupies no slot
   */
  FanOutCaller(
      SeededTime time, List<VirtualServer> servers, Policy policy, LongSupplier replyDelayNanos) {
    this.time = time;
    this.servers = servers;
    this.policy = policy;
    this.replyDelayNanos = replyDelayNanos;
    this.balancer =
        new Balancers(time.random().split())
            .create(BalanceSettings.DEFAULTS, group -> Optional.empty());
    this.picker = balancer.newPicker(new EndpointSet(1, TestEndpoints.ready(servers.size())));
  }

  /** Returns the latencies of whole requests. */
  Latencies latencies() {
    return latencies;
  }

  double extraCallsPercent() {
    return 100.0 * hedges / calls;
  }

  void resetCounts() {
    latencies.reset();
    calls = 0;
    hedges = 0;
  }

  /** Starts open-loop requests with Poisson arrivals. */
  void start(double perSecond) {
    time.after(
        time.exponential(SeededTime.SECOND / perSecond),
        () -> {
          Request request = new Request();
          for (int i = 0; i < WIDTH; i++) {
            new Call(request).start();
          }
          start(perSecond);
        });
  }

  private final class Request {
    private final long startNanos = time.nowNanos();
    private int pending = WIDTH;
  }

  private final class Call implements RoutedCall {

    private final Request request;
    private final List<Endpoint> tried = new ArrayList<>(1);
    private long delayNanos;
    private int skips;
    private boolean completed;

    Call(Request request) {
      this.request = request;
    }

    void start() {
      calls++;
      send(picker.pick(this).orElseThrow());
      delayNanos =
          policy.percentile() == 0 ? Hedger.NO_DELAY : hedger.delayNanos(policy.percentile());
      scheduleHedge();
    }

    private void scheduleHedge() {
      if (delayNanos != Hedger.NO_DELAY && tried.size() < policy.maxAttempts()) {
        time.after(Hedger.nextDelayNanos(delayNanos, skips), this::hedge);
      }
    }

    private void hedge() {
      if (completed) {
        return;
      }
      long now = time.nowNanos();
      Endpoint endpoint = picker.pick(this).orElseThrow();
      long remainingNanos = request.startNanos + DEADLINE_NANOS - now;
      if (hedger.decide(endpoint, remainingNanos, BudgetSettings.DEFAULTS, now)
          == Hedger.Verdict.SEND) {
        hedges++;
        send(endpoint);
      } else {
        skips++;
      }
      scheduleHedge();
    }

    private void send(Endpoint endpoint) {
      long sentNanos = time.nowNanos();
      tried.add(endpoint);
      endpoint.load().begin();
      servers
          .get(endpoint.id().instance())
          .send(
              (result, report) -> {
                long extraNanos = replyDelayNanos.getAsLong();
                if (extraNanos == 0) {
                  onReply(endpoint, report, sentNanos);
                } else {
                  time.after(extraNanos, () -> onReply(endpoint, report, sentNanos));
                }
              });
    }

    private void onReply(Endpoint endpoint, Report report, long sentNanos) {
      long now = time.nowNanos();
      endpoint.load().reported(report.calls(), now);
      endpoint.load().busy(report.queueAgeMicros(), report.utilizationPermille(), now);
      endpoint.load().end();
      balancer.onAttemptCompleted(endpoint, AttemptResult.ANSWERED, now - sentNanos, 0, now);
      budget.recordReply(now);
      if (completed) {
        return;
      }
      completed = true;
      if (policy.percentile() != 0) {
        hedger.recordLatency(now - request.startNanos, policy.percentile());
      }
      if (--request.pending == 0) {
        latencies.add(now - request.startNanos);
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
