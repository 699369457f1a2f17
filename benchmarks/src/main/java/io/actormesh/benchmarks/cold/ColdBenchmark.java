package io.actormesh.benchmarks.cold;

import io.actormesh.benchmarks.calls.Backends;
import io.actormesh.benchmarks.hostile.HostileIngress;
import io.actormesh.benchmarks.hostile.NormalLoad;
import io.actormesh.benchmarks.ingress.HttpServers;
import io.actormesh.benchmarks.ingress.LoadTool;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Measures a freshly started node: the time until it is ready, its cold and warm throughput under
 * full load, and its latency under normal load during the first 30 seconds.
 */
public final class ColdBenchmark {

  private static final String QUERY =
      "?text=The+quick+brown+fox+jumps+over+the+lazy+dog+123&number=7";

  /**
   * Enables the warm-up that a node in the {@code prod} profile performs when it joins a cluster.
   */
  private static final String WARM_UP = "-Dactormesh.warm-up=3s";

  private static final int COLD_SECONDS = 10;
  private static final int NORMAL_LOAD_SECONDS = 30;

  private ColdBenchmark() {}

  /**
   * Runs the benchmark. Arguments: the number of starts (default 7) and the seconds of load after
   * which a server counts as warm (default 120).
   */
  public static void main(String[] arguments) throws Exception {
    int starts = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 7;
    int warmUpSeconds = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 120;
    measureStartup(starts);
    System.out.printf("%n%-28s %12s %12s %8s%n", "full load, requests/s", "first 10 s", "warm", "");
    measureFullLoad("bare Pekko HTTP", "bare", "/", warmUpSeconds);
    measureFullLoad("mesh node, profile dev", "local", "/echo", warmUpSeconds);
    measureFullLoad("mesh node, profile prod", "local", "/echo", warmUpSeconds, WARM_UP);
    System.out.printf("%n%-28s %12s %12s%n", "400 requests/s, p99 in ms", "first 30 s", "later");
    warmClient();
    measureNormalLoad("mesh node, profile dev");
    measureNormalLoad("mesh node, profile prod", WARM_UP);
    System.exit(0);
  }

  private static void measureStartup(int count) throws Exception {
    List<Long> bare = new ArrayList<>();
    List<Long> mesh = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      bare.add(timeStartup("cluster"));
      mesh.add(timeStartup("local"));
    }
    System.out.printf("%-28s %12s%n", "start to ready, median", "ms");
    System.out.printf("%-28s %12d%n", "bare Pekko cluster and HTTP", median(bare));
    System.out.printf("%-28s %12d%n", "mesh node, profile dev", median(mesh));
    System.out.printf("%-28s %12s%n", "", formatRatio((double) median(mesh) / median(bare)));
  }

  private static long timeStartup(String kind) throws Exception {
    long startNanos = System.nanoTime();
    Backends.Running server = Backends.run(HttpServers.class, kind);
    long millis = (System.nanoTime() - startNanos) / 1_000_000;
    kill(server);
    return millis;
  }

  private static long median(List<Long> values) {
    return values.stream().sorted().toList().get(values.size() / 2);
  }

  private static void measureFullLoad(
      String name, String kind, String path, int warmUpSeconds, String... jvmOptions)
      throws Exception {
    Backends.Running server = run(HttpServers.class, List.of(jvmOptions), kind);
    String url = "http://127.0.0.1:" + server.readyInfo().split(" ", -1)[0] + path + QUERY;
    double first = LoadTool.WRK.run(url, COLD_SECONDS).requests() / COLD_SECONDS;
    LoadTool.WRK.run(url, Math.max(1, warmUpSeconds - COLD_SECONDS));
    double later = LoadTool.WRK.run(url, COLD_SECONDS).requests() / COLD_SECONDS;
    kill(server);
    System.out.printf("%-28s %12.0f %12.0f %8s%n", name, first, later, formatRatio(first / later));
  }

  private static void measureNormalLoad(String name, String... jvmOptions) throws Exception {
    Backends.Running server = run(HostileIngress.class, List.of(jvmOptions));
    int port = Integer.parseInt(server.readyInfo());
    double first = NormalLoad.run(port, NORMAL_LOAD_SECONDS).keepAliveP99Millis();
    NormalLoad.run(port, NORMAL_LOAD_SECONDS);
    double later = NormalLoad.run(port, NORMAL_LOAD_SECONDS).keepAliveP99Millis();
    kill(server);
    System.out.printf(
        Locale.ROOT, "%-28s %12.2f %12.2f %8s%n", name, first, later, formatRatio(first / later));
  }

  /**
   * Warms up the client code in this JVM, so that class loading and JIT compilation do not delay
   * the first measured requests.
   */
  private static void warmClient() throws Exception {
    Backends.Running server = run(HostileIngress.class, List.of());
    NormalLoad.run(Integer.parseInt(server.readyInfo()), COLD_SECONDS);
    kill(server);
  }

  private static Backends.Running run(Class<?> main, List<String> jvmOptions, String... arguments)
      throws Exception {
    List<String> options = new ArrayList<>(List.of("-Xms512m", "-Xmx512m"));
    options.addAll(jvmOptions);
    return Backends.run(options, main, arguments);
  }

  private static void kill(Backends.Running server) throws InterruptedException {
    server.process().destroyForcibly().waitFor();
  }

  private static String formatRatio(double ratio) {
    return String.format(Locale.ROOT, "%.2f", ratio);
  }
}
