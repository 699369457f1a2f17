package io.actormesh.durable.idempotency;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.ModuleFiles;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Test;

/** Runs the code of the page "Idempotency keys". */
@MeshTest(nodes = 1)
class IdempotencyKeysPageTest {

  sealed interface Command {}

  record Deposit(String id, long cents, ActorRef<Long> replyTo) implements Command {}

  record Deposited(long cents) {
    long fee() {
      return cents / 100;
    }
  }

  static final class Account extends EventSourcedBehavior<Command, Deposited, Long> {

    static final ServiceContract<Command> CONTRACT =
        ServiceContract.builder("account", Command.class)
            .operation(Deposit.class, op -> op.deduplicated(Duration.ofDays(1)))
            .build();

    Account(String id) {
      super(PersistenceId.of("account", id));
    }

    @Override
    public Long emptyState() {
      return 0L;
    }

    @Override
    public CommandHandler<Command, Deposited, Long> commandHandler() {
      return newCommandHandlerBuilder()
          .forAnyState()
          .onCommand(
              Deposit.class,
              deposit ->
                  Effect()
                      .persist(new Deposited(deposit.cents()))
                      .thenReply(deposit.replyTo(), balance -> balance))
          .build();
    }

    @Override
    public EventHandler<Long, Deposited> eventHandler() {
      return (balance, event) -> balance + event.cents();
    }
  }

  private static final io.actormesh.runtime.node.EventHandler<Deposited> CHARGE_FEE =
      (event, clients) ->
          clients.client(Account.CONTRACT).ask(Deposit::new, "bank", event.value().fee());

  /** The replies that the consumer's handler has received. It fails after the first one. */
  private static final List<Object> REPLIES = new CopyOnWriteArrayList<>();

  @EachNode
  static void describe(MeshNodeBuilder node) {
    node.host(Account.CONTRACT, Placement.keyed("id").storing(Deposited.class), Account::new)
        .consume(
            EventConsumer.fromNow("fees", Account.CONTRACT, Deposited.class),
            (event, clients) ->
                event.key().equals("bank")
                    ? CompletableFuture.completedFuture(0)
                    : CHARGE_FEE
                        .handle(event, clients)
                        .thenAccept(IdempotencyKeysPageTest::failOnce));
  }

  private static void failOnce(Object reply) {
    REPLIES.add(reply);
    if (REPLIES.size() == 1) {
      throw new IllegalStateException("The first delivery fails");
    }
  }

  @Test
  void repeatedCallAndRedeliveredEventAreAppliedOnce(MeshCluster mesh) {
    ServiceClient<Command> accounts = mesh.client(Account.CONTRACT);
    String key = UUID.randomUUID().toString();
    for (int i = 0; i < 2; i++) {
      CompletionStage<Long> balance =
          accounts
              .asService()
              .withIdempotencyKey(key)
              .ask(replyTo -> new Deposit("ann", 500, replyTo));
      assertThat(get(balance)).isEqualTo(500);
    }

    await().atMost(60, SECONDS).until(() -> REPLIES.size() == 2);
    assertThat(REPLIES).containsExactly(5L, 5L);
  }

  @Test
  void pageQuotesCompiledCode() throws IOException {
    String page = Files.readString(Path.of("../../docs/how-to/idempotency-keys.md"));
    String source =
        Files.readString(
            ModuleFiles.path(
                "src/test/java/io/actormesh/durable/idempotency/IdempotencyKeysPageTest.java"));

    assertThat(Pattern.compile("```java\n(.*?)```", Pattern.DOTALL).matcher(page).results())
        .hasSize(2)
        .allSatisfy(block -> assertThat(source).containsIgnoringWhitespaces(block.group(1)));
  }
}
