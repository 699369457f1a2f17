package io.actormesh.it.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.client.MeshClient;
import io.actormesh.it.ledger.Bank.Balance;
import io.actormesh.it.ledger.Bank.Credit;
import io.actormesh.it.ledger.Bank.Transfer;
import io.actormesh.testkit.jvm.JvmNode;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** The clients of the {@link Bank}, and the balances that its acknowledgements imply. */
final class Customers {

  static final Duration TIMEOUT = Duration.ofMinutes(4);

  /** The account for messages without a key, which a client must not repeat if in doubt. */
  static final String TIPS = "tips";

  private static final List<Way> WAYS = List.of(Way.values());
  private static final ObjectMapper JSON = new ObjectMapper();

  final AtomicInteger transfers = new AtomicInteger();
  final AtomicLong acknowledgedTips = new AtomicLong();
  final AtomicLong uncertainTips = new AtomicLong();

  private final List<JvmNode> nodes;
  private final Map<String, Long> expected = new ConcurrentHashMap<>();
  private final Map<JvmNode, MeshClient> javaClients = new ConcurrentHashMap<>();
  private final AtomicInteger requests = new AtomicInteger();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** Creates clients that use the given nodes in turn. The list may change. */
  Customers(List<JvmNode> nodes) {
    this.nodes = nodes;
  }

  /** Makes a random transfer, and repeats each of its requests until it is acknowledged. */
  void transfer(String name, SplittableRandom random) {
    Way way = WAYS.get(random.nextInt(WAYS.size()));
    String from = "payer-" + random.nextInt(32);
    Transfer transfer =
        new Transfer(name, way, way + "-" + random.nextInt(4), random.nextLong(1, 1_000));
    Map<String, Object> credit = Map.of("id", transfer.to(), "cents", transfer.cents());
    repeat("POST", "/account/send", name, Map.of("id", from, "transfer", transfer));
    switch (way) {
      case HTTP_REQUEST -> repeat("POST", "/account/credit", name, credit);
      case HTTP_ONE_WAY -> repeat("POST", "/account/deposit", name, credit);
      case JAVA_CLIENT -> repeatUntil(() -> creditFromJava(transfer), balance -> true);
      case WORKFLOW_STEP -> repeat("PUT", "/payouts/" + name, "", transfer);
      case CONSUMER_ASK, CONSUMER_TELL, SUBSCRIPTION, REMINDER -> {}
    }
    expected.merge(from, -transfer.cents(), Long::sum);
    expected.merge(transfer.to(), transfer.cents(), Long::sum);
    transfers.incrementAndGet();
  }

  /** Sends one cent in a one-way message without a key, and does not repeat it. */
  void tip() throws InterruptedException {
    try {
      int status =
          send("POST", "/account/deposit", "", Map.of("id", TIPS, "cents", 1)).statusCode();
      if (status == 202) {
        acknowledgedTips.incrementAndGet();
      } else if (status != 503 && status != 429) {
        uncertainTips.incrementAndGet();
      }
    } catch (IOException connectionLost) {
      uncertainTips.incrementAndGet();
    }
  }

  Map<String, Long> expectedBalances() {
    return new TreeMap<>(expected);
  }

  Map<String, Long> storedBalances() throws IOException {
    Map<String, Long> stored = new TreeMap<>();
    for (String account : expected.keySet()) {
      stored.put(account, balance(account));
    }
    return stored;
  }

  long balance(String account) throws IOException {
    String body = repeat("POST", "/account/read", "", Map.of("id", account));
    return JSON.readValue(body, Balance.class).cents();
  }

  private Balance creditFromJava(Transfer transfer) throws Exception {
    return javaClients
        .computeIfAbsent(nextNode(), node -> MeshClient.builder(node.uri("")).build())
        .client(Bank.ACCOUNTS)
        .withIdempotencyKey(transfer.name())
        .ask(Credit::new, transfer.to(), transfer.cents())
        .get();
  }

  private String repeat(String method, String path, String key, Object body) {
    HttpResponse<String> response =
        repeatUntil(
            () -> send(method, path, key, body),
            each ->
                each.statusCode() < 500 && each.statusCode() != 429 && each.statusCode() != 409);
    assertThat(response.statusCode()).as("%s: %s", path, response.body()).isBetween(200, 204);
    return response.body();
  }

  private static <T> T repeatUntil(Callable<T> request, Predicate<T> isFinal) {
    return await()
        .atMost(TIMEOUT)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .dontCatchUncaughtExceptions()
        .ignoreExceptions()
        .until(request, isFinal);
  }

  private HttpResponse<String> send(String method, String path, String key, Object body)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(nextNode().uri(path))
            .timeout(Duration.ofSeconds(30))
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)));
    if (!key.isEmpty()) {
      request.header("Idempotency-Key", key);
    }
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private JvmNode nextNode() {
    List<JvmNode> running = List.copyOf(nodes);
    return running.get(requests.getAndIncrement() % running.size());
  }
}
