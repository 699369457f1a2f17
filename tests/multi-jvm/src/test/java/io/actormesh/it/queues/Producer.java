package io.actormesh.it.queues;

import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.client.HttpWorkflowClient;
import io.actormesh.client.MeshClient;
import io.actormesh.it.queues.JobNode.Job;
import io.actormesh.testkit.jvm.JvmNode;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;

/** The client that starts jobs over HTTP. It repeats a start until a node has stored it. */
final class Producer implements AutoCloseable {
  /** The timeout of every wait, which allows for a heavily loaded machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final Duration QUIET_INTERVAL = Duration.ofMillis(100);

  private final ExecutorService threads = Executors.newFixedThreadPool(16);
  private final Receiver receiver;
  private volatile HttpWorkflowClient<Job> jobs;

  Producer(Receiver receiver, List<JvmNode> nodes) {
    this.receiver = receiver;
    this.jobs = clientOf(nodes);
  }

  private static HttpWorkflowClient<Job> clientOf(List<JvmNode> nodes) {
    URI[] ingresses = nodes.stream().map(node -> node.uri("")).toArray(URI[]::new);
    return MeshClient.builder(ingresses).build().workflow(JobNode.JOBS, Job.class);
  }

  static ConditionFactory poll() {
    return await().atMost(TIMEOUT).pollInSameThread().pollDelay(Duration.ZERO).ignoreExceptions();
  }

  void useNodes(List<JvmNode> nodes) {
    jobs = clientOf(nodes);
  }

  HttpWorkflowClient<Job> jobs() {
    return jobs;
  }

  /**
   * Starts jobs for a path of the receiver, in the lane of the same name, and returns their IDs.
   */
  @CanIgnoreReturnValue
  List<String> start(String path, int count) throws Exception {
    return start(path, count, number -> path);
  }

  @CanIgnoreReturnValue
  List<String> start(String path, int count, IntFunction<String> lane) throws Exception {
    List<Callable<String>> starts =
        IntStream.range(0, count)
            .<Callable<String>>mapToObj(i -> () -> start(path + "-" + i, path, lane.apply(i)))
            .toList();
    for (Future<String> started : threads.invokeAll(starts)) {
      started.get();
    }
    return IntStream.range(0, count).mapToObj(i -> path + "-" + i).toList();
  }

  private String start(String id, String path, String lane) {
    return poll()
        .alias(id)
        .until(() -> jobs.start(id, new Job(path), lane).join().id(), id::equals);
  }

  /**
   * Starts jobs of the quiet lane one after another, and waits until all have arrived.
   *
   * @return the median and the 99th percentile of the time from a start's request to its arrival
   */
  String serveQuietLane(String phase, int count) {
    Map<String, Long> sentAt = new HashMap<>();
    for (int i = 0; i < count; i++) {
      String id = phase + "-" + i;
      sentAt.put(id, System.nanoTime());
      var unused = start(id, Receiver.QUIET, Receiver.QUIET);
      poll()
          .alias(id)
          .pollInterval(QUIET_INTERVAL)
          .until(() -> receiver.accepted(Receiver.QUIET).contains(id));
    }
    long[] millis =
        receiver.requests(Receiver.QUIET).stream()
            .filter(request -> sentAt.containsKey(request.job()))
            .mapToLong(request -> request.nanos() - sentAt.getOrDefault(request.job(), 0L))
            .map(nanos -> Duration.ofNanos(nanos).toMillis())
            .sorted()
            .toArray();
    return phase + ": p50 " + millis[count / 2] + " ms, p99 " + millis[count * 99 / 100] + " ms";
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
