package io.actormesh.benchmarks.streams;

import io.actormesh.benchmarks.calls.Backends;
import io.actormesh.benchmarks.calls.BenchConfig;
import io.actormesh.benchmarks.calls.CpuMeter;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.node.MeshNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Compares Actormesh streams with Pekko's StreamRefs between two JVMs. It runs one stream at a time
 * in interleaved rounds, covering both directions (reply and argument) and two element sizes (small
 * and 1 KiB). The CPU time includes both JVMs of a contender, but not the JIT compiler threads.
 * Finally, it measures the memory usage of streams whose consumers have stalled.
 *
 * <p>Arguments: warm-up seconds per row (default 5), seconds per measurement (default 5), number of
 * rounds (default 3).
 */
public final class StreamBenchmark {

  private static final int STALLED_STREAMS = 100;
  private static final int KIB_OF_TEXT = 1000;

  /**
   * The number of elements after which a stream's flow control window has reached its maximum size.
   */
  private static final int FULL_WINDOW_ELEMENTS = 4096;

  private final List<Row> rows = new ArrayList<>();
  private final ServiceClient<StreamingService.Command> drops;
  private final MeshNode node;

  private StreamBenchmark(MeshNode node) {
    this.node = node;
    this.drops =
        node.asService().client(StreamingService.CONTRACT).withDeadline(Duration.ofMinutes(1));
  }

  @FunctionalInterface
  private interface Transfer {
    CompletionStage<Long> run(int characters, Duration time);
  }

  private record Contender(String name, Transfer transfer, Process backend) {}

  private record Row(String contender, int characters, double perSecond, double cpuMicros) {}

