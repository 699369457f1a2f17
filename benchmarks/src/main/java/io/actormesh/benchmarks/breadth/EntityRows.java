package io.actormesh.benchmarks.breadth;

import static io.actormesh.benchmarks.breadth.Shipment.encode;

import io.actormesh.benchmarks.durable.EventStore;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.view.View;
import io.actormesh.runtime.view.ViewClient;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The rows for durable entities and views. Each peer uses one SQL statement per call. */
record EntityRows(Suite suite, MeshNode node, PlainSql sql, PlainActors pekko) {

  private static final ServiceContract<Truck.Command> TRUCKS = Truck.contract("trucks");
  private static final ServiceContract<Truck.Command> VIEWED = Truck.contract("viewed");
  private static final View<Shipment> LATEST =
      View.of("latest", 1, VIEWED, Shipment.class)
          .fold(Truck.Loaded.class, (row, event) -> Optional.of(event.value().shipment()))
          .index("carrier");

  private static final String TABLES =
      """
      CREATE TABLE loads (truck text, number bigserial, payload bytea, PRIMARY KEY (truck, number));
      CREATE TABLE requests (truck text, key text, hash int, reply int, PRIMARY KEY (truck, key));
      CREATE TABLE latest (truck text PRIMARY KEY, carrier text, payload bytea);
      CREATE INDEX ON latest (carrier, truck)
      """;
  private static final String APPEND = "INSERT INTO loads (truck, payload) VALUES (?, ?)";

  /** Stores the event only if the key is new, and returns the first reply in either case. */
  private static final String APPEND_ONCE =
      """
      WITH fresh AS (INSERT INTO requests VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING RETURNING *),
        stored AS (INSERT INTO loads (truck, payload) SELECT truck, ? FROM fresh)
      SELECT reply FROM fresh
      UNION ALL SELECT reply FROM requests WHERE truck = ? AND key = ? AND hash = ?
      """;

  private static final String APPEND_AND_PROJECT =
      """
      WITH stored AS (INSERT INTO loads (truck, payload) VALUES (?, ?) RETURNING truck, payload)
      INSERT INTO latest SELECT truck, ?, payload FROM stored
      ON CONFLICT (truck) DO UPDATE SET carrier = excluded.carrier, payload = excluded.payload
      """;

  static void run(Suite suite, EventStore database) throws SQLException {
    database.reset();
    database.execute(TABLES);
    MeshNodeBuilder builder =
        MeshNode.builder()
            .host(Truck.entity(TRUCKS, shipment -> {}), Placement.keyed("id"))
            .host(Truck.entity(VIEWED, shipment -> {}), Placement.keyed("id"))
            .view(LATEST);
    try (var node = RunningNode.start("state.url = \"" + database.url() + '"', builder);
        var sql = new PlainSql(database.url());
        var pekko = PlainActors.start()) {
      EntityRows rows = new EntityRows(suite, node.mesh(), sql, pekko);
      List.of(1, 150).forEach(rows::writes);
      for (int parcels : List.of(5, 4_000)) {
        suite.group("entity/read/" + parcels, () -> rows.reads(parcels));
      }
      List.of(1, 150).forEach(rows::viewUpdates);
      for (int size : List.of(8, 300)) {
        suite.group("entity/view-page/" + size, () -> rows.viewPages(size, database));
      }
    }
  }

  private void writes(int parcels) {
    Shipment shipment = Depot.shipment(parcels);
    ServiceClient<Truck.Command> trucks = node.asService().client(TRUCKS);
    IntFunction<String> known = i -> parcels + "-" + i;
    IntFunction<String> unique = i -> UUID.randomUUID().toString();
    for (String kind : List.of("write", "create")) {
      IntFunction<String> id = kind.equals("write") ? known : unique;
      suite.compareCalls(
          "entity/" + kind + "/" + parcels,
          parcels,
          i -> trucks.ask(Truck.Load::new, id.apply(i), shipment),
          i -> sql.run(APPEND, id.apply(i), encode(shipment)).thenApply(none -> parcels));
    }
    for (String kind : List.of("deduplicated", "repeated")) {
      IntFunction<String> key = kind.equals("repeated") ? known : unique;
      suite.compareCalls(
          "entity/" + kind + "/" + parcels,
          parcels,
          i ->
              trucks
                  .withIdempotencyKey(key.apply(i))
                  .ask(Truck.Load::new, known.apply(i), shipment),
          i -> appendOnce(known.apply(i), key.apply(i), shipment));
    }
  }

