package io.actormesh.benchmarks.breadth;

import static io.actormesh.benchmarks.breadth.Shipment.encode;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.actormesh.benchmarks.breadth.PlainSql.Row;
import io.actormesh.benchmarks.breadth.Suite.Driver;
import io.actormesh.benchmarks.breadth.Suite.Work;
import io.actormesh.benchmarks.durable.EventStore;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.Publisher;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowBuilder;
import io.actormesh.runtime.node.WorkflowClient;
import io.actormesh.runtime.reminder.Reminders;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The rows for work that is stored first and delivered later. A batch stores its items, and ends
 * when the handlers have received all of them. Each row has its own node.
 */
final class DeliveryRows {

  private static final Shipment SMALL = Depot.shipment(2);
  private static final int LANE_CONCURRENCY = 6;

  private static final String TABLES =
      """
      CREATE TABLE messages (id bigserial PRIMARY KEY, key text, payload bytea);
      CREATE TABLE pending (reader int, id bigint, PRIMARY KEY (reader, id));
      CREATE TABLE timers (id bigserial PRIMARY KEY, key text UNIQUE, due timestamptz, payload bytea);
      CREATE INDEX ON timers (due);
      CREATE TABLE runs (id text PRIMARY KEY, step int, payload bytea);
      CREATE TABLE jobs (id bigserial PRIMARY KEY, key text UNIQUE, lane text, phase text, payload bytea);
      CREATE INDEX ON jobs (lane, id) WHERE phase = 'ready'
      """;
  private static final String PUBLISH =
      """
      WITH stored AS (INSERT INTO messages (key, payload) VALUES (?, ?) RETURNING id)
      INSERT INTO pending SELECT reader, id FROM stored, generate_series(1, ?) reader
      """;
  private static final String READ_PENDING =
      """
      SELECT id, (SELECT payload FROM messages WHERE id = pending.id) FROM pending
      WHERE reader = ? ORDER BY id LIMIT 24
      """;
  private static final String CLAIM_JOBS =
      """
      UPDATE jobs SET phase = 'running' WHERE phase = 'ready' AND id = ANY (ARRAY(
        SELECT id FROM (SELECT id, row_number() OVER (PARTITION BY lane ORDER BY id) AS place
          FROM jobs WHERE phase = 'ready') waiting WHERE place <= ?))
      RETURNING id, payload
      """;

  private final Suite suite;
  private final EventStore database;
  private final PlainSql sql;
  private final PlainActors pekko;
  private final String name;
  private final int size;

  /** One permit for each correct delivery. */
  private final Semaphore delivered = new Semaphore(0);

  private DeliveryRows(
      Suite suite, EventStore database, PlainSql sql, PlainActors pekko, String name, int size) {
    this.suite = suite;
    this.database = database;
    this.sql = sql;
    this.pekko = pekko;
    this.name = name;
    this.size = size;
  }

  static void run(Suite suite, EventStore database) {
    sizes(suite, database, "consumer", 1, 6, DeliveryRows::consumers);
    sizes(suite, database, "topic", 1, 6, DeliveryRows::subscribers);
    sizes(suite, database, "reminder", 1, 60, DeliveryRows::reminders);
    sizes(suite, database, "workflow", 2, 16, DeliveryRows::workflows);
    sizes(suite, database, "queue", 2, 90, DeliveryRows::queues);
  }

  private static void sizes(
      Suite suite,
      EventStore database,
      String kind,
      int small,
      int large,
      Consumer<DeliveryRows> scenario) {
    for (int size : List.of(small, large)) {
      String name = "delivery/" + kind + "/" + size;
      suite.group(
          name,
          () -> {
            database.reset();
            database.execute(TABLES);
            try (var sql = new PlainSql(database.url());
                var pekko = PlainActors.start()) {
              scenario.accept(new DeliveryRows(suite, database, sql, pekko, name, size));
            }
          });
    }
  }

  /** Delivers each event to {@code size} consumers. The peer is a transactional outbox. */
  private void consumers() {
    ServiceContract<Truck.Command> trucks = Truck.contract("trucks");
    MeshNodeBuilder builder =
        MeshNode.builder().host(Truck.entity(trucks, shipment -> {}), Placement.keyed("id"));
    for (int i = 0; i < size; i++) {
      builder.consume(
          EventConsumer.fromNow("auditor-" + i, trucks, Truck.Loaded.class),
          (event, clients) -> receive(SMALL, event.value().shipment()));
    }
    compare(
        builder,
        4,
        size,
        node -> i -> node.asService().client(trucks).ask(Truck.Load::new, "t" + i, SMALL),
        i -> sql.run(PUBLISH, "t" + i, encode(SMALL), size),
        () -> relay(shipment -> receive(SMALL, shipment)));
  }

