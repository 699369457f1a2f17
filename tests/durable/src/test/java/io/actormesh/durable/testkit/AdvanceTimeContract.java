package io.actormesh.durable.testkit;

import static io.actormesh.test.Stages.get;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.temporal.ChronoUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.actormesh.fixtures.Wallet;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.testkit.MeshCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.Done;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests {@link MeshCluster#advance} on two nodes, for each supported database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class AdvanceTimeContract {

  record Notice(String text) {}

  private static final ServiceContract<Wallet.Command> WALLETS = Wallet.contract("wallets");
  private static final Topic<Notice> NOTICES =
      Topic.of("notices", Notice.class).withRetention(ofDays(3));

  /** A rule that must not keep the test kit from expiring the messages. */
  private static final String ACCESS =
      """
      actormesh.services.notices.access.rules = [
        { deny = [anyone], operations = ["entities.manage"] }
      ]
      """;

  /** The timestamp of the last handled event, by key. */
  private final Map<String, Instant> handled = new ConcurrentHashMap<>();

  /** The time until which the consumer fails, by key. */
  private final Map<String, Instant> outages = new ConcurrentHashMap<>();

  MeshCluster mesh;

  /** Starts the database, and returns the settings that select it. */
  abstract String startDatabase() throws Exception;

  void stopDatabase() {}

  @BeforeAll
  void start() throws Exception {
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .config(ACCESS + startDatabase())
            .each(
                (node, index) ->
                    node.hostWith(
                            Alarm.CONTRACT,
                            Placement.keyed("id").storing(Alarm.Rang.class),
                            Alarm::new)
                        .host(WALLETS, Wallet.placement(), id -> new Wallet(WALLETS, id, () -> {}))
                        .host(NOTICES)
                        .subscribe(
                            Subscription.fromNow(NOTICES, Alarm.CONTRACT),
                            (message, alarms) ->
                                alarms.<Done>ask(
                                    replyTo ->
                                        new Alarm.Schedule(
                                            message.value().text(), ofHours(1), false, replyTo)))
                        .consume(
                            EventConsumer.fromNow("billing", Alarm.CONTRACT, Alarm.Rang.class),
                            this::bill))
            .start();
  }

  @AfterAll
  void stop() {
    if (mesh != null) {
      mesh.close();
    }
    stopDatabase();
  }

  /** Books a message with the current time, which a redelivery must recognize, before it fails. */
  private CompletionStage<?> bill(Event<Alarm.Rang> event, ServiceClients clients) {
    Instant outageEnd = outages.get(event.key());
    if (outageEnd == null) {
      handled.put(event.key(), event.timestamp());
      return CompletableFuture.completedFuture(Done.done());
    }
    Instant now = clients.clock().instant();
    return clients
        .client(WALLETS)
        .<Long>askWithStatus(
            replyTo -> new Wallet.Book(event.key(), "bill", 1, Optional.of(now), replyTo))
        .thenRun(
            () -> {
              if (now.isBefore(outageEnd)) {
                throw new IllegalStateException("The partner is down");
              }
              handled.put(event.key(), event.timestamp());
            });
  }

  void schedule(String id, Duration delay, boolean periodic) {
    get(
        mesh.client(Alarm.CONTRACT)
            .<Done>ask(replyTo -> new Alarm.Schedule(id, delay, periodic, replyTo)));
  }

  List<Instant> rings(String id) {
    return get(mesh.client(Alarm.CONTRACT)
            .<Alarm.History>ask(replyTo -> new Alarm.Show(id, replyTo)))
        .times();
  }

  void cancel(String id) {
    assertThat(get(mesh.entities("alarm").cancelReminder(id, "ring"))).isTrue();
  }

  @Test
  void hourlyReminderIsDeliveredAtEachHourOfOneDay() {
    Instant start = mesh.clock().instant();
    schedule("hourly", ofHours(1), true);

    mesh.advance(ofDays(1));

    cancel("hourly");
    List<Instant> rings = rings("hourly");
    assertThat(rings).hasSize(24);
    for (int hour = 1; hour <= 24; hour++) {
      assertThat(rings.get(hour - 1)).isCloseTo(start.plus(ofHours(hour)), within(5, MINUTES));
    }
    assertThat(handled.get("hourly")).isCloseTo(start.plus(ofDays(1)), within(5, MINUTES));
  }

  @Test
  void reminderThatIsScheduledAfterAnAdvanceWaitsForItsFullDelay() {
    mesh.advance(ofDays(8));
    schedule("weekly", ofDays(7), false);

    mesh.advance(ofDays(6));
    assertThat(rings("weekly")).isEmpty();

    mesh.advance(ofDays(1));
    assertThat(rings("weekly")).hasSize(1);
  }

  @Test
  void failedEventIsRedeliveredAsTimeAdvancesAndTakesEffectOnce() {
    outages.put("outage", mesh.clock().instant().plus(ofMinutes(5)));
    schedule("outage", Duration.ZERO, false);

    mesh.advance(ofMinutes(1));
    assertThat(handled).doesNotContainKey("outage");

    mesh.advance(ofHours(1));
    assertThat(handled).containsKey("outage");
    assertThat(get(Wallet.book(mesh.client(WALLETS), "outage", "", 0))).isOne();
  }

  @Test
  void idempotencyKeyExpiresAfterItsRetention() {
    // A key that is stored after an advance must get its full retention.
    mesh.advance(ofDays(1));
    assertThat(deposit()).isEqualTo(5);

    mesh.advance(ofMinutes(50));
    assertThat(deposit()).isEqualTo(5);

    mesh.advance(ofMinutes(20));
    assertThat(deposit()).isEqualTo(10);
  }

  private long deposit() {
    return get(
        mesh.client(WALLETS)
            .withIdempotencyKey("deposit-1")
            .<Long>askWithStatus(
                replyTo -> new Wallet.Book("saver", "", 5, Optional.empty(), replyTo)));
  }

  @Test
  void topicMessageExpiresAndItsKeyAcceptsFurtherMessages() {
    get(mesh.publisher(NOTICES).publish("ann", new Notice("first")));

    mesh.advance(ofDays(2));
    assertThat(get(mesh.entities("notices").keys("", 10))).containsExactly("ann");
    assertThat(rings("first")).as("the reminder that the subscriber scheduled").hasSize(1);

    mesh.advance(ofDays(2));
    assertThat(get(mesh.entities("notices").keys("", 10))).isEmpty();

    get(mesh.publisher(NOTICES).publish("ann", new Notice("second")));
    assertThat(get(mesh.entities("notices").keys("", 10))).containsExactly("ann");
  }

  @Test
  void nodeThatStartsLaterSharesTheTimeAndNoNodeWarns() throws Exception {
    mesh.advance(ofDays(400));
    schedule("late", ofDays(1), false);

    MeshNode added = mesh.start();

    assertThat(added.clock().instant()).isAfter(Instant.now().plus(ofDays(399)));
    for (MeshNode node : mesh.nodes()) {
      URI ready = URI.create("http://127.0.0.1:" + node.adminPort() + "/health/ready");
      var response =
          HttpClient.newHttpClient()
              .send(HttpRequest.newBuilder(ready).build(), BodyHandlers.ofString());
      assertThat(response.statusCode()).isEqualTo(200);
      assertThat(response.body()).doesNotContain("clock", "reminders", "mesh with the name");
    }
    mesh.advance(ofDays(1));
    assertThat(rings("late")).hasSize(1);
    mesh.drain(added);
  }

  @Test
  void consumerThatKeepsFailingIsNamed() {
    outages.put("poison", Instant.MAX);
    schedule("poison", Duration.ZERO, false);
    try {
      assertThatThrownBy(() -> mesh.advance(ofDays(7)))
          .isInstanceOf(AssertionError.class)
          .hasMessageContainingAll("keeps failing", "'billing'", "poison", "The partner is down");
    } finally {
      outages.put("poison", Instant.EPOCH);
    }
    mesh.advance(ofMinutes(1));
    assertThat(handled).containsKey("poison");
  }
}