  private CompletionStage<Integer> appendOnce(String truck, String key, Shipment shipment) {
    int hash = shipment.hashCode();
    int reply = shipment.parcels().size();
    return sql.run(APPEND_ONCE, truck, key, hash, reply, encode(shipment), truck, key, hash)
        .thenApply(rows -> (int) rows.get(0).number);
  }

  /** Reads one parcel of the state. The peer is an actor that has the state in memory. */
  private void reads(int parcels) throws Exception {
    Shipment shipment = Depot.shipment(parcels);
    ServiceClient<Truck.Command> trucks = node.asService().client(TRUCKS);
    Batches.await(trucks.ask(Truck.Load::new, "parked", shipment));
    ActorRef<Truck.Peek> actor =
        pekko.spawn(
            Behaviors.receiveMessage(
                peek -> {
                  peek.replyTo().tell(shipment.parcels().get(parcels - 1));
                  return Behaviors.same();
                }));
    suite.compareCalls(
        "entity/read/" + parcels,
        shipment.parcels().get(parcels - 1),
        i -> trucks.ask(Truck.Peek::new, "parked"),
        i -> pekko.<Truck.Peek, Shipment.Parcel>ask(actor, to -> new Truck.Peek("parked", to)));
  }

  /** Writes an event, and reads the row that results from it. */
  private void viewUpdates(int parcels) {
    Shipment shipment = Depot.shipment(parcels);
    suite.compareCalls(
        "entity/view-update/" + parcels,
        shipment,
        i -> writeAndRead(parcels + "-" + i, shipment),
        i -> writeAndReadSql(parcels + "-" + i, shipment));
  }

  private CompletionStage<Shipment> writeAndRead(String truck, Shipment shipment) {
    ViewClient<Shipment> view = node.asService().view(LATEST);
    return node.asService()
        .client(VIEWED)
        .ask(Truck.Load::new, truck, shipment)
        .thenCompose(loaded -> view.awaiting(truck, Duration.ofSeconds(10)).get(truck))
        .thenApply(Optional::orElseThrow);
  }

  private CompletableFuture<Shipment> writeAndReadSql(String truck, Shipment shipment) {
    return sql.run(APPEND_AND_PROJECT, truck, encode(shipment), shipment.carrier())
        .thenCompose(none -> sql.run("SELECT 0, payload FROM latest WHERE truck = ?", truck))
        .thenApply(rows -> Shipment.decode(rows.get(0).payload));
  }

  private void viewPages(int size, EventStore database) throws Exception {
    Shipment shipment = new Shipment("Paged", Depot.shipment(1).parcels());
    for (int page = 0; page < 20; page++) {
      String prefix = "paged-" + page + "-";
      Batches.of(shipment, i -> writeAndRead(prefix + i, shipment)).run();
      Batches.of(shipment, i -> writeAndReadSql(prefix + i, shipment)).run();
    }
    database.execute("ANALYZE");
    ViewClient<Shipment> view = node.asService().view(LATEST);
    String query = "SELECT 0, payload FROM latest WHERE carrier = ? ORDER BY truck LIMIT " + size;
    suite.compareCalls(
        "entity/view-page/" + size,
        Collections.nCopies(size, shipment),
        i -> view.where("carrier", "Paged").page(size).thenApply(page -> page.rows()),
        i ->
            sql.run(query, "Paged")
                .thenApply(
                    rows -> rows.stream().map(row -> Shipment.decode(row.payload)).toList()));
  }
}
