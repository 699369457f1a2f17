package io.actormesh.durable.databases;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Lease;
import io.actormesh.fixtures.ViewAdmin;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Promotes a standby while handlers are running whose events exist only on the former primary. */
@Tag("full")
class AbandonedDeliveryTest {

  private static final Topic<Lease.Event> TOPIC = Topic.of("leases", Lease.Event.class);
  private static final String KEPT = "event_journal where persistence_id = 'lease|kept'";
  private static final Duration HANDLER_TIMEOUT = Duration.ofMinutes(3);

  private final CompletableFuture<Done> promoted = new CompletableFuture<>();

  /** The failure of each effect, by name. */
  private final Map<String, CompletableFuture<String>> effects = new ConcurrentHashMap<>();

  @Test
  void handlerOfALostEventHasNoEffectOnTheNewPrimary() throws Exception {
    try (PostgresServer primary = PostgresServer.start();
        PostgresServer standby = primary.startStandby();
        MeshCluster mesh =
            MeshCluster.builder()
                .nodes(1)
                .config(
                    Sql.settings(
                        primary
                            .url()
                            .replace("/postgres", ",127.0.0.1:" + standby.port() + "/postgres")))
                .each((node, index) -> host(node))
                .start()) {
      get(record(mesh.client(Lease.CONTRACT), "kept"));
      mesh.awaitConsumers();
      await().atMost(60, SECONDS).ignoreExceptions().until(() -> standby.count(KEPT) == 1);
      standby.execute("SELECT pg_promote()");
      long events = standby.count("event_journal");
      get(record(mesh.client(Lease.CONTRACT), "lost"));
      get(mesh.node(0).asService().publisher(TOPIC).publish(new Lease.Event("lost")));
      await().atMost(60, SECONDS).until(() -> effects.size() == 5);

      primary.crash();
      await()
          .atMost(60, SECONDS)
          .until(() -> ViewAdmin.get(mesh.node(0), "/health/ready").contains("has failed over"));
      promoted.complete(Done.done());

      assertThat(effects)
          .allSatisfy((name, failure) -> assertThat(get(failure)).as(name).contains("abandoned"));
      assertThat(standby.count(KEPT)).isOne();
      assertThat(standby.count("event_journal")).isEqualTo(events);
      assertThat(standby.count("actormesh_reminder where service = 'lease'")).isZero();
    }
  }

  private void host(MeshNodeBuilder node) {
    node.hostWith(
            Lease.CONTRACT,
            Placement.keyed("id").storing(Lease.Event.class, Lease.Log.class),
            (clients, id) -> Lease.create(id, clients.reminders(Lease.CONTRACT)))
        .host(TOPIC)
        .subscribe(
            Subscription.fromBeginning(TOPIC, Lease.CONTRACT).withTimeout(HANDLER_TIMEOUT),
            (message, leases) -> later("subscription", () -> record(leases, "subscribed")))
        .consume(
            EventConsumer.fromBeginning("effects", Lease.CONTRACT, Lease.Event.class)
                .withTimeout(HANDLER_TIMEOUT),
            (event, clients) ->
                !event.key().equals("lost")
                    ? CompletableFuture.completedFuture(Done.done())
                    : CompletableFuture.allOf(
                        later("call", () -> record(clients.client(Lease.CONTRACT), "called")),
                        later("message", () -> clients.publisher(TOPIC).publish(event.value())),
                        later("erasure", () -> clients.entities("lease").erase("kept")),
                        later(
                            "reminder",
                            () ->
                                clients
                                    .reminders(Lease.CONTRACT)
                                    .<Done>at(
                                        "due",
                                        Instant.now(),
                                        to -> new Lease.Due("reminded", "due", to)))));
  }

  /** Attempts an effect after the node has switched to the standby. */
  private <T> CompletableFuture<String> later(String name, Supplier<CompletionStage<T>> effect) {
    return effects.computeIfAbsent(
        name,
        any ->
            promoted
                .thenCompose(done -> effect.get())
                .handle((result, failure) -> String.valueOf(failure)));
  }

  private static CompletionStage<Done> record(ServiceClient<Lease.Command> leases, String key) {
    return leases.ask(replyTo -> new Lease.Due(key, key, replyTo));
  }
}
