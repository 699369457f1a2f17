package io.actormesh.router.simulation;

import static io.actormesh.router.simulation.VirtualServer.NETWORK_DELAY_NANOS;

import io.actormesh.router.Endpoint;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.balance.Picker;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The Prequal balancer (Wydrowski et al., NSDI 2024) with its published default parameters. Each
 * call triggers three asynchronous probes, which return a server's requests in flight (RIF) and
 * latency. Probes have a network delay but cost the servers nothing. Prequal's protection against
 * servers that fail fast is unpublished and therefore missing.
 */
final class PrequalPicker implements Picker {

  private static final int POOL_SIZE = 16;
  private static final int PROBES_PER_CALL = 3;
  private static final int REMOVALS_PER_CALL = 1;
  private static final long MAX_AGE_NANOS = SeededTime.SECOND;
  private static final double HOT_QUANTILE = Math.pow(2, -0.25);
  private static final int RIF_HISTORY = 128;

  private static final class Probe {
    int server;
    int rif;
    long latencyNanos;
    long receivedNanos;
    int remainingUses;
  }

  private final SeededTime time;
  private final List<VirtualServer> servers;
  private final List<Endpoint> endpoints;
  private final double reuseBudget;
  // The pool is ordered from the oldest probe to the newest.
  private final List<Probe> pool = new ArrayList<>();
  private final int[] recentRifs = new int[RIF_HISTORY];
  private int receivedProbes;
  private int hotThreshold;
  private boolean removeOldest;

  PrequalPicker(SeededTime time, List<VirtualServer> servers, List<Endpoint> endpoints) {
    this.time = time;
    this.servers = servers;
    this.endpoints = endpoints;
    double growth = (1 - POOL_SIZE / (double) servers.size()) * PROBES_PER_CALL - REMOVALS_PER_CALL;
    // The published formula has a pole at zero growth, so reuse is unlimited with few servers.
    this.reuseBudget = growth > 0 ? Math.max(1, 2 / growth) : Integer.MAX_VALUE - 1;
  }

  @Override
  public Optional<Endpoint> pick(RoutedCall call) {
    time.after(NETWORK_DELAY_NANOS, this::answerProbes);
    pool.removeIf(probe -> time.nowNanos() - probe.receivedNanos > MAX_AGE_NANOS);
    Probe best = pool.size() < 2 ? null : best(call);
    if (best == null) {
      return randomEndpoint(call).picked();
    }
    best.rif++;
    if (--best.remainingUses == 0) {
      pool.remove(best);
    }
    // Each call removes one probe, alternately the oldest and the worst.
    removeOldest = !removeOldest;
    pool.remove(removeOldest ? pool.get(0) : worst());
    return endpoints.get(best.server).picked();
  }

  private @Nullable Probe best(RoutedCall call) {
    Probe best = null;
    for (Probe probe : pool) {
      if (!call.tried(endpoints.get(probe.server)) && (best == null || isBetter(probe, best))) {
        best = probe;
      }
    }
    return best;
  }

  private Probe worst() {
    Probe worst = pool.get(0);
    for (Probe probe : pool) {
      worst = isBetter(worst, probe) ? probe : worst;
    }
    return worst;
  }

  /** Applies the hot-cold rule: cold probes are ordered by latency, followed by hot ones by RIF. */
  private boolean isBetter(Probe probe, Probe other) {
    boolean bothCold = probe.rif <= hotThreshold && other.rif <= hotThreshold;
    return bothCold ? probe.latencyNanos < other.latencyNanos : probe.rif < other.rif;
  }

  private Endpoint randomEndpoint(RoutedCall call) {
    Endpoint endpoint;
    do {
      endpoint = endpoints.get(time.random().nextInt(endpoints.size()));
    } while (call.tried(endpoint));
    return endpoint;
  }

  private void answerProbes() {
    List<Probe> probes = new ArrayList<>(PROBES_PER_CALL);
    while (probes.size() < Math.min(PROBES_PER_CALL, servers.size())) {
      Probe probe = new Probe();
      probe.server = time.random().nextInt(servers.size());
      if (indexOf(probes, probe.server) < 0) {
        VirtualServer server = servers.get(probe.server);
        probe.rif = server.calls();
        probe.latencyNanos = server.prequalLatencies().medianNear(probe.rif);
        probes.add(probe);
      }
    }
    time.after(NETWORK_DELAY_NANOS, () -> probes.forEach(this::addToPool));
  }

  private void addToPool(Probe probe) {
    probe.receivedNanos = time.nowNanos();
    probe.remainingUses = (int) (reuseBudget + time.random().nextDouble());
    int outdated = indexOf(pool, probe.server);
    if (outdated >= 0 || pool.size() == POOL_SIZE) {
      pool.remove(Math.max(0, outdated));
    }
    pool.add(probe);
    recentRifs[receivedProbes++ % RIF_HISTORY] = probe.rif;
    if (receivedProbes % POOL_SIZE == 0) {
      int[] sorted = Arrays.copyOf(recentRifs, Math.min(receivedProbes, RIF_HISTORY));
      Arrays.sort(sorted);
      hotThreshold = sorted[(int) (HOT_QUANTILE * sorted.length)];
    }
  }

  private static int indexOf(List<Probe> probes, int server) {
    for (int i = 0; i < probes.size(); i++) {
      if (probes.get(i).server == server) {
        return i;
      }
    }
    return -1;
  }
}
