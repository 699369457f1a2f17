package io.actormesh.durable.upgrades;

import static io.actormesh.durable.upgrades.ParcelTracking.ARCHIVE;
import static io.actormesh.durable.upgrades.ParcelTracking.PARCEL;
import static io.actormesh.durable.upgrades.ParcelTracking.PARCELS;
import static io.actormesh.durable.upgrades.ParcelTracking.STOPS;
import static io.actormesh.durable.upgrades.ParcelTracking.TRUCK;
import static io.actormesh.durable.upgrades.RecordedRelease.JOB_QUEUES;
import static io.actormesh.durable.upgrades.RecordedRelease.PREVIEW_4;
import static io.actormesh.durable.upgrades.RecordedRelease.PREVIEW_5;
import static io.actormesh.durable.upgrades.RecordedRelease.PREVIEW_6;
import static io.actormesh.durable.upgrades.RecordedRelease.PREVIEW_7;
import static io.actormesh.durable.upgrades.RecordedRelease.VERSION_0_1;
import static io.actormesh.test.Stages.get;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Counter;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.events.ConsumerChange;
import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.state.StateInternals;
import io.actormesh.test.Stages;
import io.actormesh.test.Tier;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that this build completes the work that earlier releases have left in their databases. It
 * loads the dumps of {@link ReleasedWorkWriter}, so it does not build those releases.
 */
@Tag("extended")
class ReleasedWorkTest {

  private record Inspection(Event<ParcelCustoms.Declared> event, ParcelCustoms.Trace trace) {}

