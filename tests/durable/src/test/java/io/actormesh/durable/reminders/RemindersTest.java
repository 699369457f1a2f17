package io.actormesh.durable.reminders;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Lease;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests reminders in a mesh whose nodes share an in-memory database. */
@MeshTest(
    nodes = 2,
    config =
        """
        actormesh.services.lease.deadline = 40 s
        actormesh.services.lease.operations.due.deadline = 500 ms
        # Deny by default, as in production. A service may still call itself.
        actormesh.services.lease.access.default = deny
        actormesh.services.lease.access.rules = [{ allow = ["node:*"] }]
        """)
@Tag("extended")
class RemindersTest {

  /** A service that ignores the ID in the messages, and takes the key from the client. */
  private static final ServiceContract<Lease.Command> KEYLESS =
      ServiceContract.of("keyless", Lease.Command.class);

  @EachNode
  static void node(MeshNodeBuilder node) {
    node.hostWith(
        Lease.CONTRACT,
        Placement.keyed("id").storing(Lease.Event.class, Lease.Log.class),
        (clients, id) -> Lease.create(id, clients.reminders(Lease.CONTRACT)));
    node.hostWith(
        KEYLESS,
        Placement.keyed().storing(Lease.Event.class, Lease.Log.class),
        (clients, id) -> Lease.create("keyless-" + id, clients.reminders(KEYLESS).forKey(id)));
  }

  private static <R> R get(CompletionStage<R> call) throws Exception {
    return call.toCompletableFuture().get(45, SECONDS);
  }

  private static void remind(
      ServiceClient<Lease.Command> leases,
      String id,
      String name,
      Duration after,
      boolean repeating)
      throws Exception {
    Done reply = get(leases.ask(replyTo -> new Lease.Remind(id, name, after, repeating, replyTo)));
    assertThat(reply).isEqualTo(Done.getInstance());
  }

  private static List<String> received(ServiceClient<Lease.Command> leases, String id)
      throws Exception {
    return get(leases.<Lease.Log>ask(replyTo -> new Lease.Show(id, replyTo))).came();
  }

  @Test
  void reminderFiresOnceAndCanBeRescheduledOrCanceled(MeshCluster mesh) throws Exception {
    ServiceClient<Lease.Command> leases = mesh.client(Lease.CONTRACT);
    remind(leases, "a", "late", Duration.ofHours(1), false);
    remind(leases, "a", "moved", Duration.ofMillis(1), false);
    remind(leases, "a", "moved", Duration.ofHours(1), false);
    remind(leases, "a", "cancelled", Duration.ofMillis(500), false);
    get(leases.<Done>ask(replyTo -> new Lease.Forget("a", "cancelled", replyTo)));
    remind(leases, "a", "due", Duration.ofMillis(600), false);

    await().atMost(20, SECONDS).until(() -> received(leases, "a").contains("due"));
    remind(leases, "a", "next", Duration.ZERO, false);
    await().atMost(20, SECONDS).until(() -> received(leases, "a").contains("next"));
    assertThat(received(leases, "a")).filteredOn("due"::equals).hasSize(1);
    assertThat(received(leases, "a")).doesNotContain("late", "cancelled");
  }

  @Tag("full")
  @Test
  void entityWithoutKeyFieldReceivesRemindersAndKeepsItsState(MeshCluster mesh) throws Exception {
    ServiceClient<Lease.Command> lease = mesh.client(KEYLESS).forKey("k");

    remind(lease, "ignored", "due", Duration.ZERO, false);

    await().atMost(20, SECONDS).until(() -> received(lease, "ignored").contains("due"));
    get(mesh.entities("keyless").passivate("k"));
    assertThat(received(lease, "ignored")).contains("due");
    assertThat(received(mesh.client(KEYLESS).forKey("other"), "ignored")).isEmpty();
    assertThat(get(mesh.entities("keyless").events("k", 0, 10))).isNotEmpty();
    assertThat(get(mesh.entities("keyless").erase("k"))).isPositive();
  }

  @Tag("full")
  @Test
  void reminderIsRedeliveredUntilActorReplies(MeshCluster mesh) throws Exception {
    ServiceClient<Lease.Command> leases = mesh.client(Lease.CONTRACT);
    remind(leases, "c", "unanswered", Duration.ZERO, false);
    await().atMost(20, SECONDS).until(() -> received(leases, "c").size() >= 2);
    remind(leases, "c", "last", Duration.ofMillis(2500), false);
    await().atMost(20, SECONDS).until(() -> received(leases, "c").contains("last"));
    // Delivery is at least once. On a busy machine a reply can miss its deadline, which causes one
    // more delivery.
    assertThat(received(leases, "c")).filteredOn("unanswered"::equals).hasSizeBetween(2, 3);
  }

  @Tag("full")
  @Test
  void periodicReminderSurvivesReplacementOfAllNodes(MeshCluster mesh) throws Exception {
    ServiceClient<Lease.Command> first = mesh.client(Lease.CONTRACT);
    remind(first, "b", "tick", Duration.ofSeconds(1), true);
    await().atMost(20, SECONDS).until(() -> received(first, "b").size() >= 2);

    List<MeshNode> old = List.copyOf(mesh.nodes());
    ServiceClient<Lease.Command> next = mesh.start().asService().client(Lease.CONTRACT);
    old.forEach(mesh::drain);
    int before = received(next, "b").size();

    await().atMost(20, SECONDS).until(() -> received(next, "b").size() >= before + 2);
  }
}
