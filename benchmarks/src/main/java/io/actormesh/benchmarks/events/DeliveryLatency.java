package io.actormesh.benchmarks.events;

import static io.actormesh.benchmarks.events.EventsBenchmark.print;
import static io.actormesh.benchmarks.events.EventsBenchmark.scaled;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.benchmarks.calls.Backends;
import io.actormesh.benchmarks.durable.EventStore;
import io.actormesh.benchmarks.events.Account.Deposited;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.node.MeshNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.KillSwitch;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;

/**
 * Measures the time from an entity's call to {@code persist} until the event reaches a consumer or
 * an {@code eventsByTag} stream. The time includes the commit, whose exact moment a client cannot
 * observe. The readers run one after another on the same node.
 */
final class DeliveryLatency {

  private static final int KEYS = 1_000;
  private static final int WARM_UP_WRITES_PER_SECOND = 1_000;
  private static final int WRITES_PER_SECOND = 200;

  /**
   * The tuned read journal, which polls every 10 ms instead of every second. The higher {@code
   * max-tries} preserves the default wait of 10 s for a slow commit.
   */
  private static final String TUNED =
      """
      refresh-interval = 10 ms
      journal-sequence-retrieval { query-delay = 10 ms, max-tries = 1000 }
      """;

  private final Histogram nanos = new ConcurrentHistogram(600_000_000_000L, 3);

  /** The time at which the current load started. Events of earlier loads are ignored. */
  private volatile long startNanos = System.nanoTime();

  private DeliveryLatency() {}

  static void measure(EventStore store) throws InterruptedException {
    DeliveryLatency latency = new DeliveryLatency();
    try (MeshNode node = AccountNode.start(store, latency::record)) {
      Histogram consumer = latency.measureWrites(node.asService().client(Account.CONSUMED));
      Histogram defaults = latency.measureEventsByTag(node, "default-read-journal", "");
      Histogram tuned = latency.measureEventsByTag(node, "tuned-read-journal", TUNED);
      print("%-36s %10s %10s %20s", "persist to handler", "p50, ms", "p99, ms", "p50 vs. consumer");
      printRow("consumer", consumer, consumer);
      printRow("eventsByTag, defaults", defaults, consumer);
      printRow("eventsByTag, polling every 10 ms", tuned, consumer);
    }
  }

  private void record(Deposited event) {
    if (event.persistNanos() - startNanos >= 0) {
      nanos.recordValue(System.nanoTime() - event.persistNanos());
    }
  }

  private Histogram measureEventsByTag(MeshNode node, String plugin, String settings)
      throws InterruptedException {
    Config defaults = node.system().settings().config().getConfig(JdbcReadJournal.Identifier());
    // The default ask timeout of 1 s would fail the stream while the JVM is cold and busy.
    Config config =
        ConfigFactory.parseString(settings + "journal-sequence-retrieval.ask-timeout = 30 s")
            .withFallback(defaults)
            .atKey(plugin);
    KillSwitch stream =
        PersistenceQuery.get(node.system())
            .getReadJournalFor(JdbcReadJournal.class, plugin, config)
            .eventsByTag(Account.TAGGED.name(), Offset.noOffset())
            .viaMat(KillSwitches.single(), Keep.right())
            .map(envelope -> (Deposited) envelope.event())
            .log(plugin) // This stage logs a failure of the stream.
            .to(Sink.foreach(this::record))
            .run(node.system());
    try {
      return measureWrites(node.asService().client(Account.TAGGED));
    } finally {
      stream.shutdown();
    }
  }

  private Histogram measureWrites(ServiceClient<Account.Command> accounts)
      throws InterruptedException {
    write(accounts, WARM_UP_WRITES_PER_SECOND, scaled(4));
    write(accounts, WRITES_PER_SECOND, scaled(10));
    return nanos.copy();
  }

  /** Writes at a constant rate, and waits until the reader has received every confirmed write. */
  private void write(ServiceClient<Account.Command> accounts, int perSecond, int seconds)
      throws InterruptedException {
    long start = System.nanoTime();
    startNanos = start;
    nanos.reset();
    List<CompletableFuture<?>> replies = new ArrayList<>();
    for (int i = 0; i < perSecond * seconds; i++) {
      LockSupport.parkNanos(start + i * 1_000_000_000L / perSecond - System.nanoTime());
      replies.add(AccountNode.deposit(accounts, i % KEYS).toCompletableFuture());
    }
    Backends.await("the replies", () -> replies.stream().allMatch(CompletableFuture::isDone));
    long confirmed = replies.stream().filter(reply -> !reply.isCompletedExceptionally()).count();
    if (perSecond == WRITES_PER_SECOND && confirmed < replies.size()) {
      throw new IllegalStateException(replies.size() - confirmed + " writes failed");
    }
    Backends.await(confirmed + " events", () -> nanos.getTotalCount() >= confirmed);
  }

  private static void printRow(String title, Histogram reader, Histogram consumer) {
    double median = reader.getValueAtPercentile(50) / 1e6;
    print(
        "%-36s %,10.2f %,10.2f %20.1f",
        title,
        median,
        reader.getValueAtPercentile(99) / 1e6,
        median / (consumer.getValueAtPercentile(50) / 1e6));
  }
}
