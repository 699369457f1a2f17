package io.actormesh.durable.entities;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.ViewAdmin;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.view.View;
import io.actormesh.runtime.view.ViewPage;
import io.actormesh.test.Stages;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.lang.management.ManagementFactory;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The scenarios of {@link SmallHeapTest}, each of which has a JVM with a heap of 128 MiB. */
public final class SmallHeapRun {

  enum Scenario {
    IDLE_ENTITIES,
    BUSY_ENTITIES,
    LONG_RECOVERY,
    CONCURRENT_RECOVERIES,
    LARGE_ROWS
  }

  record Visit(String id, ActorRef<Integer> replyTo) {}

  record Row(String text) {}

  private static final ServiceContract<Ballast.Command> HEAVY =
      ServiceContract.of("heavy", Ballast.Command.class);
  private static final ServiceContract<Ballast.Command> LIGHT =
      ServiceContract.of("light", Ballast.Command.class);
  private static final ServiceContract<Visit> VISITS = ServiceContract.of("visits", Visit.class);
  private static final int LARGE = 200_000;

  private final String url;

  private SmallHeapRun(String url) {
    this.url = url;
  }

  /** Runs a scenario. The arguments are its name and the URL of the database. */
  public static void main(String[] args) {
    try {
      new SmallHeapRun(args[1]).run(Scenario.valueOf(args[0]));
    } catch (Exception | AssertionError e) {
      e.printStackTrace();
      System.exit(1);
    }
    // A drain would wait for the recoveries that a scenario leaves behind.
    Runtime.getRuntime().halt(0);
  }

  private void run(Scenario scenario) throws SQLException {
    switch (scenario) {
      case IDLE_ENTITIES -> idleEntities();
      case BUSY_ENTITIES -> busyEntities();
      case LONG_RECOVERY -> longRecovery();
      case CONCURRENT_RECOVERIES -> concurrentRecoveries();
      case LARGE_ROWS -> largeRows();
    }
  }

  private MeshCluster start(IntConsumer onHeavyEvent, Consumer<MeshNodeBuilder> setup) {
    return MeshCluster.builder()
        .nodes(1)
        .config(Sql.settings(url) + "actormesh.services.default.deadline = 2 m")
        .each(
            (node, index) -> {
              Ballast.host(node, HEAVY, onHeavyEvent);
              Ballast.host(node, LIGHT, events -> {});
              setup.accept(node);
            })
        .start();
  }

  private static CompletableFuture<Integer> add(
      MeshCluster mesh, ServiceContract<Ballast.Command> service, Object id, int bytes) {
    return mesh.client(service)
        .<Integer>ask(replyTo -> new Ballast.Add(id.toString(), bytes, replyTo))
        .toCompletableFuture();
  }

  private static Behavior<Visit> visits(int count) {
    return Behaviors.receiveMessage(
        visit -> {
          visit.replyTo().tell(count + 1);
          return visits(count + 1);
        });
  }

  private void idleEntities() {
    MeshCluster mesh =
        start(events -> {}, node -> node.host(VISITS, Placement.keyed("id"), id -> visits(0)));
    for (int round = 1; round <= 2; round++) {
      for (int id = 0; id < 100; id++) {
        String key = "visitor" + id;
        assertThat(get(mesh.client(VISITS).<Integer>ask(replyTo -> new Visit(key, replyTo))))
            .isEqualTo(round);
      }
      // Each service alone has more state than the heap.
      for (int id = 0; id < 800; id++) {
        assertThat(get(add(mesh, round == 1 ? HEAVY : LIGHT, id, LARGE))).isOne();
      }
    }

    assertThat(get(add(mesh, HEAVY, 0, LARGE))).isEqualTo(2);
    assertThat(ViewAdmin.get(mesh.node(0), "/metrics"))
        .containsPattern("mesh_entity_heap_passivations_total\\S* [1-9]");
    await()
        .atMost(60, SECONDS)
        .untilAsserted(
            () ->
                assertThat(ViewAdmin.get(mesh.node(0), "/mesh/v1/check"))
                    .contains("Memory is short"));
  }

  private void busyEntities() {
    MeshCluster mesh = start(events -> {}, node -> {});
    CompletableFuture<Integer> rejected = holdUntilRejected(mesh);

    assertThatThrownBy(rejected::join)
        .hasMessageContainingAll("MESH-OVERLOADED", "heap is full")
        .cause()
        .isInstanceOfSatisfying(
            MeshFailure.class, failure -> assertThat(failure.started()).isEqualTo(Started.NO));
    Ballast.HELD.forEach(replyTo -> replyTo.tell(1));
    await().atMost(60, SECONDS).until(() -> Stages.succeeds(add(mesh, LIGHT, "later", LARGE)));
  }

