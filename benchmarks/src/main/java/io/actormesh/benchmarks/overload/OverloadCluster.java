package io.actormesh.benchmarks.overload;

import io.actormesh.benchmarks.calls.Backends;
import io.actormesh.benchmarks.calls.Backends.Running;
import io.actormesh.benchmarks.streams.StreamingService.Weigh;
import io.actormesh.benchmarks.streams.StreamingService.Weight;
import io.actormesh.runtime.node.MeshNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * The cluster under test: an ingress and two nodes that host {@link FixedCapacityService}, each in
 * a separate JVM.
 */
final class OverloadCluster implements AutoCloseable {

  /** The total capacity of both nodes in requests per second. */
  static final double CAPACITY =
      2 * FixedCapacityService.CONCURRENCY * 1000.0 / FixedCapacityService.MEAN_MILLIS;

  /**
   * JVM options that use a small heap and shorten the warm-up to a few seconds. On two cores, the
   * C2 compiler would run for about 30 seconds and distort the measurement.
   */
  private static final List<String> JVM_OPTIONS =
      List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

  private final MeshNode observer;
  private final List<Process> nodes;
  private final int port;

  private OverloadCluster(MeshNode observer, List<Process> nodes, int port) {
    this.observer = observer;
    this.nodes = nodes;
    this.port = port;
  }

  /**
   * The result of a load run.
   *
   * @param outcomes the outcomes for each load profile
   * @param heapMib the total live heap of the three JVMs near the end of the run
   */
  record RunResult(List<ClientOutcomes> outcomes, double heapMib) {
    ClientOutcomes first() {
      return outcomes.get(0);
    }
  }

  static OverloadCluster start() throws IOException {
    MeshNode observer = OverloadNode.start("watcher", "none", "", "");
    String seed = Integer.toString(observer.clusterPort());
    List<Process> nodes = new ArrayList<>();
    int port = 0;
    for (String name : OverloadNode.NAMES) {
      Running node = Backends.run(JVM_OPTIONS, OverloadNode.class, name, seed);
      nodes.add(node.process());
      port = Math.max(port, Integer.parseInt(node.readyInfo()));
    }
    return new OverloadCluster(observer, nodes, port);
  }

  /**
   * Runs the load profiles concurrently for the given number of seconds and waits until all
   * requests have completed. Measures the heap at the end, which forces a full GC on each node.
   */
  RunResult run(double seconds, LoadProfile... profiles) throws Exception {
    return run(seconds, this::heapMib, profiles);
  }

  /** Runs the load profiles like {@link #run(double, LoadProfile...)}, without forcing a GC. */
  List<ClientOutcomes> runWithoutGc(double seconds, LoadProfile... profiles) throws Exception {
    return run(seconds, () -> Double.NaN, profiles).outcomes();
  }

  private RunResult run(double seconds, Callable<Double> heapMib, LoadProfile[] profiles)
      throws Exception {
    List<ClientOutcomes> outcomes = new ArrayList<>();
    List<Thread> threads = new ArrayList<>();
    for (LoadProfile load : profiles) {
      ClientOutcomes profileOutcomes = new ClientOutcomes(seconds);
      Thread thread = new Thread(new ConstantRateRun(port, load, profileOutcomes), load.toString());
      thread.start();
      threads.add(thread);
      outcomes.add(profileOutcomes);
    }
    long remainingNanos = outcomes.get(0).startNanos() + (long) (seconds * 1e9) - System.nanoTime();
    TimeUnit.NANOSECONDS.sleep(remainingNanos);
    double heap = heapMib.call();
    for (Thread thread : threads) {
      thread.join();
    }
    return new RunResult(outcomes, heap);
  }

  private double heapMib() throws Exception {
    double bytes = 0;
    for (String name : OverloadNode.NAMES) {
      Weight weight =
          observer
              .client(OverloadNode.memoryService(name))
              .asService()
              .<Weight>ask(Weigh::new)
              .get(30, TimeUnit.SECONDS);
      bytes += weight.heapBytes();
    }
    return bytes / (1 << 20);
  }

  @Override
  public void close() {
    nodes.forEach(Process::destroyForcibly);
    observer.kill().toCompletableFuture().join();
  }
}
