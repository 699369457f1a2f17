package io.actormesh.durable.upgrades;

import static io.actormesh.runtime.node.EntityDecision.deleteAfter;
import static io.actormesh.runtime.node.EntityDecision.expireAfter;
import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;
import static io.actormesh.test.Stages.get;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.EntityDecision;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * An entity that stores deletion markers, expiries, and an erasure that waits for a consumer. The
 * key of each locker names the state in which the writer leaves it.
 */
final class ParcelLocker {

  sealed interface Command {}

  /** Stores its action as an event. "clear" then deletes the locker, and "hold" lets it expire. */
  record Use(String id, String action, ActorRef<Usage> replyTo) implements Command {}

  record Read(String id, ActorRef<Usage> replyTo) implements Command {}

  record Used(String action) {}

  record Usage(int events) {}

  private static final String ERASED = "erased";
  private static final String ERASING = "erasing";
  private static final String REUSED = "reused";
  private static final String EXPIRING = "expiring";
  private static final String RENEWED = "renewed";

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("locker", Command.class);

  private final boolean writer;
  private final List<String> consumed = new CopyOnWriteArrayList<>();

  ParcelLocker(boolean writer) {
    this.writer = writer;
  }

  void host(MeshNodeBuilder node) {
    node.host(
            DurableEntity.builder(CONTRACT, Used.class, Usage.class)
                .emptyState(id -> new Usage(0))
                .fold((usage, used) -> new Usage(usage.events() + 1))
                .on(Use.class, Use::replyTo, (usage, use) -> decide(use.action()))
                .on(Read.class, Read::replyTo, (usage, read) -> reply(usage))
                .build(),
            Placement.keyed("id"))
        .consume(
            EventConsumer.fromBeginning("caretaker", CONTRACT, Used.class),
            (event, clients) -> consume(event));
  }

  private static EntityDecision<Used, Usage, Usage> decide(String action) {
    EntityDecision<Used, Usage, Usage> used = persist(new Used(action), next -> next);
    return switch (action) {
      case "clear" -> deleteAfter(used);
      case "hold" ->
          expireAfter(
              used, Duration.between(Instant.now(), RecordedRelease.DUE), new Used("expire"));
      default -> used;
    };
  }

  private CompletionStage<Boolean> consume(Event<Used> event) {
    return writer && event.key().equals(ERASING)
        ? failedFuture(new IllegalStateException("The caretaker is away"))
        : completedFuture(consumed.add(event.key() + " " + event.value().action()));
  }

  /** Brings each locker into its state. */
  void write(MeshCluster mesh, String url) {
    use(mesh, ERASED, "fill", "clear");
    use(mesh, ERASING, "fill", "clear");
    use(mesh, REUSED, "fill", "clear", "fill");
    use(mesh, EXPIRING, "hold");
    use(mesh, RENEWED, "hold", "fill");
    await()
        .atMost(30, SECONDS)
        .until(() -> rows(url, ERASED) == 1 && rows(url, REUSED) == 2 && consumed.size() >= 8);
  }

  /** Checks that deleted events have no effect, but still reach the consumer. */
  void check(MeshCluster mesh) {
    assertThat(List.of(ERASED, ERASING, REUSED, EXPIRING, RENEWED))
        .map(id -> events(mesh, id))
        .containsExactly(0, 0, 1, 1, 2);
    await().atMost(30, SECONDS).until(() -> consumed.contains("erasing clear"));
  }

  /**
   * Checks the expiries and the erasure, after the clock has passed {@link RecordedRelease#DUE}.
   */
  void checkAfterDueTime(MeshCluster mesh, String url) throws SQLException {
    assertThat(events(mesh, EXPIRING)).isZero();
    assertThat(events(mesh, RENEWED)).isEqualTo(2);
    assertThat(consumed).containsOnly("erasing fill", "erasing clear", "expiring expire");
    assertThat(rows(url, ERASING)).as("the rows of the deleted locker, with its marker").isOne();
  }

  private static void use(MeshCluster mesh, String id, String... actions) {
    for (String action : actions) {
      get(mesh.client(CONTRACT).<Usage>ask(replyTo -> new Use(id, action, replyTo)));
    }
  }

  private static int events(MeshCluster mesh, String id) {
    return get(mesh.client(CONTRACT).<Usage>ask(replyTo -> new Read(id, replyTo))).events();
  }

  private static long rows(String url, String id) throws SQLException {
    return Sql.count(
        url, "event_journal where not deleted and persistence_id = 'locker|" + id + "'");
  }
}
