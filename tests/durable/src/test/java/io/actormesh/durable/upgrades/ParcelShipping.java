package io.actormesh.durable.upgrades;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.SignalOutcome;
import io.actormesh.runtime.node.StepContext;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowClient;
import io.actormesh.runtime.node.WorkflowStatus;
import io.actormesh.runtime.node.WorkflowStatus.Phase;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;

/**
 * A workflow with one instance in each state. The ID of an instance names the state in which the
 * writer leaves it, and its history states whether the writer or the reader has run each step.
 */
final class ParcelShipping {

  record Shipment(List<String> history) {
    Shipment plus(String entry) {
      return new Shipment(Stream.concat(history.stream(), Stream.of(entry)).toList());
    }
  }

  record Pickup(String courier) {}

  record Weigh(ActorRef<Integer> replyTo) {}

  private static final String COMPLETED = "completed";
  private static final String CANCELED = "canceled";
  private static final String WAITING = "waiting";
  private static final String DELAYED = "delayed";

  /** The instance whose step may have taken effect, and whose signal has arrived early. */
  private static final String FAILING = "failing";

  /** The instance whose step has failed without starting, so that a rejection is final. */
  private static final String UNSTARTED = "unstarted";

  /** The instance whose compensation fails. */
  private static final String COMPENSATING = "compensating";

  /** A time that outlasts every run of the test, also after its clock has advanced. */
  private static final Duration FOREVER = Duration.ofDays(36_000);

  /** A service that no node hosts. */
  private static final ServiceContract<Weigh> ABSENT = ServiceContract.of("absent", Weigh.class);

  /** The keys that the actions have received, by action and instance. */
  private final Map<String, String> keys = new ConcurrentHashMap<>();

  private final boolean writer;
  private final Workflow<Shipment> workflow;

  ParcelShipping(boolean writer) {
    this.writer = writer;
    workflow =
        Workflow.builder("shipping", Shipment.class)
            .step("pack", (shipment, run) -> record(shipment, "pack"))
            .undo(this::unpack)
            .step("weigh", this::weigh)
            .await(
                "pickup",
                Pickup.class,
                FOREVER,
                (shipment, pickup) -> shipment.plus(pickup.courier()))
            .delay("storage", ParcelShipping::endOfStorage)
            .step("deliver", (shipment, run) -> record(shipment, "deliver"))
            .retention(FOREVER)
            .build();
  }

  void host(MeshNodeBuilder node) {
    node.host(workflow);
  }

  private static Instant endOfStorage(Shipment shipment) {
    return shipment.history().contains("slow courier") ? RecordedRelease.DUE : Instant.EPOCH;
  }

  private CompletionStage<?> weigh(Shipment shipment, StepContext run) {
    if (run.id().equals(UNSTARTED)) {
      return writer
          ? run.client(ABSENT).withDeadline(Duration.ofSeconds(1)).ask(Weigh::new)
          : failedFuture(new StatusReply.ErrorMessage("Too heavy"));
    }
    keys.put("weigh " + run.id(), run.idempotencyKey());
    return writer && run.id().equals(FAILING)
        ? failedFuture(new IllegalStateException("The balance is broken"))
        : record(shipment, "weigh");
  }

  private CompletionStage<?> unpack(Shipment shipment, StepContext run) {
    keys.put("unpack " + run.id(), run.idempotencyKey());
    return writer && run.id().equals(COMPENSATING)
        ? failedFuture(new IllegalStateException("The box is stuck"))
        : record(shipment, "unpack");
  }

  private CompletionStage<Shipment> record(Shipment shipment, String step) {
    return completedFuture(shipment.plus(step + " by " + (writer ? "writer" : "reader")));
  }

