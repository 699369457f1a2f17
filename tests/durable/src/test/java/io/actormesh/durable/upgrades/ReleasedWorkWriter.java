package io.actormesh.durable.upgrades;

import static io.actormesh.durable.upgrades.ParcelTracking.PARCEL;
import static io.actormesh.durable.upgrades.ParcelTracking.PARCELS;
import static io.actormesh.durable.upgrades.ParcelTracking.STOPS;
import static io.actormesh.durable.upgrades.ParcelTracking.TRUCK;
import static io.actormesh.durable.upgrades.RecordedRelease.PREVIEW_4;
import static io.actormesh.durable.upgrades.RecordedRelease.PREVIEW_5;
import static io.actormesh.durable.upgrades.RecordedRelease.PREVIEW_6;
import static io.actormesh.durable.upgrades.RecordedRelease.PREVIEW_7;
import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Counter;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.events.ConsumerChange;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/**
 * A program that leaves unfinished work in H2 and PostgreSQL, and dumps both databases for {@link
 * ReleasedWorkTest}. The dumps fix the names and stored types of the services that it hosts.
 *
 * <p>To record a release, add it to {@link RecordedRelease} and {@code build-earlier-release}, and
 * store its new formats under an {@code isAtLeast} condition. Then compile the tests, and run this
 * class with the jars of that release. It never overwrites a dump.
 *
 * <pre>{@code
 * build-config/build-earlier-release 73f62d39
 * lib=~/.cache/actormesh/releases/73f62d39/lib
 * helpers=tests/fixtures/target/classes:tests/support/target/classes
 * java -cp "tests/durable/target/test-classes:$lib/*:$helpers" \
 *   io.actormesh.durable.upgrades.ReleasedWorkWriter PREVIEW_7 \
 *   tests/durable/src/test/resources/io/actormesh/durable/upgrades
 * }</pre>
 */
final class ReleasedWorkWriter {

  private static final ParcelBilling BILLING = new ParcelBilling(true);

  private ReleasedWorkWriter() {}

  public static void main(String[] args) throws Exception {
    RecordedRelease release = RecordedRelease.valueOf(args[0]);
    Path folder = Path.of(args[1]);

    String h2 = "jdbc:h2:mem:work;DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
    write(release, h2);
    save(release, dumpH2(h2), folder.resolve(release.dumpName("h2")));

    try (PostgresServer server = PostgresServer.start()) {
      write(release, server.url());
      save(release, dumpPostgres(server), folder.resolve(release.dumpName("postgresql")));
    }
  }

  private static void write(RecordedRelease release, String url) throws SQLException {
    try (MeshCluster mesh = ParcelTracking.writer().start(url, node -> host(release, node))) {
      scanAndPublish(mesh, "depot");
      mesh.awaitConsumers();
      scanAndPublish(mesh, "hub");
      // The consumer, the view and the subscription each park one key.
      awaitRows(url, "actormesh_pending where last_error like '%Injected failure%'", 3);
      scanAndPublish(mesh, "van");

      ServiceClient<Counter.Command> counters = mesh.client(Counter.CONTRACT);
      get(counters.<Counter.Count>ask(replyTo -> new Counter.Increment("deleted", replyTo)));
      get(counters.tell(new Counter.Delete("deleted")));
      awaitRows(url, "durable_state where revision = 2", 1);

      if (release.isAtLeast(PREVIEW_4)) {
        get(mesh.node(0).consumers().change(ParcelCustoms.CONSUMER, ConsumerChange.PAUSE, "", 0));
        assertThat(ParcelCustoms.declareAs(mesh, "maja").declarations).isOne();
      }
      if (release.isAtLeast(PREVIEW_5)) {
        ParcelLabel.print(mesh);
      }
      if (release.isAtLeast(PREVIEW_6)) {
        BILLING.scan(mesh);
        awaitRows(url, "actormesh_pending where last_error like '%after the last step%'", 1);
        awaitRows(url, "actormesh_idempotency_key where format = 3", 1);
      }
      if (release.isAtLeast(PREVIEW_7)) {
        ParcelScale.load(mesh, ParcelScale.KEPT, 250);
        awaitRows(url, "snapshot where persistence_id = 'scale|pallet'", 1);
        ParcelScale.load(mesh, ParcelScale.KEPT, 1);
        interruptErasure(mesh, url);
      }
    }
    Sql.execute(url, "drop table if exists obstacle");
  }

  /** Starts an erasure of two steps, and makes a foreign key fail the second. */
  private static void interruptErasure(MeshCluster mesh, String url) throws SQLException {
    ParcelScale.load(mesh, ParcelScale.ERASED, 2020);
    Sql.execute(
        url,
        """
        create table obstacle (id varchar(255), event bigint, primary key (id, event),
          foreign key (id, event) references event_journal (persistence_id, sequence_number));
        insert into obstacle values ('scale|container', 2015)
        """);
    var unused = mesh.node(0).entities(ParcelScale.SERVICE).erase(ParcelScale.ERASED);
    awaitRows(url, "actormesh_reminder where service = '$erasure'", 1);
    await()
        .atMost(30, SECONDS)
        .until(() -> Sql.count(url, "event_journal where persistence_id = 'scale|container'") < 30);
  }

  private static void host(RecordedRelease release, MeshNodeBuilder node) {
    if (release.isAtLeast(PREVIEW_4)) {
      ParcelCustoms.host(node, event -> {});
    }
    if (release.isAtLeast(PREVIEW_5)) {
      Instant sent = Instant.parse("2024-02-29T08:15:30Z");
      ParcelLabel.host(
          node, new ParcelLabel.Original.Label(new UUID(10, 11), sent, Duration.ofHours(36), null));
    }
    if (release.isAtLeast(PREVIEW_6)) {
      BILLING.host(node);
    }
    if (release.isAtLeast(PREVIEW_7)) {
      ParcelScale.host(node, true);
    }
  }

  private static void scanAndPublish(MeshCluster mesh, String place) {
    get(Parcel.scan(mesh.client(PARCELS).withIdempotencyKey(place), PARCEL, place));
    get(mesh.publisher(STOPS).publish(TRUCK, new Parcel.Scanned(place)));
  }

  private static void awaitRows(String url, String table, int rows) {
    await().atMost(30, SECONDS).until(() -> Sql.count(url, table) == rows);
  }

  private static String dumpH2(String url) throws SQLException {
    StringBuilder dump = new StringBuilder();
    try (Connection connection = Sql.connect(url);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("script nopasswords nosettings")) {
      while (rows.next()) {
        dump.append(rows.getString(1)).append('\n');
      }
    }
    return dump.toString();
  }

  private static String dumpPostgres(PostgresServer server) throws Exception {
    // The script may run as another user, so the server reads the file from its own folder.
    server.runScript("pg_dump --inserts --no-owner --encoding=UTF8 --file=data/dump postgres");
    try (Connection connection = Sql.connect(server.url());
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("select pg_read_file('dump')")) {
      rows.next();
      return rows.getString(1);
    }
  }

  /** Saves a dump without its empty lines, comments, psql commands and user. */
  private static void save(RecordedRelease release, String dump, Path file) throws IOException {
    String header =
        "-- Written by ReleasedWorkWriter on commit "
            + release.commit
            + ". Do not regenerate it.\n";
    String statements = dump.replaceAll("(?m)^((--|\\\\|CREATE USER ).*)?\n", "");
    Files.writeString(file, header + statements, StandardOpenOption.CREATE_NEW);
  }
}
