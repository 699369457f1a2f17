package io.actormesh.benchmarks.ingress;

import io.actormesh.benchmarks.calls.Backends;
import io.actormesh.benchmarks.calls.CpuMeter;
import io.actormesh.benchmarks.calls.JvmMeter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Compares the ingress with nginx as a reverse proxy in front of the same HTTP server. Both keep
 * their upstream connections alive and write no access log. The CPU time per request covers only
 * the proxy's processes, excluding JIT compiler threads. Requires Linux, wrk and nginx.
 *
 * <p>Arguments: seconds per round (default 6), number of rounds (default 3).
 */
public final class ProxyBenchmark {

  private static final String TARGET =
      "/echo?text=The+quick+brown+fox+jumps+over+the+lazy+dog+123&number=7";
  private static final int WARM_UP_SECONDS = 2;

  private ProxyBenchmark() {}

  private record Sample(LoadTool.Load load, double cpuMicros) {}

  private record Contender(String name, String url, List<Long> pids, List<Sample> samples) {

    Contender(String name, Object port, List<Long> pids) {
      this(name, "http://127.0.0.1:" + port + TARGET, pids, new ArrayList<>());
    }

    void measure(int seconds) throws Exception {
      double before = CpuMeter.seconds(pids);
      LoadTool.Load load = LoadTool.WRK.run(url, seconds);
      samples.add(new Sample(load, (CpuMeter.seconds(pids) - before) * 1e6 / load.requests()));
    }

    Sample median() {
      samples.sort(Comparator.comparingDouble(Sample::cpuMicros));
      return samples.get(samples.size() / 2);
    }
  }

  public static void main(String[] arguments) throws Exception {
    if (LoadTool.WRK.missing().isPresent() || !Nginx.isInstalled()) {
      System.err.println("This benchmark requires wrk and nginx: apt-get install wrk nginx-light");
      System.exit(2);
    }
    int seconds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 6;
    int rounds = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 3;
    String upstream = firstPort(Backends.run(HttpServers.class, "bare"));

    Nginx nginx = Nginx.start(List.of(upstream));
    List<Contender> ingresses = List.of(startIngress(upstream, 10), startIngress(upstream, 1000));
    Backends.await("the nginx workers", () -> nginx.pids().size() > 1);
    Contender baseline = new Contender("nginx", nginx.port(LoadTool.WRK), nginx.pids());
    var unused = LoadTool.WRK.run(baseline.url(), WARM_UP_SECONDS);
    for (int round = 0; round < rounds; round++) {
      baseline.measure(seconds);
      for (Contender ingress : ingresses) {
        ingress.measure(seconds);
      }
    }
    System.out.printf(
        "%-24s %8s %8s %8s %12s %9s %7s%n",
        "", "req/s", "p50 ms", "p99 ms", "CPU us/req", "vs nginx", "failed");
    print(baseline, baseline, seconds);
    ingresses.forEach(ingress -> print(ingress, baseline, seconds));
    System.exit(0);
  }

  private static Contender startIngress(String upstream, int routes) throws Exception {
    Backends.Running node =
        Backends.run(HttpServers.class, "proxy", upstream, Integer.toString(routes));
    Contender ingress =
        new Contender(
            "Actormesh, " + routes + " routes", firstPort(node), List.of(node.process().pid()));
    new JvmMeter(ingress.pids())
        .warmUp(WARM_UP_SECONDS, () -> LoadTool.WRK.run(ingress.url(), WARM_UP_SECONDS));
    return ingress;
  }

  private static String firstPort(Backends.Running server) {
    return server.readyInfo().split(" ", -1)[0];
  }

  private static void print(Contender contender, Contender baseline, int seconds) {
    Sample median = contender.median();
    System.out.printf(
        Locale.ROOT,
        "%-24s %8.0f %8.2f %8.2f %12.1f %9.2f %7.0f%n",
        contender.name(),
        median.load().requests() / seconds,
        median.load().p50(),
        median.load().p99(),
        median.cpuMicros(),
        median.cpuMicros() / baseline.median().cpuMicros(),
        contender.samples().stream().mapToDouble(sample -> sample.load().failed()).sum());
  }
}