  /** Delivers each message to the actors of {@code size} services. */
  private void subscribers() {
    Topic<Shipment> topic = Topic.of("departures", Shipment.class);
    MeshNodeBuilder builder = MeshNode.builder().host(topic);
    for (int i = 0; i < size; i++) {
      ServiceContract<Depot.Command> depot = ServiceContract.of("depot-" + i, Depot.Command.class);
      builder
          .host(depot, Depot::create)
          .subscribe(
              Subscription.fromNow(topic, depot),
              (message, client) ->
                  client
                      .ask(Depot.Mirror::new, message.value())
                      .thenCompose(reply -> receive(SMALL, reply)));
    }
    ActorRef<Depot.Command> actor = pekko.spawn(Depot.create());
    compare(
        builder,
        4,
        size,
        node -> {
          Publisher<Shipment> publisher = node.asService().publisher(topic);
          return i -> publisher.publish("t" + i, SMALL);
        },
        i -> sql.run(PUBLISH, "t" + i, encode(SMALL), size),
        () -> relay(shipment -> deliver(actor, SMALL, shipment)));
  }

  private void relay(Function<Shipment, CompletionStage<?>> handler) throws Exception {
    String acknowledge = "DELETE FROM pending WHERE reader = ? AND id = ANY (?)";
    for (int i = 1; i <= size; i++) {
      int reader = i;
      drain(
          () -> sql.run(READ_PENDING, reader),
          row -> handler.apply(Shipment.decode(row.payload)),
          ids -> sql.run(acknowledge, reader, ids));
    }
  }

  /**
   * Delivers reminders with {@code size} parcels. A batch is large, because the node polls for due
   * reminders, and its idle CPU time counts while it waits.
   */
  private void reminders() {
    Shipment shipment = Depot.shipment(size);
    ServiceContract<Truck.Command> trucks = Truck.contract("trucks");
    ActorRef<Depot.Command> actor = pekko.spawn(Depot.create());
    String due = "SELECT id, payload FROM timers WHERE due <= now() ORDER BY due LIMIT 256";
    var entity = Truck.entity(trucks, received -> record(shipment, received));
    // Only a service itself can schedule its reminders.
    CompletableFuture<Reminders<Truck.Command>> scheduler = new CompletableFuture<>();
    compare(
        MeshNode.builder()
            .hostWith(
                trucks,
                Placement.keyed("id").storing(Truck.Loaded.class, Truck.Cargo.class),
                (clients, id) -> {
                  scheduler.complete(clients.reminders(trucks));
                  return entity.behavior(id);
                }),
        30,
        1,
        node -> {
          node.asService().client(trucks).ask(Truck.Load::new, "first", SMALL).join();
          Reminders<Truck.Command> reminders = scheduler.join();
          return i ->
              reminders.<Integer>at(
                  unique(), Instant.now(), to -> new Truck.Notify("t" + i, shipment, to));
        },
        i ->
            sql.run(
                "INSERT INTO timers (key, due, payload) VALUES (?, now(), ?)",
                unique(),
                encode(shipment)),
        () ->
            drain(
                () -> sql.run(due),
                row -> deliver(actor, shipment, Shipment.decode(row.payload)),
                ids -> sql.run("DELETE FROM timers WHERE id = ANY (?)", ids)));
  }

  /** Runs workflows of {@code size} steps. The peer updates one row after each step. */
  private void workflows() {
    WorkflowBuilder<Shipment> steps = Workflow.builder("customs", Shipment.class);
    for (int i = 0; i < size; i++) {
      steps.step("check-" + i, (shipment, run) -> receive(SMALL, shipment));
    }
    Workflow<Shipment> workflow = steps.build();
    compare(
        MeshNode.builder().host(workflow),
        2,
        size,
        node -> {
          WorkflowClient<Shipment> client = workflow.client(node.asService());
          return i -> client.start(unique(), SMALL);
        },
        i -> runSteps(unique()),
        () -> {});
  }

