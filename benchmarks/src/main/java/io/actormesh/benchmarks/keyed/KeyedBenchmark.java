package io.actormesh.benchmarks.keyed;

import io.actormesh.benchmarks.calls.Backends;
import io.actormesh.benchmarks.calls.BenchConfig;
import io.actormesh.benchmarks.calls.ClosedLoop;
import io.actormesh.benchmarks.calls.Comparison;
import io.actormesh.benchmarks.calls.Contender;
import io.actormesh.benchmarks.calls.Echo;
import io.actormesh.benchmarks.calls.Echo.Said;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.node.MeshNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Measures calls by key from one JVM to actors in another. The contenders are a stateless Actormesh
 * service, a keyed service with various numbers of keys, and plain Pekko Cluster Sharding with ask.
 *
 * <p>Arguments: warm-up seconds per contender (default 8), seconds per measurement (default 1),
 * number of rounds (default 21), and options for the backend JVMs (default: the options that the
 * manual recommends for many keys).
 */
public final class KeyedBenchmark {

  private static final int[] KEYS = {1_000, 10_000, 100_000, 1_000_000};

  /**
   * The default options of the backend JVMs. Unrecognized options are ignored because transparent
   * huge pages exist only on Linux.
   */
  private static final List<String> DEFAULT_JVM_OPTIONS =
      List.of(
          "-XX:+UseParallelGC", "-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UseTransparentHugePages");

  private KeyedBenchmark() {}

  public static void main(String[] arguments) throws Exception {
    double warmUp = argument(arguments, 0, 8);
    double seconds = argument(arguments, 1, 1);
    int rounds = (int) argument(arguments, 2, 21);
    List<String> jvmOptions =
        arguments.length > 3 ? Stream.of(arguments).skip(3).toList() : DEFAULT_JVM_OPTIONS;
    System.out.println("backend JVM options: " + String.join(" ", jvmOptions));
    int rawPort = freePort();
    RawSharding raw = RawSharding.start(rawPort, rawPort, false);
    List<Process> rawServer = List.of(server("pekko", rawPort, jvmOptions));
    MeshNode node =
        MeshNode.builder()
            .config(BenchConfig.mesh())
            .environment(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "", "MESH_ADMIN_PORT", "0"))
            .start();
    List<Process> server = List.of(server("keyed", node.clusterPort(), jvmOptions));
    // The stateless service runs in a separate JVM so that its CPU time excludes the garbage
    // collection work caused by the entities.
    List<Process> statelessServer = List.of(server("stateless", node.clusterPort(), jvmOptions));
    ServiceClient<KeyedEcho.Command> stateless = node.asService().client(KeyedEcho.STATELESS);
    ServiceClient<KeyedEcho.Command> keyed = node.asService().client(KeyedEcho.CONTRACT);

    List<Contender> contenders = new ArrayList<>();
    contenders.add(
        new Contender("mesh, stateless", roundRobin(KEYS[0], stateless), statelessServer));
    for (int keys : KEYS) {
      contenders.add(new Contender("mesh, " + keys + " keys", roundRobin(keys, keyed), server));
    }
    contenders.add(
        new Contender("sharding, " + KEYS[0] + " keys", roundRobin(KEYS[0], raw::say), rawServer));

    for (Contender contender : contenders) {
      Backends.await(
          contender.name(), () -> ClosedLoop.run(contender.call(), 1, 0.2).failures() == 0);
    }
    System.out.println("warming up: " + warmUp + " s per contender");
    contenders.forEach(contender -> ClosedLoop.run(contender.call(), 64, warmUp));
    activateAll(keyed, KEYS[KEYS.length - 1]);
    Comparison comparison = new Comparison(seconds, rounds);
    comparison.measure(contenders, 64, 1);
    comparison.print(contenders.get(0));
    server.forEach(Process::destroyForcibly);
    statelessServer.forEach(Process::destroyForcibly);
    rawServer.forEach(Process::destroyForcibly);
    Runtime.getRuntime().halt(0);
  }

  /** Calls every key once, so that the measurement covers only entities that are already active. */
  private static void activateAll(ServiceClient<KeyedEcho.Command> keyed, int keys) {
    IntFunction<CompletionStage<Said>> call = roundRobin(keys, keyed);
    for (long completed = 0; completed < keys; ) {
      completed += ClosedLoop.run(call, 256, 1).latencyNanos().getTotalCount();
    }
  }

  private static IntFunction<CompletionStage<Said>> roundRobin(
      int keys, ServiceClient<KeyedEcho.Command> client) {
    return roundRobin(
        keys,
        (key, number) -> client.ask(replyTo -> new KeyedEcho.Say(key, Echo.TEXT, number, replyTo)));
  }

  /** Returns a function that calls the keys in round-robin order. */
  private static IntFunction<CompletionStage<Said>> roundRobin(
      int keys, BiFunction<String, Integer, CompletionStage<Said>> call) {
    AtomicInteger next = new AtomicInteger();
    return number -> call.apply("key-" + (next.getAndIncrement() & 0x7fffffff) % keys, number);
  }

  private static Process server(String kind, int seed, List<String> jvmOptions) throws IOException {
    String heap = kind.equals("keyed") ? "6g" : "512m";
    // The heap is pre-touched because the page fault on first access costs more than a call.
    Stream<String> memory = Stream.of("-Xms" + heap, "-Xmx" + heap, "-XX:+AlwaysPreTouch");
    return Backends.run(
            Stream.concat(memory, jvmOptions.stream()).toList(),
            KeyedBackend.class,
            kind,
            Integer.toString(seed))
        .process();
  }

  private static double argument(String[] arguments, int index, double defaultValue) {
    return index < arguments.length ? Double.parseDouble(arguments[index]) : defaultValue;
  }

  static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
