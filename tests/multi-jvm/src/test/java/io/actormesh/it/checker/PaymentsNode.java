package io.actormesh.it.checker;

import static io.actormesh.fixtures.Wallet.book;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.fixtures.Wallet;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.pattern.StatusReply;

/**
 * An application whose handler has declines, conditional and concurrent calls, and fails at random
 * between them. Its first release never finishes an event. The second one inserts a step, and names
 * a call that had no name.
 */
public final class PaymentsNode {
  private static final ServiceContract<Wallet.Command> ORDERS = Wallet.contract("orders");
  private static final ServiceContract<Wallet.Command> WALLETS = Wallet.contract("wallets");

  private final Random random = new Random(1);
  private final int release;

  private PaymentsNode(int release) {
    this.release = release;
  }

  /** Starts a node. If it finds the file {@code crash}, it halts between a commit and its reply. */
  public static void main(String[] args) {
    Runnable crash =
        () -> {
          if (Path.of(args[2], "crash").toFile().delete()) {
            Runtime.getRuntime().halt(137);
          }
        };
    MeshNodeBuilder node = MeshNode.builder();
    for (ServiceContract<Wallet.Command> service : List.of(ORDERS, WALLETS)) {
      node.host(service, Wallet.placement(), id -> new Wallet(service, id, crash)).expose(service);
    }
    PaymentsNode application = new PaymentsNode(Integer.parseInt(args[1]));
    node.consume(
            EventConsumer.fromNow("payments", ORDERS, Wallet.Booked.class),
            (event, clients) -> application.handle(event.key(), clients.client(WALLETS)))
        .start();
  }

  private CompletionStage<?> handle(String id, ServiceClient<Wallet.Command> wallets) {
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
    join(
        book(
            wallets.step("debit-" + debit.isSuccess()),
            id,
            debit.isSuccess() ? "debit paid" : "debit declined",
            0));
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
    join(
        book(
            wallets.step("card-" + card.isSuccess()),
            id,
            card.isSuccess() ? "card paid" : "card declined",
            0));
    return release > 1
        ? completedFuture(true)
        : CompletableFuture.failedFuture(new IllegalStateException("Left for release 2"));
  }

  private <T> T join(CompletableFuture<T> call) {
    T reply = call.join();
    if (random.nextInt(12) == 0) {
      throw new IllegalStateException("Injected failure");
    }
    return reply;
  }
}
