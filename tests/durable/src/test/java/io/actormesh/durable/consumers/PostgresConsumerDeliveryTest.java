package io.actormesh.durable.consumers;

import static io.actormesh.test.Stages.cause;
import static io.actormesh.test.Stages.get;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs {@link ConsumerDeliveryContract} on PostgreSQL, and adds the tests of deliveries whose logic
 * is the same on all databases.
 */
@Tag("full")
class PostgresConsumerDeliveryTest extends ConsumerDeliveryContract {

  private @Nullable PostgresDatabase database;

  @Override
  String startDatabase() throws Exception {
    PostgresDatabase started = PostgresDatabase.create();
    database = started;
    return started.url();
  }

  @Override
  void stopDatabase() {
    if (database != null) {
      database.close();
    }
  }

  @Test
  void handlerOfASubtypeReceivesOnlyItsEvents() {
    get(Blog.write(mesh, "mixed", "first", "+1", "third"));
    mesh.awaitConsumers();

    assertThat(reader.events("mixed")).map(Event::sequenceNumber).containsExactly(1L, 3L);
    assertThat(allEntries).filteredOn(event -> event.key().equals("mixed")).hasSize(3);
  }

  @Test
  @SuppressWarnings("NullAway")
  void everyKindOfHandlerFailureParksTheKeyUntilItIsSkipped() {
    reader.on(
        "checked",
        (event, clients) -> {
          throw new IOException("no\0disk");
        });
    reader.on(
        "error",
        (event, clients) -> {
          throw new NoClassDefFoundError("Gone");
        });
    reader.on("null", (event, clients) -> null);
    reader.on("hang", (event, clients) -> new CompletableFuture<>());
    List<String> kinds = List.of("checked", "error", "null", "hang");
    kinds.forEach(kind -> get(Blog.write(mesh, kind, kind, "next")));

    assertThat(awaitParked("checked").error()).contains("IOException: no disk");
    assertThat(awaitParked("error").error()).contains("NoClassDefFoundError");
    assertThat(awaitParked("null").error()).contains("returned null");
    assertThat(awaitParked("hang").error()).contains("within 3000 ms");
    for (String kind : kinds) {
      assertThat(get(consumers().skip("reader", kind, 2))).isFalse();
      assertThat(get(consumers().skip("reader", kind, 1))).isTrue();
    }
    kinds.forEach(kind -> awaitTexts(kind, "next"));
  }

  @Test
  void blockedHandlerIsNotCalledAgainForItsKey() {
    CountDownLatch release = new CountDownLatch(1);
    AtomicInteger calls = new AtomicInteger();
    reader.on(
        "block",
        (event, clients) -> {
          calls.incrementAndGet();
          return completedFuture(release.await(60, SECONDS));
        });
    get(Blog.write(mesh, "blocked", "block", "next"));
    try {
      await()
          .atMost(30, SECONDS)
          .until(() -> parked("blocked").filter(key -> key.error().contains("blocks")).isPresent());
      assertThat(calls).hasValue(1);
    } finally {
      release.countDown();
    }
    mesh.awaitConsumers();
    assertThat(reader.texts("blocked")).endsWith("block", "next");
  }

  @Test
  void unreadableEventParksItsKeyUntilItIsRepaired() throws Exception {
    reader.failOn("corrupt");
    get(Blog.write(mesh, "unreadable", "corrupt", "next"));
    mesh.awaitConsumers("all");
    awaitParked("unreadable");
    String update =
        "update event_journal set event_ser_manifest = %s where persistence_id = 'blog|unreadable'";
    Sql.execute(url, update.formatted("concat(event_ser_manifest, '!')"));
    await()
        .atMost(30, SECONDS)
        .until(() -> awaitParked("unreadable").error().contains("Unknown stored type"));
    reader.accept("corrupt");

    Sql.execute(url, update.formatted("replace(event_ser_manifest, '!', '')"));
    awaitTexts("unreadable", "corrupt", "next");
  }

  @Test
  void callsFromCallbacksHaveTheSourcesIdentityLowPriorityAndOneTrace() {
    Queue<String> threads = new ConcurrentLinkedQueue<>();
    reader.on(
        "call",
        (event, clients) -> {
          threads.add(Thread.currentThread().getName());
          return note(clients).thenComposeAsync(done -> note(clients));
        });
    get(Blog.write(mesh, "caller", "call"));
    mesh.awaitConsumers();

    assertThat(threads).singleElement().asString().startsWith("actormesh-consumer-reader-");
    assertThat(audited).hasSize(2).allMatch(call -> call.caller().equals("blog"));
    assertThat(audited).allMatch(call -> call.priority() == Priority.SHEDDABLE);
    assertThat(
            audited.stream()
                .map(call -> Optional.ofNullable(call.trace()).orElseThrow().traceId())
                .distinct())
        .hasSize(1);
    assertThat(cause(note(mesh))).isInstanceOf(MeshFailure.class);
  }

  @Test
  void parkedKeysAndPendingEventsFollowTheirPartitions() {
    reader.failOn("held");
    List<String> keys = IntStream.range(0, 30).mapToObj(i -> "moved-" + i).toList();
    keys.forEach(key -> get(Blog.write(mesh, key, "first", "held", "last")));
    keys.forEach(this::awaitParked);

    mesh.drain(mesh.node(1));
    reader.accept("held");
    get(consumers().retry("reader", null));
    mesh.awaitConsumers();
    mesh.start();
    awaitBalanced();

    keys.forEach(key -> assertThat(reader.texts(key)).containsExactly("first", "held", "last"));
  }
}
