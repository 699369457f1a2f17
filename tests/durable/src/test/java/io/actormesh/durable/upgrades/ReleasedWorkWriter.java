package io.actormesh.durable.upgrades;

import static io.actormesh.durable.upgrades.ParcelTracking.PARCEL;
import static io.actormesh.durable.upgrades.ParcelTracking.PARCELS;
import static io.actormesh.durable.upgrades.ParcelTracking.STOPS;
import static io.actormesh.durable.upgrades.ParcelTracking.TRUCK;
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
 * <p>To record a release, add it to {@link RecordedRelease}, and make this program store its new
 * formats. Then compile the tests, and run this class with the jars of that release. It never
 * overwrites a dump.
 *
 * <pre>{@code
 * build-config/build-earlier-release da9ce0aca
 * lib=~/.cache/actormesh/releases/da9ce0aca/lib
 * java -cp "tests/durable/target/test-classes:$lib/*" \
 *   io.actormesh.durable.upgrades.ReleasedWorkWriter JOB_QUEUES \
 *   tests/durable/src/test/resources/io/actormesh/durable/upgrades
 * }</pre>
 */
final class ReleasedWorkWriter {

  private final ParcelBilling billing = new ParcelBilling(true);
  private final ParcelShipping shipping = new ParcelShipping(true);
  private final ParcelLocker locker = new ParcelLocker(true);
  private final ParcelClaims claims = new ParcelClaims(true);
  private final ParcelNotices notices = new ParcelNotices(true);

  private ReleasedWorkWriter() {}

  public static void main(String[] args) throws Exception {
    RecordedRelease release = RecordedRelease.valueOf(args[0]);
    Path folder = Path.of(args[1]);

    String h2 = "jdbc:h2:mem:work;DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
    new ReleasedWorkWriter().write(h2, false);
    save(release, dumpH2(h2), folder.resolve(release.dumpName("h2")));

    try (PostgresServer server = PostgresServer.start()) {
      new ReleasedWorkWriter().write(server.url(), true);
      save(release, dumpPostgres(server), folder.resolve(release.dumpName("postgresql")));
    }
  }

  private void write(String url, boolean arbiter) throws SQLException {
    new ParcelDepot(url).write();
    String settings = arbiter ? RecordedArbiter.SETTINGS : "";
    try (MeshCluster mesh = ParcelTracking.writer().start(url, settings, this::host)) {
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

      get(mesh.node(0).consumers().change(ParcelCustoms.CONSUMER, ConsumerChange.PAUSE, "", 0));
      assertThat(ParcelCustoms.declareAs(mesh, "maja").declarations).isOne();
      ParcelLabel.print(mesh);
      billing.scan(mesh);
      awaitRows(url, "actormesh_pending where last_error like '%after the last step%'", 1);
      awaitRows(url, "actormesh_idempotency_key where format = 3", 1);
      ParcelScale.load(mesh, ParcelScale.KEPT, 250);
      awaitRows(url, "snapshot where persistence_id = 'scale|pallet'", 1);
      ParcelScale.load(mesh, ParcelScale.KEPT, 1);

      shipping.write(mesh, url);
      locker.write(mesh, url);
      claims.write(mesh, url);
      notices.write(mesh, url);
      if (arbiter) {
        RecordedArbiter.write(mesh, url);
      }
      interruptErasure(mesh, url);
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
    var unused = mesh.entities(ParcelScale.SERVICE).erase(ParcelScale.ERASED);
    awaitRows(url, "actormesh_reminder where service = '$erasure'", 1);
    await()
        .atMost(30, SECONDS)
        .until(() -> Sql.count(url, "event_journal where persistence_id = 'scale|container'") < 30);
  }

  private void host(MeshNodeBuilder node) {
    ParcelCustoms.host(node, (event, trace) -> {});
    Instant sent = Instant.parse("2024-02-29T08:15:30Z");
    ParcelLabel.host(
        node, new ParcelLabel.Original.Label(new UUID(10, 11), sent, Duration.ofHours(36), null));
    billing.host(node);
    ParcelScale.host(node);
    shipping.host(node);
    locker.host(node);
    claims.host(node);
    notices.host(node);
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
