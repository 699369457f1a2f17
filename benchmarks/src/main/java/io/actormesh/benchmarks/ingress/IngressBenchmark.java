package io.actormesh.benchmarks.ingress;

import io.actormesh.benchmarks.calls.Backends;
import io.actormesh.benchmarks.calls.CpuMeter;
import io.actormesh.benchmarks.calls.JvmMeter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the ingress with a bare Pekko HTTP server that returns the same bytes, over HTTP/1.1 and
 * HTTP/2. The ingress calls either an instance on the same node or instances in two other JVMs. CPU
 * time and allocation per request cover all of a contender's server processes, excluding JIT
 * compiler threads. Requires Linux, wrk and h2load.
 *
 * <p>Arguments: seconds per round (default 6), number of rounds (default 3).
 */
public final class IngressBenchmark {

  private static final String QUERY =
      "?text=The+quick+brown+fox+jumps+over+the+lazy+dog+123&number=7";

  /**
   * The name of the baseline row. Each indented row below it shows the cost of one variation of the
   * baseline.
   */
  private static final String BARE = "bare Pekko HTTP";

  private static final int WARM_UP_SECONDS = 2;

  private IngressBenchmark() {}

  /** The IDs of a contender's server processes, and a meter for the JVMs among them. */
  private record Servers(List<Long> pids, JvmMeter jvms) {

    static Servers of(List<Process> jvms, List<Long> others) throws Exception {
      List<Long> pids = jvms.stream().map(Process::pid).toList();
      return new Servers(
          Stream.concat(pids.stream(), others.stream()).toList(), new JvmMeter(pids));
    }
  }

  /** A row of the table: the load tool, the URL that it requests and the server processes. */
  private record Contender(String name, LoadTool tool, String url, Servers servers) {}

  private record Sample(LoadTool.Load load, double perSecond, double cpuMicros, double bytes) {}

  public static void main(String[] arguments) throws Exception {
    List<String> missing =
        Stream.of(LoadTool.values()).flatMap(tool -> tool.missing().stream()).toList();
    if (!missing.isEmpty()) {
      missing.forEach(System.err::println);
      System.exit(2);
    }
    int seconds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 6;
    int rounds = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 3;
    List<Contender> contenders = start();
    for (Contender contender : contenders) {
      contender
          .servers()
          .jvms()
          .warmUp(WARM_UP_SECONDS, () -> contender.tool().run(contender.url(), WARM_UP_SECONDS));
    }
    List<List<Sample>> samples = new ArrayList<>();
    contenders.forEach(contender -> samples.add(new ArrayList<>()));
    for (int round = 0; round < rounds; round++) {
      for (int i = 0; i < contenders.size(); i++) {
        samples.get(i).add(measure(contenders.get(i), seconds));
      }
    }
    print(contenders, samples);
    System.exit(0);
  }

  private static List<Contender> start() throws Exception {
    Backends.Running bare = Backends.run(HttpServers.class, "bare");
    Backends.Running local = Backends.run(HttpServers.class, "local");
    Backends.Running remote = Backends.run(HttpServers.class, "remote");
    int seed = Integer.parseInt(remote.readyInfo().split(" ", -1)[1]);
    List<Process> remoteJvms = new ArrayList<>(Backends.start("mesh", seed));
    remoteJvms.add(remote.process());
    Servers remoteServers = Servers.of(remoteJvms, List.of());
    Servers localServers = Servers.of(List.of(local.process()), List.of());
    Servers bareServers = Servers.of(List.of(bare.process()), List.of());
    Optional<BehindNginx> nginx = behindNginx();
    List<Contender> all = new ArrayList<>();
    for (LoadTool tool : LoadTool.values()) {
      all.add(bare(BARE, tool, bare, 0, bareServers));
      all.add(bare("  with a unique header", tool, bare, 1, bareServers));
      all.add(bare("  from another thread", tool, bare, 2, bareServers));
      all.add(contender("same node", tool, local, localServers));
      all.add(contender("other nodes", tool, remote, remoteServers));
      nginx.ifPresent(proxy -> all.add(proxy.contender(tool)));
    }
    awaitResponsive(all);
    return all;
  }