  private final ParcelTracking tracking = ParcelTracking.reader();
  private final ParcelBilling billing = new ParcelBilling(false);
  private final ParcelShipping shipping = new ParcelShipping(false);
  private final ParcelLocker locker = new ParcelLocker(false);
  private final ParcelClaims claims = new ParcelClaims(false);
  private final ParcelNotices notices = new ParcelNotices(false);
  private final List<Inspection> inspections = new CopyOnWriteArrayList<>();

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "PREVIEW_3")
  void h2(RecordedRelease release) throws Exception {
    String url =
        "jdbc:h2:mem:work-"
            + release.commit
            + ";DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
    load(url, release.dumpName("h2"));
    check(release, url, false);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "PREVIEW_3")
  void postgresql(RecordedRelease release) throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create();
        Connection connection = Sql.connect(database.url())) {
      load(database.url(), release.dumpName("postgresql"));
      Optional<String> databaseId = StateInternals.postgresIdentity(connection);

      boolean arbiter = release.isAtLeast(VERSION_0_1);
      if (arbiter) {
        RecordedArbiter.closeFormerPort(database.url());
        RecordedArbiter.checkFormerVoter(database.url());
      }

      check(release, database.url(), arbiter);

      if (release.isAtLeast(PREVIEW_5)) {
        assertThat(StateInternals.postgresIdentity(connection)).isPresent().isEqualTo(databaseId);
      }
    }
  }

  @Tag("soak")
  @Test
  void oldestReleaseOnH2() throws Exception {
    h2(RecordedRelease.PREVIEW_3);
  }

  @Tag("soak")
  @Test
  void oldestReleaseOnPostgresql() throws Exception {
    postgresql(RecordedRelease.PREVIEW_3);
  }

  private static void load(String url, String dump) throws IOException, SQLException {
    try (InputStream script = requireNonNull(ReleasedWorkTest.class.getResourceAsStream(dump))) {
      Sql.execute(url, new String(script.readAllBytes(), StandardCharsets.UTF_8));
    }
    // On any date, the idempotency keys must be valid and the retries of parked keys must be due.
    Sql.execute(
        url, "update actormesh_idempotency_key set expires = current_timestamp + interval '1' day");
    // The time 1 would instead request a reevaluation, which discards the marks of the steps.
    Sql.execute(url, "update actormesh_pending set next_attempt = 2 where next_attempt > 2");
    Sql.execute(
        url,
        "update actormesh_pending set last_error = regexp_replace(last_error, 'not-before/1 [0-9]+', 'not-before/1 2')");
    // A recent marker or announcement would mean that the writer's mesh still uses the database.
    Sql.execute(
        url,
        "update actormesh_reminder set due = 1 where service = '$mesh' or actor_key = 'announcement'");
  }

  private void check(RecordedRelease release, String url, boolean arbiter) throws SQLException {
    if (release.isAtLeast(JOB_QUEUES)) {
      // On any date, the backoffs and the claims in lanes must have ended.
      Sql.execute(url, "update actormesh_pending set not_before = 2 where not_before > 2");
      Sql.execute(url, "update actormesh_pending set ready_at = 2 where ready_at > 2");
      new ParcelDepot(url).check();
    }
    String settings = arbiter ? RecordedArbiter.SETTINGS : "";
    try (MeshCluster mesh = tracking.start(url, settings, node -> host(release, node))) {
      checkIdempotencyKeys(mesh);
      checkPendingEventsAndMessages(mesh);
      checkView(mesh);
      checkTombstone(mesh);
      if (release.isAtLeast(PREVIEW_4)) {
        resumePausedConsumer(mesh);
      }
      if (release.isAtLeast(PREVIEW_5)) {
        assertThat(ParcelLabel.print(mesh))
            .isEqualTo(new UUID(10, 11) + " 2024-02-29T08:15:30Z PT36H note=null carrier=post");
      }
      if (release.isAtLeast(PREVIEW_6)) {
        checkStepsAndIndexedList(mesh);
      }
      if (release.isAtLeast(PREVIEW_7)) {
        checkSnapshot(mesh, url);
        if (Tier.isFull()) {
          checkErasure(mesh, url);
        }
      }
      if (release.isAtLeast(VERSION_0_1)) {
        shipping.check(mesh, release, url);
        locker.check(mesh);
        claims.check();
      }
      if (release.isAtLeast(JOB_QUEUES)) {
        notices.check(mesh, url);
      }
      if (arbiter) {
        RecordedArbiter.check(mesh, url);
      }
    }
    if (release.isAtLeast(PREVIEW_4)) {
      // A restart is faster than the 5 s after which a running node sees the resumed consumer.
      try (MeshCluster mesh = tracking.start(url, settings, node -> host(release, node))) {
        checkConvertedEventAndOrigin();
        checkDeclaredError(mesh);
        if (release.isAtLeast(VERSION_0_1)) {
          mesh.advance(Duration.between(mesh.clock().instant(), RecordedRelease.DUE).plusDays(2));
          shipping.checkAfterDueTime(mesh);
          locker.checkAfterDueTime(mesh, url);
        }
        if (release.isAtLeast(JOB_QUEUES)) {
          notices.checkAfterDueTime(mesh, url);
        }
      }
    }
  }

  private void host(RecordedRelease release, MeshNodeBuilder node) {
    if (release.isAtLeast(PREVIEW_4)) {
      ParcelCustoms.host(node, (event, trace) -> inspections.add(new Inspection(event, trace)));
    }
    if (release.isAtLeast(PREVIEW_5)) {
      ParcelLabel.host(node, new ParcelLabel.Changed.Label());
    }
    if (release.isAtLeast(PREVIEW_6)) {
      billing.host(node);
    }
    if (release.isAtLeast(PREVIEW_7)) {
      ParcelScale.host(node);
    }
    if (release.isAtLeast(VERSION_0_1)) {
      shipping.host(node);
      locker.host(node);
      claims.host(node);
    }
    if (release.isAtLeast(JOB_QUEUES)) {
      notices.host(node);
    }
  }

  private static void checkIdempotencyKeys(MeshCluster mesh) {
    ServiceClient<Parcel.Command> repeating = mesh.client(PARCELS).withIdempotencyKey("hub");

    assertThat(get(Parcel.scan(repeating, PARCEL, "hub")).places()).containsExactly("depot", "hub");
    assertThat(Stages.failure(Parcel.scan(repeating, PARCEL, "port")))
        .hasMessageContaining("MESH-IDEMPOTENCY-KEY-REUSED");
    assertThat(Parcel.places(mesh.client(PARCELS), PARCEL)).containsExactly("depot", "hub", "van");
  }

  private void checkPendingEventsAndMessages(MeshCluster mesh) {
    // The stored work must continue without a new write to its key.
    awaitArchived(mesh, "depot", "hub", "van");

    get(Parcel.scan(mesh.client(PARCELS), PARCEL, "door"));
    get(mesh.publisher(STOPS).publish(TRUCK, new Parcel.Scanned("door")));

    awaitArchived(mesh, "depot", "hub", "van", "door");
    // The release acknowledged only "depot". It also archived "hub", so that call is deduplicated.
    assertThat(tracking.consumedEvents).containsOnly("hub", "van", "door");
    assertThat(tracking.consumedMessages).containsOnly("hub", "van", "door");
  }

  private static void awaitArchived(MeshCluster mesh, String... places) {
    for (String key : List.of(PARCEL, TRUCK)) {
      await(key)
          .atMost(30, SECONDS)
          .untilAsserted(
              () -> assertThat(Parcel.places(mesh.client(ARCHIVE), key)).containsExactly(places));
    }
  }

  private void checkView(MeshCluster mesh) {
    mesh.awaitConsumers(tracking.view.table().consumer());

    assertThat(get(mesh.view(tracking.view).where("place", "door").page(10)).rows())
        .flatMap(row -> row.history().places())
        .containsExactly("depot by writer", "hub by reader", "van by reader", "door by reader");
  }

  private static void checkTombstone(MeshCluster mesh) {
    ServiceClient<Counter.Command> counters = mesh.client(Counter.CONTRACT);
    Counter.Count count = get(counters.ask(replyTo -> new Counter.Increment("deleted", replyTo)));

    assertThat(count.value()).isOne();
  }

  /** Checks that each step keeps its first outcome, and that the view is not rebuilt. */
  private void checkStepsAndIndexedList(MeshCluster mesh) {
    await().atMost(30, SECONDS).until(() -> Set.copyOf(billing.outcomes).size() >= 3);

    assertThat(billing.outcomes.stream().distinct())
        .containsExactly("quoted by writer", "REJECTED", "SERVICE_FAILED");
    assertThat(billing.calls).isEmpty();
    assertThat(billing.parcelsAt(mesh, "port"))
        .containsExactly(new ParcelBilling.Row(List.of("origin", "port"), "writer"));
  }

  /** Checks that the recovery has read the snapshot, and has marked it as equal to its events. */
  private static void checkSnapshot(MeshCluster mesh, String url) throws SQLException {
    assertThat(ParcelScale.read(mesh, ParcelScale.KEPT))
        .isEqualTo(new ParcelScale.Total(2510, 251));
    try (Connection connection = Sql.connect(url)) {
      String select = "select meta_payload from snapshot where persistence_id = 'scale|pallet'";
      assertThat(
              Sql.query(
                  connection,
                  select,
                  row -> new String(row.getBytes(1), StandardCharsets.US_ASCII)))
          .singleElement()
          .asString()
          .startsWith("fold/2/3/");
    }
  }

  /** Checks that the erasure ends without a request, which takes up to 20 s. */
  private static void checkErasure(MeshCluster mesh, String url) {
    await()
        .atMost(60, SECONDS)
        .until(() -> Sql.count(url, "actormesh_reminder where service = '$erasure'") == 0);
    assertThat(ParcelScale.read(mesh, ParcelScale.ERASED)).isEqualTo(new ParcelScale.Total(0, 0));
  }

  private void resumePausedConsumer(MeshCluster mesh) {
    assertThat(get(mesh.node(0).consumers().status()))
        .filteredOn(ConsumerStatus::paused)
        .map(ConsumerStatus::name)
        .containsExactly(ParcelCustoms.CONSUMER);
    assertThat(inspections).isEmpty();

    get(mesh.node(0).consumers().change(ParcelCustoms.CONSUMER, ConsumerChange.RESUME, "", 0));
  }

  private void checkConvertedEventAndOrigin() {
    await().atMost(30, SECONDS).until(() -> !inspections.isEmpty());
    Inspection inspection = inspections.get(0);
    assertThat(inspection.event().value()).isEqualTo(ParcelCustoms.EVENT);
    assertThat(inspection.event().identity()).contains("maja");
    assertThat(inspection.trace().id()).isEqualTo(ParcelCustoms.TRACE.traceId());
    assertThat(inspection.trace().state()).isEqualTo(ParcelCustoms.TRACE.state());
  }

  /** Checks that the stored error is replayed, but only to the identity that owns its key. */
  private static void checkDeclaredError(MeshCluster mesh) {
    assertThat(ParcelCustoms.declareAs(mesh, "nils").declarations).isEqualTo(2);

    ParcelCustoms.Detained replayed = ParcelCustoms.declareAs(mesh, "maja");
    assertThat(replayed).hasMessage("The parcel is detained");
    assertThat(replayed.declarations).isOne();
  }
}
