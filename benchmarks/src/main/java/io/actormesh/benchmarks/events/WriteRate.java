package io.actormesh.benchmarks.events;

import static io.actormesh.benchmarks.events.EventsBenchmark.print;
import static io.actormesh.benchmarks.events.EventsBenchmark.scaled;

import io.actormesh.benchmarks.durable.EventStore;
import io.actormesh.benchmarks.ingress.LoadTool;
import io.actormesh.benchmarks.ingress.LoadTool.Load;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/**
 * Compares the durable writes per second of a service with one consumer and a service with none.
 * Both run on one node, in alternating rounds. The time that the consumer needs to catch up after a
 * round is added to the duration of that round, so a consumer gains nothing by falling behind.
 */
final class WriteRate {

  private static final int KEYS = 10_000;
  private static final int WARM_UP_ROUNDS = 5;
  private static final int ROUNDS = 5;
  private static final int ROUND_SECONDS = scaled(5);

  /** The Lua script that makes wrk send deposits to the accounts in round-robin order. */
  private static final String SCRIPT =
      """
      local key = 0
      function request()
        key = key %% %d + 1
        return wrk.format("POST", wrk.path .. key, {["Content-Type"] = "application/json"}, '{"cents":1}')
      end
      """
          .formatted(KEYS);

  /**
   * The result of one round.
   *
   * @param backlog the number of confirmed writes that the handler had not received when the load
   *     stopped
   */
  private record Round(double writes, double seconds, double failed, long backlog) {}

  private final EventStore store;
  private final Path script;
  private final LongAdder handled = new LongAdder();

  private WriteRate(EventStore store, Path script) {
    this.store = store;
    this.script = script;
  }

  static void measure(EventStore store) throws Exception {
    Path script = Files.writeString(Files.createTempFile("deposit", ".lua"), SCRIPT);
    try {
      new WriteRate(store, script).run();
    } finally {
      Files.delete(script);
    }
  }

  private void run() throws Exception {
    List<Round> plain = new ArrayList<>();
    List<Round> consumed = new ArrayList<>();
    try (MeshNode node = AccountNode.start(store, event -> handled.increment())) {
      for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
        Round without = round(node, Account.PLAIN);
        Round with = round(node, Account.CONSUMED);
        if (round >= 0) {
          plain.add(without);
          consumed.add(with);
        }
      }
    }
    print(
        "%-20s %10s %8s %18s %8s  %s",
        "durable writes", "per second", "ratio", "maximum backlog", "failed", "rounds");
    printRow("no consumer", plain, perSecond(plain));
    printRow("one consumer", consumed, perSecond(plain));
  }

  private Round round(MeshNode node, ServiceContract<?> service) throws Exception {
    String url =
        "http://127.0.0.1:%d/%s/accounts/".formatted(node.httpPort().orElseThrow(), service.name());
    long handledBefore = handled.sum();
    Load load = LoadTool.WRK.run(url, ROUND_SECONDS, "--timeout=30s", "--script=" + script);
    long confirmed = (long) (load.requests() - load.failed());
    if (service.name().equals(Account.PLAIN.name())) {
      return new Round((double) confirmed, ROUND_SECONDS, load.failed(), 0);
    }
    long stoppedNanos = System.nanoTime();
    long backlog = Math.max(0, confirmed - (handled.sum() - handledBefore));
    Backlog.awaitAcknowledged(store, () -> handled.sum() - handledBefore >= confirmed);
    double catchUpSeconds = (System.nanoTime() - stoppedNanos) / 1e9;
    return new Round((double) confirmed, ROUND_SECONDS + catchUpSeconds, load.failed(), backlog);
  }

  private static double perSecond(List<Round> rounds) {
    return rounds.stream().mapToDouble(Round::writes).sum()
        / rounds.stream().mapToDouble(Round::seconds).sum();
  }

  private static void printRow(String title, List<Round> rounds, double baseline) {
    print(
        "%-20s %,10.0f %8.2f %,18d %,8.0f  %s",
        title,
        perSecond(rounds),
        perSecond(rounds) / baseline,
        rounds.stream().mapToLong(Round::backlog).max().orElse(0),
        rounds.stream().mapToDouble(Round::failed).sum(),
        rounds.stream().map(round -> Math.round(round.writes() / round.seconds())).toList());
  }
}