  private static CompletableFuture<Integer> holdUntilRejected(MeshCluster mesh) {
    for (int id = 0; ; id++) {
      String key = "held" + id;
      int before = id;
      CompletableFuture<Integer> call =
          mesh.client(HEAVY)
              .<Integer>ask(replyTo -> new Ballast.Hold(key, LARGE, replyTo))
              .toCompletableFuture();
      await()
          .atMost(60, SECONDS)
          .pollInterval(Duration.ofMillis(2))
          .until(() -> call.isDone() || Ballast.HELD.size() > before);
      if (call.isDone()) {
        return call;
      }
    }
  }

  private void longRecovery() throws SQLException {
    AtomicLong retained = new AtomicLong();
    MeshCluster mesh =
        start(
            events -> {
              // The pause lets the journal run ahead of the entity, if it can.
              if (events % 10_000 == 5_000) {
                LockSupport.parkNanos(100_000_000);
                retained.accumulateAndGet(retainedBytes(), Math::max);
              }
            },
            node -> {});
    List<Long> peaks = new ArrayList<>();
    for (int events : List.of(20_000, 200_000)) {
      copyEvents(mesh, events + "-", 1, events);
      assertThat(add(mesh, HEAVY, events + "-1", 1).join()).isEqualTo(events + 1);
      peaks.add(retained.getAndSet(0));
    }

    System.out.println("RESULT retained bytes with 10 MB and 100 MB of events: " + peaks);
    assertThat(peaks.get(1) - peaks.get(0)).isLessThan(5_000_000);
  }

  private static long retainedBytes() {
    ManagementFactory.getMemoryMXBean().gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  private void concurrentRecoveries() throws SQLException {
    AtomicLong started = new AtomicLong();
    MeshCluster mesh =
        start(
            events -> {
              started.addAndGet(events == 1 ? 1 : 0);
              LockSupport.parkNanos(1_000_000);
            },
            node -> {});
    // These are more recoveries than Pekko has permits.
    copyEvents(mesh, "long", 60, 5_000);
    List<CompletableFuture<Integer>> recoveries =
        IntStream.rangeClosed(1, 60).mapToObj(id -> add(mesh, HEAVY, "long" + id, 1)).toList();
    await().atMost(60, SECONDS).until(() -> started.get() >= 25);

    for (int id = 0; id < 20; id++) {
      assertThat(get(add(mesh, LIGHT, id, 1))).isOne();
    }

    assertThat(recoveries).noneMatch(CompletableFuture::isDone);
  }

  /** Creates heavy entities whose keys are a prefix and the numbers from 1. */
  private void copyEvents(MeshCluster mesh, String prefix, int entities, int events)
      throws SQLException {
    get(add(mesh, HEAVY, prefix, 1));
    Sql.execute(
        url,
        """
        insert into event_journal (persistence_id, sequence_number, writer, write_timestamp,
            adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
          select persistence_id || k, n, writer, write_timestamp, adapter_manifest, event_ser_id,
              event_ser_manifest, event_payload
            from event_journal,
        """
            + (" generate_series(1, " + entities + ") k, generate_series(1, " + events + ") n")
            + (" where persistence_id = 'heavy|" + prefix + "'"));
  }

  private void largeRows() {
    View<Row> view =
        View.of("large", 1, HEAVY, Row.class)
            .fold(
                Ballast.Loaded.class,
                (row, event) -> Optional.of(new Row("x".repeat(event.value().bytes()))));
    MeshCluster mesh = start(events -> {}, node -> node.view(view));
    for (int id = 0; id < 150; id++) {
      get(add(mesh, HEAVY, id, LARGE));
    }
    await().atMost(60, SECONDS).ignoreExceptions().until(() -> get(mesh.view(view).count()) == 150);

    List<Integer> sizes = new ArrayList<>();
    for (Optional<String> cursor = Optional.of(""); cursor.isPresent(); ) {
      ViewPage<Row> page = get(mesh.view(view).page(500, cursor.get()));
      sizes.add(page.rows().size());
      cursor = page.next();
    }

    assertThat(sizes).allMatch(rows -> rows <= 25);
    assertThat(sizes.stream().mapToInt(rows -> rows).sum()).isEqualTo(150);
    // A caller that adds the limit to its offset gets all rows of a page or none.
    assertThat(get(mesh.view(view).offset(0).page(40)).rows()).hasSize(40);
    assertThatThrownBy(() -> get(mesh.view(view).offset(0).page(500)))
        .hasMessageContaining("Use a smaller limit");
  }
}