  public static void main(String[] arguments) throws Exception {
    int rawPort = freePort();
    ActorSystem<RawStreams.Command> router = RawStreams.client(rawPort);
    Process raw = Backends.backend("pekko-streams", rawPort);
    MeshNode node =
        MeshNode.builder()
            .config(BenchConfig.mesh())
            .environment(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "", "MESH_ADMIN_PORT", "0"))
            .start();
    Process mesh = Backends.backend("mesh", node.clusterPort());
    Backends.await(
        "the Actormesh backend",
        () -> !node.services().lookup(StreamingService.CONTRACT.name()).isEmpty());
    Thread.sleep(5000);
    StreamBenchmark benchmark = new StreamBenchmark(node);
    List<Contender> contenders =
        List.of(
            new Contender("pekko-reply", (size, time) -> RawStreams.read(router, size, time), raw),
            new Contender("mesh-reply", benchmark::read, mesh),
            new Contender("pekko-argument", (size, t) -> RawStreams.send(router, size, t), raw),
            new Contender("mesh-argument", benchmark::send, mesh));
    double seconds = argument(arguments, 1, 5);
    for (Contender contender : contenders) {
      benchmark.measureOnce(contender, 0, argument(arguments, 0, 5));
      benchmark.measureOnce(contender, KIB_OF_TEXT, argument(arguments, 0, 5) / 2);
    }
    benchmark.rows.clear();
    for (int round = 0; round < (int) argument(arguments, 2, 3); round++) {
      for (Contender contender : contenders) {
        benchmark.measureOnce(contender, 0, seconds);
        benchmark.measureOnce(contender, KIB_OF_TEXT, seconds);
      }
    }
    benchmark.print();
    benchmark.measureStalled(1);
    benchmark.measureStalled(FULL_WINDOW_ELEMENTS);
    raw.destroyForcibly();
    mesh.destroyForcibly();
    System.exit(0);
  }

  private CompletionStage<Long> read(int characters, Duration time) {
    return drops
        .<Source<StreamingService.Drop, NotUsed>>ask(
            replyTo -> new StreamingService.Flow(characters, replyTo))
        .thenCompose(
            source ->
                source.takeWithin(time).runFold(0L, (count, drop) -> count + 1, node.system()));
  }

  private CompletionStage<Long> send(int characters, Duration time) {
    return drops.ask(
        replyTo ->
            new StreamingService.Take(
                StreamingService.source(characters).takeWithin(time), replyTo));
  }

  private void measureOnce(Contender contender, int characters, double seconds) throws Exception {
    List<Long> pids = List.of(ProcessHandle.current().pid(), contender.backend().pid());
    double before = CpuMeter.seconds(pids);
    long start = System.nanoTime();
    long elements =
        contender
            .transfer()
            .run(characters, Duration.ofMillis((long) (seconds * 1000)))
            .toCompletableFuture()
            .get(2, TimeUnit.MINUTES);
    double elapsedSeconds = (System.nanoTime() - start) / 1e9;
    double cpu = CpuMeter.seconds(pids) - before;
    rows.add(
        new Row(contender.name(), characters, elements / elapsedSeconds, cpu * 1e6 / elements));
  }

  private void print() {
    System.out.printf(
        Locale.ROOT, "%-16s %6s %12s %12s%n", "contender", "text", "elements/s", "CPU us/elem");
    for (int characters : new int[] {0, KIB_OF_TEXT}) {
      rows.stream()
          .map(Row::contender)
          .distinct()
          .map(name -> median(name, characters))
          .forEach(StreamBenchmark::print);
    }
  }

  private static void print(Row row) {
    System.out.printf(
        Locale.ROOT,
        "%-16s %6d %12.0f %12.2f%n",
        row.contender(),
        row.characters(),
        row.perSecond(),
        row.cpuMicros());
  }

  /** Returns the round with the median CPU time per element. */
  private Row median(String contender, int characters) {
    List<Row> matching =
        rows.stream()
            .filter(row -> row.contender().equals(contender) && row.characters() == characters)
            .sorted(Comparator.comparingDouble(Row::cpuMicros))
            .toList();
    return matching.get(matching.size() / 2);
  }

  /**
   * Opens streams of 1 KiB elements, consumes the given number of elements from each, and prints
   * the memory that the stalled streams use in both JVMs.
   */
  private void measureStalled(int taken) throws Exception {
    StreamingService.Weight producerBefore = producerMemory();
    StreamingService.Weight consumerBefore = StreamingService.memoryUsage();
    List<SinkQueueWithCancel<StreamingService.Drop>> stopped = new ArrayList<>();
    for (int i = 0; i < STALLED_STREAMS; i++) {
      SinkQueueWithCancel<StreamingService.Drop> reader =
          drops
              .<Source<StreamingService.Drop, NotUsed>>ask(
                  replyTo -> new StreamingService.Flow(KIB_OF_TEXT, replyTo))
              .get(1, TimeUnit.MINUTES)
              .toMat(Sink.queue(1), Keep.right())
              .withAttributes(Attributes.inputBuffer(1, 1))
              .run(node.system());
      for (int element = 0; element < taken; element++) {
        reader.pull().toCompletableFuture().get(1, TimeUnit.MINUTES);
      }
      stopped.add(reader);
    }
    Thread.sleep(5000);
    StreamingService.Weight producerAfter = producerMemory();
    StreamingService.Weight consumerAfter = StreamingService.memoryUsage();
    System.out.printf(
        Locale.ROOT,
        "per stream, for %d streams stalled after %d elements: %d elements produced ahead;%n"
            + "KiB at the producer: heap %d, buffers %d; at the consumer: heap %d, buffers %d%n",
        STALLED_STREAMS,
        taken,
        (producerAfter.made() - producerBefore.made()) / STALLED_STREAMS - taken,
        kibPerStream(producerBefore.heapBytes(), producerAfter.heapBytes()),
        kibPerStream(producerBefore.directBytes(), producerAfter.directBytes()),
        kibPerStream(consumerBefore.heapBytes(), consumerAfter.heapBytes()),
        kibPerStream(consumerBefore.directBytes(), consumerAfter.directBytes()));
    stopped.forEach(SinkQueueWithCancel::cancel);
  }

  private StreamingService.Weight producerMemory() throws Exception {
    return drops.<StreamingService.Weight>ask(StreamingService.Weigh::new).get(1, TimeUnit.MINUTES);
  }

  private static long kibPerStream(long before, long after) {
    return (after - before) / STALLED_STREAMS / 1024;
  }

  private static double argument(String[] arguments, int index, double defaultValue) {
    return index < arguments.length ? Double.parseDouble(arguments[index]) : defaultValue;
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