  private CompletionStage<?> runSteps(String id) {
    String update = "UPDATE runs SET step = step + 1, payload = ? WHERE id = ?";
    CompletionStage<?> run = sql.run("INSERT INTO runs VALUES (?, 0, ?)", id, encode(SMALL));
    for (int step = 0; step < size; step++) {
      run =
          run.thenCompose(stored -> receive(SMALL, SMALL))
              .thenCompose(state -> sql.run(update, encode(state), id));
    }
    return run;
  }

  /** Runs jobs in {@code size} lanes. The peer claims each lane's oldest jobs in one statement. */
  private void queues() {
    Workflow<Shipment> queue =
        Workflow.builder("labels", Shipment.class)
            .lanes(LaneLimits.concurrency(LANE_CONCURRENCY))
            .step("print", (shipment, run) -> receive(SMALL, shipment))
            .build();
    AtomicInteger jobs = new AtomicInteger();
    Supplier<String> lane = () -> "tenant-" + jobs.getAndIncrement() % size;
    String add = "INSERT INTO jobs (key, lane, phase, payload) VALUES (?, ?, 'ready', ?)";
    compare(
        MeshNode.builder().host(queue),
        4,
        1,
        node -> {
          WorkflowClient<Shipment> client = queue.client(node.asService());
          return i -> client.start(unique(), SMALL, lane.get());
        },
        i -> sql.run(add, unique(), lane.get(), encode(SMALL)),
        () ->
            drain(
                () -> sql.run(CLAIM_JOBS, LANE_CONCURRENCY),
                this::runJob,
                ids -> completedFuture(ids)));
  }

  private CompletionStage<?> runJob(Row job) {
    return receive(SMALL, Shipment.decode(job.payload))
        .thenCompose(done -> sql.run("UPDATE jobs SET phase = 'done' WHERE id = ?", job.number));
  }

  /**
   * Measures batches that store {@code waves} times {@link Batches#WIDTH} items.
   *
   * @param deliveries the number of deliveries per item
   * @param peerWorker the code that delivers the items that {@code peerStore} has stored
   */
  private void compare(
      MeshNodeBuilder builder,
      int waves,
      int deliveries,
      Function<MeshNode, IntFunction<CompletionStage<?>>> meshStore,
      IntFunction<CompletionStage<?>> peerStore,
      Work peerWorker) {
    try (var node = RunningNode.start("state.url = \"" + database.url() + '"', builder)) {
      suite.compare(
          name,
          Driver.CALLER,
          waves * Batches.WIDTH,
          batch(waves, deliveries, meshStore.apply(node.mesh()), () -> {}),
          batch(waves, deliveries, peerStore, peerWorker));
    }
  }

  private Work batch(
      int waves, int deliveries, IntFunction<CompletionStage<?>> store, Work worker) {
    return () -> {
      for (int wave = 0; wave < waves; wave++) {
        Batches.results(store);
      }
      worker.run();
      boolean complete = delivered.tryAcquire(waves * Batches.WIDTH * deliveries, 30, SECONDS);
      int rest = delivered.availablePermits();
      Batches.check(complete && rest == 0, complete ? "repeated deliveries" : "missing deliveries");
    };
  }

  /** Polls until no row is left. The rows of one poll are handled concurrently. */
  private static void drain(
      Supplier<CompletionStage<List<Row>>> poll,
      Function<Row, CompletionStage<?>> handler,
      Function<long[], CompletionStage<?>> acknowledge)
      throws Exception {
    List<Row> rows = Batches.await(poll.get());
    while (!rows.isEmpty()) {
      for (CompletionStage<?> handled : rows.stream().map(handler).toList()) {
        Batches.await(handled);
      }
      Batches.await(acknowledge.apply(rows.stream().mapToLong(row -> row.number).toArray()));
      rows = Batches.await(poll.get());
    }
  }

  private CompletionStage<?> deliver(ActorRef<Depot.Command> to, Shipment expected, Shipment sent) {
    return pekko
        .<Depot.Command, Shipment>ask(to, replyTo -> new Depot.Mirror(sent, replyTo))
        .thenAccept(reply -> record(expected, reply));
  }

  private CompletableFuture<Shipment> receive(Shipment expected, Shipment received) {
    record(expected, received);
    return completedFuture(received);
  }

  private void record(Shipment expected, Shipment received) {
    if (expected.equals(received)) {
      delivered.release();
    }
  }

  private static String unique() {
    return UUID.randomUUID().toString();
  }
}
