package io.actormesh.durable.workflows;

import static io.actormesh.runtime.node.WorkflowStatus.Phase.COMPENSATED;
import static io.actormesh.runtime.node.WorkflowStatus.Phase.COMPLETED;
import static io.actormesh.test.Stages.get;
import static java.net.http.HttpRequest.BodyPublishers.ofString;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.durable.workflows.Counters.Count;
import io.actormesh.durable.workflows.Counters.Put;
import io.actormesh.durable.workflows.Counters.Take;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowClient;
import io.actormesh.runtime.node.WorkflowStep;
import io.actormesh.test.RecordedSpans;
import io.actormesh.test.Stages;
import io.actormesh.testkit.FaultPlan;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.SeededFaults;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the example of docs/how-to/workflows.md, whose steps call deduplicated services. */
@Tag("full")
class WorkflowManualTest {

  private static final ServiceContract<Counters.Command> STOCK = Counters.contract("stock");
  private static final ServiceContract<Counters.Command> WALLETS = Counters.contract("wallets");
  private static final ServiceContract<Counters.Command> PARCELS = Counters.contract("parcels");

  record Approval(String by) {}

  record Order(String sku, String wallet, int price, Optional<String> approver) {
    Order approved(Approval approval) {
      return new Order(sku, wallet, price, Optional.of(approval.by()));
    }
  }

  static final Workflow<Order> ORDERS =
      Workflow.builder("orders", Order.class)
          .step(
              "reserve", (order, run) -> run.client(STOCK).askWithStatus(Take::new, order.sku(), 1))
          .undo((order, run) -> run.client(STOCK).askWithStatus(Put::new, order.sku(), 1))
          .step(
              "charge",
              (order, run) ->
                  run.client(WALLETS).askWithStatus(Take::new, order.wallet(), order.price()))
          .undo(
              (order, run) ->
                  run.client(WALLETS).askWithStatus(Put::new, order.wallet(), order.price()))
          .await("approval", Approval.class, ofDays(3), Order::approved)
          .step("ship", (order, run) -> run.client(PARCELS).askWithStatus(Put::new, order.sku(), 1))
          .build();

  private final RecordedSpans spans = new RecordedSpans();

  private MeshCluster start() {
    return MeshCluster.builder()
        .nodes(2)
        .config("actormesh.services.default.deadline = 30 s")
        .each(
            (node, index) -> {
              node.host(ORDERS).expose(ORDERS);
              node.openTelemetry(spans);
              List.of(STOCK, WALLETS, PARCELS).forEach(service -> Counters.host(node, service));
            })
        .start();
  }

  private static Count count(
      MeshCluster mesh, ServiceContract<Counters.Command> service, String id) {
    return get(mesh.client(service).ask(Counters.Read::new, id));
  }

  @Test
  void orderThatNobodyApprovesIsRefunded() {
    try (MeshCluster mesh = start()) {
      Order order = new Order("tea", "ann", 5, Optional.empty());

      get(ORDERS.client(mesh).start("o-1", order));
      mesh.advance(ofDays(4));
      assertThat(get(ORDERS.client(mesh).status("o-1")).orElseThrow().phase())
          .isEqualTo(COMPENSATED);

      assertThat(count(mesh, WALLETS, "ann").units()).isEqualTo(20);
    }
  }

  @Test
  void stepsAfterAnotherUsersSignalKeepTheIdentityAndTheTraceOfTheStart() {
    try (MeshCluster mesh = start()) {
      ServiceClients clients = mesh.as("ann");
      Order order = new Order("tea", "ann", 5, Optional.empty());

      WorkflowClient<Order> orders = ORDERS.client(clients);
      get(orders.start("o-1", order));
      mesh.awaitConsumers();
      get(ORDERS.client(mesh.as("bob")).signal("o-1", "approval", new Approval("bob")));

      assertThat(get(orders.result("o-1", ofMinutes(1))).state().approver()).contains("bob");
      assertThat(count(mesh, PARCELS, "tea").changedBy()).isEqualTo("ann via orders");
      await()
          .atMost(ofMinutes(1))
          .untilAsserted(
              () -> {
                var steps =
                    spans.all().stream()
                        .filter(span -> span.getName().startsWith("orders step"))
                        .toList();
                assertThat(steps)
                    .extracting(SpanData::getName)
                    .contains("orders step reserve", "orders step ship");
                assertThat(steps.stream().map(SpanData::getTraceId).distinct()).hasSize(1);
              });
    }
  }

  @Test
  void everyInstanceEndsConsistentlyUnderSeededFaultsAndOutages() {
    List<String> ids = IntStream.range(0, 30).mapToObj(i -> "order" + i).toList();
    try (MeshCluster mesh = start()) {
      WorkflowClient<Order> orders = ORDERS.client(mesh);
      SeededFaults faults = mesh.injectFaults(FaultPlan.seeded(7).withOutages(ofMinutes(20)));
      try (faults) {
        for (int i = 0; i < ids.size(); i++) {
          String id = ids.get(i);
          Order order = new Order("tea", id, i % 7 == 0 ? 21 : 5, Optional.empty());
          repeat(mesh, () -> orders.start(id, order));
          if (i % 5 == 1) {
            repeat(mesh, () -> orders.cancel(id, "no"));
          } else if (i % 5 != 2) {
            repeat(mesh, () -> orders.signal(id, "approval", new Approval("bob")));
          }
        }
        mesh.advance(ofDays(4));
      }

      int shipped = 0;
      for (String id : ids) {
        boolean completed = get(orders.result(id, ofMinutes(1))).phase() == COMPLETED;
        shipped += completed ? 1 : 0;
        assertThat(count(mesh, WALLETS, id).units()).as(id).isEqualTo(completed ? 15 : 20);
      }
      assertThat(shipped).isPositive();
      assertThat(count(mesh, STOCK, "tea").units()).isEqualTo(20 - shipped);
      assertThat(count(mesh, PARCELS, "tea").units()).isEqualTo(20 + shipped);
    }
  }

  private static void repeat(MeshCluster mesh, Supplier<CompletionStage<?>> call) {
    while (!Stages.succeeds(call.get())) {
      mesh.advance(ofMinutes(5));
    }
  }

  @Test
  void externalStepsCanBeDeclared() {
    WorkflowStep<Order> refund =
        (order, run) ->
            run.external("payments").send("/refunds", request -> request.POST(ofString(run.id())));
    Workflow<Order> payments =
        Workflow.builder("payments", Order.class)
            .step(
                "charge",
                (order, run) ->
                    run.external("payments")
                        .send("/charges", request -> request.POST(ofString(run.id()))))
            .undo(refund)
            .giveUpAfter(ofMinutes(10), refund)
            .build();

    assertThat(payments.plan().storedSteps()).hasSize(3);
  }
}
