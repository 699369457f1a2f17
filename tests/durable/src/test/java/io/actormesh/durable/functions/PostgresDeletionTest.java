package io.actormesh.durable.functions;

import static io.actormesh.durable.functions.Baskets.ADDED;
import static io.actormesh.durable.functions.Baskets.CLOSED;
import static io.actormesh.durable.functions.Baskets.EXPIRED;
import static io.actormesh.test.Stages.get;
import static java.time.Duration.ofHours;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.durable.functions.Baskets.Add;
import io.actormesh.durable.functions.Baskets.Changed;
import io.actormesh.durable.functions.Baskets.Close;
import io.actormesh.durable.functions.Baskets.Command;
import io.actormesh.durable.functions.Baskets.Count;
import io.actormesh.durable.functions.Baskets.Get;
import io.actormesh.durable.functions.Baskets.Hold;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.events.ParkedKey;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.time.Timers;
import io.actormesh.runtime.view.ViewStatus;
import io.actormesh.test.database.PostgresDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs {@link DeletionContract} on PostgreSQL, and adds the tests of deletions whose logic is the
 * same on all databases.
 */
@Tag("extended")
class PostgresDeletionTest extends DeletionContract {

  private @Nullable PostgresDatabase database;

  @Override
  String createDatabase() throws Exception {
    database = PostgresDatabase.create();
    return database.url();
  }

  @Override
  void dropDatabase() {
    if (database != null) {
      database.close();
    }
  }

  @Test
  void concurrentCommandsAndDeletionsCountEachItemOnce() {
    List<CompletableFuture<Count>> closed = new ArrayList<>();
    List<CompletableFuture<Count>> added = new ArrayList<>();
    for (int i = 1; i <= 40; i++) {
      added.add(i % 3 == 0 ? hold(id, ofHours(1)) : add(id, 1));
      if (i % 4 == 1) {
        closed.add(close(id));
      }
    }
    added.forEach(call -> get(call));
    int deleted = closed.stream().mapToInt(call -> get(call).items()).sum();

    assertThat(size(id)).isEqualTo(40 - deleted);
    get(entities().passivate(id));
    assertThat(size(id)).isEqualTo(40 - deleted);
    assertThat(row(SIZES, id).map(Count::items).orElse(0)).isEqualTo(40 - deleted);
    await().atMost(1, MINUTES).until(() -> stored(id).size() == 1 + 40 - deleted);
  }

  @Test
  void repeatedDeletionDoesNotDeleteTheRecreatedKey() {
    ServiceClient<Command> once = client().withIdempotencyKey(id);
    get(add(id, 2));
    get(once.<Count>ask(replyTo -> new Close(id, replyTo)));
    get(add(id, 1));
    awaitStored(id, 4L, 5L);
    get(entities().passivate(id));

    assertThat(get(once.<Count>ask(replyTo -> new Close(id, replyTo)))).isEqualTo(new Count(2));
    assertThat(size(id)).isOne();
  }

  @Test
  void expiryIsOrderedWithConcurrentRenewals() {
    List<Changed> expected = new ArrayList<>();
    for (int expiries = 0; expiries < 3; ) {
      if (get(hold(id, Duration.ZERO)).items() == 1 && !expected.isEmpty()) {
        expected.add(EXPIRED);
        expiries++;
      }
      expected.add(ADDED);
      // The pause lets some expiries win, and others lose.
      get(
          CompletableFuture.runAsync(
              () -> {},
              Timers.system()
                  .delayedExecutor(Duration.ofMillis(expected.size() % 100), Runnable::run)));
    }
    expected.add(EXPIRED);

    await()
        .atMost(1, MINUTES)
        .pollInterval(100, MILLISECONDS)
        .until(() -> consumed(id).size() >= expected.size());
    assertThat(consumed(id)).isEqualTo(expected);
  }

  @Test
  void erasureAndExpirySurviveCrashesAndAViewIsRebuiltAfterward() {
    String erased = id + "-erased";
    String expiring = id + "-expiring";
    get(add(erased, 1));
    get(close(erased));
    get(add(erased, 2));
    awaitStored(erased, 3L, 4L, 5L);
    get(hold(expiring, ofHours(1)));
    gate = new CompletableFuture<>();
    get(add(id, 2));
    get(close(id));
    rebuilds = true;

    for (MeshNode node : mesh.nodes()) {
      mesh.kill(node);
      mesh.awaitMembers(1);
      mesh.start();
    }
    assertThat(stored(id)).hasSize(4);
    gate.complete(true);
    mesh.advance(ofHours(2));

    assertThat(stored(id)).containsExactly(4L);
    assertThat(consumed(id)).containsExactly(ADDED, ADDED, CLOSED);
    assertThat(consumed(expiring)).containsExactly(ADDED, EXPIRED);
    await().atMost(2, MINUTES).until(() -> get(mesh.view(REBUILT).status()) == ViewStatus.READY);
    assertThat(row(REBUILT, erased)).contains(new Count(2));
    assertThat(row(REBUILT, id)).isEmpty();
    assertThat(row(REBUILT, expiring)).isEmpty();
  }

  @Test
  void consumerThatErasesARecreatedKeyIsAdvisedToKeepItsData() {
    String key = "erasing-" + id;
    gate = new CompletableFuture<>();
    get(add(key, 2));
    gate.complete(true);

    await()
        .atMost(1, MINUTES)
        .untilAsserted(
            () ->
                assertThat(get(mesh.node(0).consumers().parked("audit", 10)))
                    .extracting(ParkedKey::toString)
                    .anySatisfy(
                        parked ->
                            assertThat(parked)
                                .contains("keeps the key's data", "deleteAfter")
                                .doesNotContain("erase the key")));
    get(mesh.node(0).consumers().skip("audit", key, 1));
    mesh.awaitConsumers();
  }

  @Test
  void plainBehaviorRejectsDeletionAndExpiry() {
    ServiceClient<Command> wrapped = mesh.client(WRAPPED);
    get(wrapped.<Count>ask(replyTo -> new Add(id, 1, replyTo)));

    assertThatThrownBy(() -> get(wrapped.<Count>ask(replyTo -> new Close(id, replyTo))))
        .hasMessageContaining("MESH-SERVICE-FAILED");
    assertThatThrownBy(() -> get(wrapped.<Count>ask(replyTo -> new Hold(id, ofHours(1), replyTo))))
        .hasMessageContaining("MESH-SERVICE-FAILED");
    assertThat(get(wrapped.<Count>ask(replyTo -> new Get(id, replyTo)))).isEqualTo(new Count(1));
  }
}