  /** Brings each instance into its state. */
  void write(MeshCluster mesh, String url) throws SQLException {
    WorkflowClient<Shipment> client = workflow.client(mesh);
    for (String id :
        List.of(COMPLETED, CANCELED, WAITING, DELAYED, FAILING, UNSTARTED, COMPENSATING)) {
      get(client.start(id, new Shipment(List.of())));
    }
    for (String id : List.of(COMPLETED, CANCELED, WAITING, DELAYED, COMPENSATING)) {
      awaitStep(mesh, id, "pickup");
    }
    awaitStep(mesh, FAILING, "weigh");
    pickUp(mesh, COMPLETED, "courier");
    pickUp(mesh, DELAYED, "slow courier");
    pickUp(mesh, FAILING, "early courier");
    get(client.cancel(CANCELED, "Wrong address"));
    get(client.cancel(COMPENSATING, "Damaged"));

    awaitPhase(mesh, COMPLETED, Phase.COMPLETED);
    awaitPhase(mesh, CANCELED, Phase.COMPENSATED);
    awaitStep(mesh, DELAYED, "storage");
    for (String error : List.of("%balance is broken%", "%MESH-NO-ROUTE%", "%box is stuck%")) {
      await(error)
          .atMost(30, SECONDS)
          .until(
              () -> Sql.count(url, "actormesh_pending where last_error like '" + error + "'") > 0);
    }
    RecordedKeys.write(url, keys);
  }

  /** Checks that every instance continues where the writer has left it. */
  void check(MeshCluster mesh, RecordedRelease release, String url) throws SQLException {
    assertCompleted(mesh, COMPLETED, "weigh by writer", "courier", "deliver by writer");
    assertCompensated(mesh, CANCELED, "Wrong address", "weigh by writer", "unpack by writer");
    assertCompensated(mesh, COMPENSATING, "Damaged", "weigh by writer", "unpack by reader");
    assertCompensated(mesh, UNSTARTED, "Too heavy", "unpack by reader");
    assertCompleted(mesh, FAILING, "weigh by reader", "early courier", "deliver by reader");

    boolean seeded = release.isAtLeast(RecordedRelease.JOB_QUEUES);
    String weigh = "weigh " + FAILING;
    String unpack = "unpack " + COMPENSATING;
    assertThat(keys)
        .containsEntry(weigh, seeded ? RecordedKeys.read(url, weigh) : eventId(mesh, FAILING, 2))
        .containsEntry(
            unpack, seeded ? RecordedKeys.read(url, unpack) : eventId(mesh, COMPENSATING, 4));

    assertThat(status(mesh, WAITING).step()).contains("pickup");
    pickUp(mesh, WAITING, "courier");
    assertCompleted(mesh, WAITING, "weigh by writer", "courier", "deliver by reader");
    assertThat(status(mesh, DELAYED).step()).contains("storage");
  }

  /** Returns the ID of a stored event, which is the key of a task in format 1. */
  private static String eventId(MeshCluster mesh, String id, long sequenceNumber) {
    Instant time = get(mesh.entities("shipping").events(id, sequenceNumber, 1)).get(0).time();
    return Event.idOf("shipping|", id, sequenceNumber, time, 0);
  }

  /** Checks that the delay has ended, after the clock has passed {@link RecordedRelease#DUE}. */
  void checkAfterDueTime(MeshCluster mesh) {
    assertCompleted(mesh, DELAYED, "weigh by writer", "slow courier", "deliver by reader");
  }

  private void assertCompleted(MeshCluster mesh, String id, String... afterPacking) {
    assertHistory(awaitPhase(mesh, id, Phase.COMPLETED), afterPacking);
  }

  private void assertCompensated(
      MeshCluster mesh, String id, String reason, String... afterPacking) {
    WorkflowStatus<Shipment> status = awaitPhase(mesh, id, Phase.COMPENSATED);
    assertThat(status.reason().orElseThrow()).contains(reason);
    assertHistory(status, afterPacking);
  }

  private static void assertHistory(WorkflowStatus<Shipment> status, String... afterPacking) {
    assertThat(status.state().history())
        .isEqualTo(Stream.concat(Stream.of("pack by writer"), Stream.of(afterPacking)).toList());
  }

  private void pickUp(MeshCluster mesh, String id, String courier) {
    assertThat(get(workflow.client(mesh).signal(id, "pickup", new Pickup(courier))))
        .isEqualTo(SignalOutcome.ACCEPTED);
  }

  @CanIgnoreReturnValue
  private WorkflowStatus<Shipment> awaitPhase(MeshCluster mesh, String id, Phase phase) {
    return await(id).atMost(30, SECONDS).until(() -> status(mesh, id), now -> now.phase() == phase);
  }

  private void awaitStep(MeshCluster mesh, String id, String step) {
    await(id).atMost(30, SECONDS).until(() -> status(mesh, id).step(), Optional.of(step)::equals);
  }

  private WorkflowStatus<Shipment> status(MeshCluster mesh, String id) {
    return get(workflow.client(mesh).status(id)).orElseThrow();
  }
}
