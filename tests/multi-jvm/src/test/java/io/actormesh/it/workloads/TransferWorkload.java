package io.actormesh.it.workloads;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.client.MeshClient;
import io.actormesh.it.checker.Application;
import io.actormesh.it.checker.Run;
import io.actormesh.it.checker.Verdicts;
import io.actormesh.it.checker.Workload;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.testkit.jvm.JvmNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Transfers whose credits take each {@link Way} to an entity, and must take effect once. The
 * services declare nothing about deduplication.
 */
public final class TransferWorkload extends Workload {

  private static final int CLIENTS = 3;
  private static final String PAYER = "payer";

  /** The account for messages without a key, which a client must not repeat if in doubt. */
  private static final String TIPS = "tips";

  /** The ways in which a transfer's credit reaches its account. */
  public enum Way {
    HTTP_REQUEST,
    HTTP_ONE_WAY,
    JAVA_CLIENT,
    CONSUMER_ASK,
    CONSUMER_TELL,
    SUBSCRIPTION,
    REMINDER,
    WORKFLOW_STEP
  }

  public sealed interface Command {}

  /** Debits an account. For most ways, the event's consumer then credits the other account. */
  public record Send(String id, Transfer transfer, ActorRef<Balance> replyTo) implements Command {}

  public record Credit(String id, long cents, ActorRef<Balance> replyTo) implements Command {}

  public record Deposit(String id, long cents) implements Command {}

  public record Read(String id, ActorRef<Balance> replyTo) implements Command {}

  public record Transfer(String name, Way way, String to, long cents) {}

  public sealed interface Entry {}

  public record Sent(Transfer transfer) implements Entry {}

  public record Credited(long cents) implements Entry {}

  public record Balance(long cents) {}

  public static final class Services implements Application {
    static final ServiceContract<Command> BANK = ServiceContract.of("bank", Command.class);
    static final Topic<Transfer> TRANSFERS = Topic.of("transfers", Transfer.class);

    private final Set<String> failed = ConcurrentHashMap.newKeySet();

    @Override
    public void declare(MeshNodeBuilder node, Context context) {
      DurableEntity<Command, Entry, Balance> account =
          DurableEntity.builder(BANK, Entry.class, Balance.class)
              .emptyState(id -> new Balance(0))
              .fold((now, entry) -> new Balance(now.cents() + change(entry)))
              .on(Send.class, Send::replyTo, (now, it) -> persist(new Sent(it.transfer()), s -> s))
              .on(
                  Credit.class,
                  Credit::replyTo,
                  (now, credit) -> persist(new Credited(credit.cents()), next -> next))
              .onOneWay(Deposit.class, (now, deposit) -> List.of(new Credited(deposit.cents())))
              .on(Read.class, Read::replyTo, (now, read) -> reply(now))
              .build();
      Workflow<Transfer> payouts =
          Workflow.builder("payouts", Transfer.class)
              .step("credit", (it, step) -> failOnce("step", it, credit(step.client(BANK), it)))
              .build();
      node.host(account, Placement.keyed("id"))
          .host(TRANSFERS)
          .host(payouts)
          .consume(EventConsumer.fromNow("credits", BANK, Sent.class), this::onSent)
          .subscribe(
              Subscription.fromNow(TRANSFERS, BANK),
              (it, bank) -> failOnce("subscription", it.value(), credit(bank, it.value())))
          .expose(BANK)
          .expose(payouts);
    }

    private static long change(Entry entry) {
      return entry instanceof Sent sent ? -sent.transfer().cents() : ((Credited) entry).cents();
    }

    private CompletionStage<?> onSent(Event<Sent> event, ServiceClients clients) {
      Transfer transfer = event.value().transfer();
      CompletionStage<?> effect =
          switch (transfer.way()) {
            case CONSUMER_ASK -> credit(clients.client(BANK), transfer);
            case CONSUMER_TELL ->
                clients.client(BANK).tell(new Deposit(transfer.to(), transfer.cents()));
            case SUBSCRIPTION -> clients.publisher(TRANSFERS).publish(transfer.to(), transfer);
            case REMINDER ->
                clients
                    .reminders(BANK)
                    .<Balance>at(
                        transfer.name(),
                        event.timestamp(),
                        replyTo -> new Credit(transfer.to(), transfer.cents(), replyTo))
                    // A redelivery must schedule the reminder again after it has been sent.
                    .thenApplyAsync(done -> done, CompletableFuture.delayedExecutor(2, SECONDS));
            case HTTP_REQUEST, HTTP_ONE_WAY, JAVA_CLIENT, WORKFLOW_STEP ->
                CompletableFuture.completedStage(Done.done());
          };
      return failOnce("consumer", transfer, effect);
    }

    private static CompletableFuture<Balance> credit(ServiceClient<Command> bank, Transfer it) {
      return bank.ask(Credit::new, it.to(), it.cents());
    }

