package io.actormesh.benchmarks.ledger;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.actormesh.benchmarks.application.HttpLoad;
import io.actormesh.benchmarks.calls.Wakeups;
import io.actormesh.benchmarks.durable.DatabaseUsage;
import io.actormesh.benchmarks.durable.EventStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * The thread changes and SQL statements of one write.
 *
 * @param localChanges the changes through the replica that needs fewer, which holds the entity
 * @param remoteChanges the changes through the other replica
 */
record WriteCounts(
    double localChanges, double remoteChanges, double statements, double newAccountStatements) {

  private static final int WRITES = 500;
  private static final int PER_SECOND = 340;

  /** The number of requests after which Tomcat closes a connection. */
  private static final int WRITES_PER_CONNECTION = 100;

  /** The first of the accounts that no {@link Load} uses. */
  private static final int FIRST_UNUSED_ACCOUNT = 3_000;

  /** The wake-ups that are no thread change: for the request, and for the database's response. */
  private static final int EXTERNAL_WAKEUPS = 2;

  /** The threads that a load keeps busy although no request passes through them. */
  private static final String BYSTANDERS = "actormesh-sampl|C CompilerThre";

  static WriteCounts measure(Replicas replicas, EventStore database) throws Exception {
    long start = System.nanoTime();
    Wakeups before = replicas.wakeups();
    Thread.sleep(3_000);
    double idlePerNano = (double) wakeupsSince(before, replicas) / (System.nanoTime() - start);
    List<Double> changes = new ArrayList<>();
    for (int port : replicas.httpPorts()) {
      changes.add(countChanges(replicas, port, idlePerNano));
    }
    changes.sort(null);
    AtomicInteger unused = new AtomicInteger(FIRST_UNUSED_ACCOUNT);
    return new WriteCounts(
        changes.get(0),
        changes.get(1),
        countStatements(replicas, database, new Postings(1, 5, 1)),
        countStatements(
            replicas, database, () -> new Postings(unused.getAndIncrement(), 1, 1).get()));
  }

  /** Writes to one account, with pauses in which all threads fall asleep. */
  private static double countChanges(Replicas replicas, int port, double idlePerNano)
      throws IOException, InterruptedException {
    Postings postings = new Postings(1, 1, 1);
    long start = System.nanoTime();
    Wakeups before = replicas.wakeups();
    for (int sent = 0; sent < WRITES; sent += WRITES_PER_CONNECTION) {
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
        socket.setSoTimeout(10_000);
        for (int i = 0; i < WRITES_PER_CONNECTION; i++) {
          socket.getOutputStream().write(postings.get());
          readResponse(socket);
          Thread.sleep(2);
        }
      }
    }
    double wakeups = wakeupsSince(before, replicas) - idlePerNano * (System.nanoTime() - start);
    return wakeups / WRITES - EXTERNAL_WAKEUPS;
  }

  /** Reads up to the end of the JSON object, or of the last chunk. */
  private static void readResponse(Socket socket) throws IOException {
    byte[] buffer = new byte[8192];
    String response = "";
    while (!response.endsWith(response.contains("chunked") ? "\r\n0\r\n\r\n" : "}")) {
      int length = socket.getInputStream().read(buffer);
      if (length < 0) {
        break;
      }
      response += new String(buffer, 0, length, US_ASCII);
    }
    if (!response.startsWith("HTTP/1.1 200")) {
      throw new IOException("A write has failed: " + response);
    }
  }

  private static long wakeupsSince(Wakeups before, Replicas replicas) {
    return replicas.wakeups().since(before).byThreadName().entrySet().stream()
        .filter(threads -> !threads.getKey().matches(BYSTANDERS))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  /** Uses a separate load, because logging the statements costs CPU time. */
  private static double countStatements(
      Replicas replicas, EventStore database, Supplier<byte[]> requests) throws Exception {
    try (HttpLoad generator = new HttpLoad(replicas.httpPorts(), requests)) {
      FutureTask<HttpLoad.Result> load =
          new FutureTask<>(() -> generator.openLoop(PER_SECOND, 4, new SplittableRandom(1)));
      new Thread(load, "load").start();
      DatabaseUsage usage = DatabaseUsage.measure(database, Duration.ofSeconds(3));
      HttpLoad.Result run = load.get();
      return usage.statementsPerSecond() * run.seconds() / run.latencyNanos().getTotalCount();
    }
  }
}
