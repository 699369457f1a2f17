package io.actormesh.it.workloads;

import static io.actormesh.fixtures.Wallet.book;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.fixtures.Wallet;
import io.actormesh.it.checker.Application;
import io.actormesh.it.checker.Fault;
import io.actormesh.it.checker.Run;
import io.actormesh.it.checker.Verdicts;
import io.actormesh.it.checker.Workload;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.jvm.JvmNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.pattern.StatusReply;

/**
 * A handler that has declines, conditional and concurrent calls, and fails at random between them.
 * Each call must take effect once, with its first outcome. The first release never finishes an
 * event. The second one inserts a step, and names a call that had no name.
 */
public final class ReplayWorkload extends Workload {

  private static final String LAST_NOTE = "card declined";
  private static final List<String> SORTED_NOTES =
      List.of("bonus", LAST_NOTE, "charge", "credit", "debit declined", "left", "right", "welcome");

  public static final class Services implements Application {
    static final String CONSUMER = "payments";

    /** The prefix of the marker that stops a node's next decline between commit and reply. */
    static final String HOLD_DECLINE = "hold-decline-";

    private final Random random = new Random(1);

    @Override
    public void declare(MeshNodeBuilder node, Context context) {
      Runnable hold =
          () -> {
            if (context.files().delete(HOLD_DECLINE + context.node())) {
              new Semaphore(0).acquireUninterruptibly();
            }
          };
      ServiceContract<Wallet.Command> purchases = Wallet.contract("purchases");
      ServiceContract<Wallet.Command> wallets = Wallet.contract("wallets");
      for (ServiceContract<Wallet.Command> service : List.of(purchases, wallets)) {
        node.host(service, Wallet.placement(), id -> new Wallet(service, id, hold)).expose(service);
      }
      node.consume(
          EventConsumer.fromNow(CONSUMER, purchases, Wallet.Booked.class),
          (event, clients) -> pay(event.key(), clients.client(wallets), context.release()));
    }

    private CompletionStage<?> pay(String id, ServiceClient<Wallet.Command> wallets, int release) {
      if (join(wallets.<Wallet.Statement>ask(replyTo -> new Wallet.Show(id, replyTo)))
          .notes()
          .isEmpty()) {
        join(book(wallets.step("welcome"), id, "welcome", 5));
      }
      StatusReply<Long> debit =
          join(
              wallets
                  .step("debit")
                  .ask(replyTo -> new Wallet.Book(id, "debit", -50, Optional.empty(), replyTo)));
      String debitNote = debit.isSuccess() ? "debit paid" : "debit declined";
      join(book(wallets.step("debit-" + debit.isSuccess()), id, debitNote, 0));
      if (release > 1) {
        join(book(wallets.step("bonus"), id, "bonus", 1));
      }
      // After this credit, the debit would succeed if it were evaluated again.
      join(book(release > 1 ? wallets.step("credit") : wallets, id, "credit", 100));
      join(
          CompletableFuture.allOf(
              Stream.of("left", "right")
                  .map(
                      note ->
                          completedFuture(note)
                              .thenComposeAsync(step -> book(wallets.step(step), id, step, 10)))
                  .toArray(CompletableFuture<?>[]::new)));
      StatusReply<Done> card = join(wallets.ask(replyTo -> new Wallet.Charge(id, replyTo)));
      String cardNote = card.isSuccess() ? "card paid" : "card declined";
      join(book(wallets.step("card-" + card.isSuccess()), id, cardNote, 0));
      return release > 1
          ? completedFuture(true)
          : CompletableFuture.failedFuture(new IllegalStateException("Left for release 2"));
    }

    private <T> T join(CompletableFuture<T> call) {
      T reply = call.join();
      if (random.nextInt(16) == 0) {
        throw new IllegalStateException("Injected failure");
      }
      return reply;
    }
  }

  private final AtomicInteger purchases = new AtomicInteger();

  public ReplayWorkload(Run run) {
    super(run);
  }

  /** Starts the client when the first release has made all of its calls for a purchase. */
  @Override
  protected void start() throws Exception {
    for (int i = 0; i < 3; i++) {
      purchase();
    }
    await("the calls of the first purchase", () -> notes(0).contains(LAST_NOTE));
    addClient(Duration.ofSeconds(10), random -> purchase());
  }

  private void purchase() throws Exception {
    Map<String, Object> body =
        Map.of("id", "" + purchases.getAndIncrement(), "note", "", "cents", 0);
    int status = run.client().sendUntilServed("POST", "/purchases/book", "order", body).status();
    // The status 410 reports a write that has taken effect, but whose reply was lost.
    if (status != 200 && status != 410) {
      throw new AssertionError("The purchase " + body + " was rejected with " + status);
    }
  }

  /** Waits until the victim has committed a decline to which it will never reply. */
  @Override
  protected void interrupt(Fault fault, List<JvmNode> victims) {
    if (fault.isCrash()) {
      String marker = Services.HOLD_DECLINE + victims.get(0).name();
      run.files().create(marker);
      await(
          "a decline on " + victims,
          () -> {
            int next = purchases.get();
            purchase();
            await(
                "the payment of purchase " + next,
                () -> !run.files().exists(marker) || isPaid(next));
            return !run.files().exists(marker);
          });
    }
  }

  /** Reads the journal, because the wallet itself may be blocked. */
  private boolean isPaid(int purchase) throws Exception {
    String events = "event_journal where persistence_id = 'wallets|" + purchase + "'";
    return run.deployment().database().count(events) >= SORTED_NOTES.size();
  }

  /** Skips the backoff of the injected failures, which can reach a minute. */
  @Override
  protected void finish() {
    String consumer = "/" + Services.CONSUMER;
    await(
        "the end of all payments",
        () -> {
          run.client().consumers("POST", consumer + "/retry?all=true");
          return run.client().pendingEvents(consumer) == 0;
        });
  }

  private List<String> notes(int purchase) throws Exception {
    return run.client()
        .sendUntilOk("POST", "/wallets/show", "", Map.of("id", "" + purchase))
        .as(Wallet.Statement.class)
        .notes();
  }

  @Override
  protected void verify(Verdicts verdicts) throws Exception {
    Map<Integer, List<String>> notes = new TreeMap<>();
    for (int purchase = 0; purchase < purchases.get(); purchase++) {
      notes.put(purchase, notes(purchase));
    }
    verdicts.verify(
        "Each step of a handler takes effect once, with its first outcome",
        () -> violations(notes));
  }

  /** Checks the notes in the wallet of each purchase. */
  static List<String> violations(Map<Integer, List<String>> notes) {
    if (notes.isEmpty()) {
      return List.of("No purchase was acknowledged");
    }
    return notes.entrySet().stream()
        .filter(wallet -> !wallet.getValue().stream().sorted().toList().equals(SORTED_NOTES))
        .map(wallet -> "Wallet " + wallet.getKey() + " has " + wallet.getValue())
        .toList();
  }
}