    /** Fails for every third transfer after its effect, once per JVM, to force a redelivery. */
    private CompletionStage<Done> failOnce(
        String handler, Transfer transfer, CompletionStage<?> effect) {
      return effect.thenApply(
          result -> {
            if (transfer.cents() % 3 == 0 && failed.add(handler + transfer.name())) {
              throw new IllegalStateException("Injected failure after the effect");
            }
            return Done.done();
          });
    }
  }

  /** The balances that the acknowledgements imply. */
  private final Map<String, Long> expected = new ConcurrentHashMap<>();

  private final Map<JvmNode, MeshClient> javaClients = new ConcurrentHashMap<>();
  private final AtomicInteger transfers = new AtomicInteger();
  private final AtomicLong acknowledgedTips = new AtomicLong();
  private final AtomicLong uncertainTips = new AtomicLong();

  public TransferWorkload(Run run) {
    super(run);
  }

  @Override
  protected void start() {
    for (int i = 0; i < CLIENTS; i++) {
      addClient(
          Duration.ofSeconds(3),
          random -> {
            transfer(random);
            tip();
          });
    }
  }

  private void transfer(Random random) throws Exception {
    int number = transfers.getAndIncrement();
    String name = "t" + number;
    Way way = Way.values()[number % Way.values().length];
    String from = PAYER + "-" + random.nextInt(8);
    Transfer transfer =
        new Transfer(name, way, way + "-" + random.nextInt(3), random.nextLong(1, 1_000));
    run.client().sendUntilOk("POST", "/bank/send", name, Map.of("id", from, "transfer", transfer));
    sendCredit(transfer);
    if (transfer.cents() % 3 == 0) {
      // This repeat simulates a client that lost the response.
      sendCredit(transfer);
    }
    expected.merge(from, -transfer.cents(), Long::sum);
    expected.merge(transfer.to(), transfer.cents(), Long::sum);
  }

  private void sendCredit(Transfer transfer) throws Exception {
    String name = transfer.name();
    Map<String, Object> credit = Map.of("id", transfer.to(), "cents", transfer.cents());
    switch (transfer.way()) {
      case HTTP_REQUEST -> run.client().sendUntilOk("POST", "/bank/credit", name, credit);
      case HTTP_ONE_WAY -> run.client().sendUntilOk("POST", "/bank/deposit", name, credit);
      case JAVA_CLIENT -> await("the credit of " + name, () -> creditFromJava(transfer));
      case WORKFLOW_STEP -> run.client().sendUntilOk("PUT", "/payouts/" + name, "", transfer);
      case CONSUMER_ASK, CONSUMER_TELL, SUBSCRIPTION, REMINDER -> {}
    }
  }

  private boolean creditFromJava(Transfer transfer) {
    return javaClients
        .computeIfAbsent(run.client().nextNode(), node -> MeshClient.builder(node.uri("")).build())
        .client(Services.BANK)
        .withIdempotencyKey(transfer.name())
        .ask(Credit::new, transfer.to(), transfer.cents())
        .handle((balance, failure) -> failure == null)
        .join();
  }

  /** Sends one cent in a one-way message without a key, and does not repeat it. */
  private void tip() throws Exception {
    int status =
        run.client().send("POST", "/bank/deposit", "", Map.of("id", TIPS, "cents", 1)).status();
    if (status == 202) {
      acknowledgedTips.incrementAndGet();
    } else if (status != 503 && status != 429) {
      uncertainTips.incrementAndGet();
    }
  }

  /** Waits until no credit is missing. A surplus is left to the verifier. */
  @Override
  protected void finish() {
    expected.forEach(
        (account, cents) ->
            await(
                "the credits of " + account,
                () -> account.startsWith(PAYER) || balance(account) >= cents));
  }

  @Override
  protected void verify(Verdicts verdicts) throws Exception {
    Map<String, Long> stored = new TreeMap<>();
    for (String account : expected.keySet()) {
      stored.put(account, balance(account));
    }
    verdicts.verify("Each debit takes effect once", () -> violations(PAYER, expected, stored));
    for (Way way : Way.values()) {
      verdicts.verify(
          "Each credit by " + way + " takes effect once",
          () -> violations(way.name(), expected, stored));
    }
    long tips = acknowledgedTips.get();
    verdicts.check(
        "Each accepted one-way call without a key takes effect once",
        () -> assertThat(balance(TIPS)).isPositive().isBetween(tips, tips + uncertainTips.get()));
  }

  /** Compares the balances of the accounts with a prefix, of which there must be at least one. */
  static List<String> violations(
      String prefix, Map<String, Long> expected, Map<String, Long> stored) {
    List<String> accounts = expected.keySet().stream().filter(it -> it.startsWith(prefix)).toList();
    if (accounts.isEmpty()) {
      return List.of("No transfer was acknowledged");
    }
    return accounts.stream()
        .filter(account -> !Objects.equals(expected.get(account), stored.get(account)))
        .map(it -> "%s has %d instead of %d".formatted(it, stored.get(it), expected.get(it)))
        .toList();
  }

  private long balance(String account) throws Exception {
    return run.client()
        .sendUntilOk("POST", "/bank/read", "", Map.of("id", account))
        .as(Balance.class)
        .cents();
  }
}