  /** Starts two more bare servers behind nginx, if nginx is installed. */
  private static Optional<BehindNginx> behindNginx() throws Exception {
    if (!Nginx.isInstalled()) {
      System.err.println(
          "Skipping the nginx comparison. To install nginx: apt-get install nginx-light");
      return Optional.empty();
    }
    List<Backends.Running> servers =
        List.of(Backends.run(HttpServers.class, "bare"), Backends.run(HttpServers.class, "bare"));
    Nginx nginx =
        Nginx.start(servers.stream().map(server -> server.readyInfo().split(" ", -1)[0]).toList());
    Backends.await("the nginx workers", () -> nginx.pids().size() > 1);
    List<Process> jvms = servers.stream().map(Backends.Running::process).toList();
    return Optional.of(new BehindNginx(nginx, Servers.of(jvms, nginx.pids())));
  }

  private record BehindNginx(Nginx nginx, Servers servers) {

    Contender contender(LoadTool tool) {
      String url = "http://127.0.0.1:" + nginx.port(tool) + "/" + QUERY;
      return new Contender("nginx + two bare servers", tool, url, servers);
    }
  }

  private static Contender contender(
      String name, LoadTool tool, Backends.Running server, Servers servers) {
    String port = server.readyInfo().split(" ", -1)[0];
    return new Contender(name, tool, "http://127.0.0.1:" + port + "/echo" + QUERY, servers);
  }

  private static Contender bare(
      String name, LoadTool tool, Backends.Running server, int port, Servers servers) {
    return new Contender(
        name,
        tool,
        "http://127.0.0.1:" + server.readyInfo().split(" ", -1)[port] + "/" + QUERY,
        servers);
  }

  private static void awaitResponsive(List<Contender> contenders) throws InterruptedException {
    for (Contender contender : contenders) {
      Backends.await(contender.name(), () -> isResponsive(contender));
    }
  }

  private static boolean isResponsive(Contender contender) {
    try {
      LoadTool.Load load = contender.tool().run(contender.url(), 1);
      return load.requests() > 0 && load.failed() == 0;
    } catch (IOException notReady) {
      return false;
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }

  private static Sample measure(Contender contender, int seconds) throws Exception {
    Servers servers = contender.servers();
    long allocated = servers.jvms().allocatedBytes();
    double before = CpuMeter.seconds(servers.pids());
    LoadTool.Load load = contender.tool().run(contender.url(), seconds);
    double cpu = CpuMeter.seconds(servers.pids()) - before;
    double bytes = servers.jvms().allocatedBytes() - allocated;
    return new Sample(
        load, load.requests() / seconds, cpu * 1e6 / load.requests(), bytes / load.requests());
  }

  private static void print(List<Contender> contenders, List<List<Sample>> samples) {
    String row = "%-9s %-28s %8s %8s %8s %12s %8s %8s %7s%n";
    System.out.printf(
        row, "", "", "req/s", "p50 ms", "p99 ms", "CPU us/req", "vs bare", "bytes", "failed");
    double bare = 0;
    for (int i = 0; i < contenders.size(); i++) {
      Contender contender = contenders.get(i);
      List<Sample> all = samples.get(i);
      all.sort(Comparator.comparingDouble(Sample::cpuMicros));
      Sample median = all.get(all.size() / 2);
      bare = contender.name().equals(BARE) ? median.cpuMicros() : bare;
      System.out.printf(
          row,
          contender.tool().protocol,
          contender.name(),
          formatNumber("%.0f", median.perSecond()),
          formatNumber("%.2f", median.load().p50()),
          formatNumber("%.2f", median.load().p99()),
          formatNumber("%.1f", median.cpuMicros()),
          formatNumber("%.2f", median.cpuMicros() / bare),
          formatNumber("%.0f", median.bytes()),
          formatNumber("%.0f", all.stream().mapToDouble(sample -> sample.load().failed()).sum()));
    }
  }

  private static String formatNumber(String format, double value) {
    return String.format(Locale.ROOT, format, value);
  }
}
