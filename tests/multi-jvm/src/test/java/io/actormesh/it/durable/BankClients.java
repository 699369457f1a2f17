package io.actormesh.it.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Bank;
import io.actormesh.test.database.PostgresDatabase;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Clients that send transfers, read the fencing token and call a stateless route of the healthy
 * nodes.
 */
final class BankClients {

  static final List<String> ACCOUNTS =
      IntStream.range(0, 8).mapToObj(number -> "account" + number).toList();

  private final List<Integer> healthy;
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(ACCOUNTS.size() + 2);
  private final Map<String, Integer> acknowledged = new ConcurrentHashMap<>();
  private final AtomicInteger turn = new AtomicInteger();
  private final List<Long> tokens = new CopyOnWriteArrayList<>();
  private final AtomicInteger pings = new AtomicInteger();
  private final AtomicInteger failedPings = new AtomicInteger();

  BankClients(List<Integer> healthy) {
    this.healthy = healthy;
    ACCOUNTS.forEach(account -> repeat(1_000, node -> transfer(node, account)));
    repeat(
        200,
        node ->
            ArbiterMesh.post(node, "/auditor/token", "{}")
                .map(Long::valueOf)
                .ifPresent(tokens::add));
    repeat(200, this::ping);
  }

  private void repeat(long millis, IntConsumer call) {
    var unused =
        threads.scheduleWithFixedDelay(
            () -> {
              List<Integer> nodes = List.copyOf(healthy);
              if (!nodes.isEmpty()) {
                call.accept(nodes.get(turn.incrementAndGet() % nodes.size()));
              }
            },
            0,
            millis,
            TimeUnit.MILLISECONDS);
  }

  /** Repeats the account's next transfer with the same idempotency key until it is acknowledged. */
  private void transfer(int node, String account) {
    int next = acknowledged.getOrDefault(account, 0) + 1;
    String json = "{\"id\":\"" + account + "\",\"transfer\":\"" + Bank.transfer(next) + "\"}";
    ArbiterMesh.post(node, "/accounts/book", json, "Idempotency-Key", account + "-" + next)
        .ifPresent(reply -> acknowledged.put(account, next));
  }

  private void ping(int node) {
    pings.incrementAndGet();
    if (ArbiterMesh.post(node, "/ping", "").isEmpty() && healthy.contains(node)) {
      failedPings.incrementAndGet();
    }
  }

  /** Waits until all accounts and the singleton have answered calls that start from now on. */
  void awaitProgress() {
    Map<String, Integer> before = Map.copyOf(acknowledged);
    await("all accounts answer")
        .atMost(Duration.ofMinutes(2))
        .until(
            () ->
                ACCOUNTS.stream()
                    .allMatch(
                        account ->
                            acknowledged.getOrDefault(account, 0)
                                > before.getOrDefault(account, 0) + 1));
    var unused = awaitTokens(2);
  }

  /** Returns the singleton's next replies. */
  List<Long> awaitTokens(int count) {
    int before = tokens.size();
    await("the singleton answers")
        .atMost(Duration.ofMinutes(2))
        .until(() -> tokens.size() >= before + count);
    return List.copyOf(tokens).subList(before, before + count);
  }

  void stopAndVerify(PostgresDatabase database) throws InterruptedException, SQLException {
    threads.shutdown();
    assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    Map<String, List<String>> stored = Bank.stored(database);
    acknowledged.forEach(
        (account, count) ->
            assertThat(stored.get("accounts|" + account))
                .startsWith(
                    IntStream.rangeClosed(1, count)
                        .mapToObj(Bank::transfer)
                        .toArray(String[]::new)));
    Bank.awaitCredits(database, ACCOUNTS);
    assertThat(tokens).isSorted();
    assertThat(failedPings).as("failed stateless requests").hasValue(0);
    System.out.println(
        "Verified "
            + acknowledged.values().stream().mapToInt(count -> count).sum()
            + " transfers, "
            + Set.copyOf(tokens).size()
            + " fencing tokens and "
            + pings
            + " stateless requests");
  }
}
