package io.actormesh.durable.workflows;

import static io.actormesh.runtime.node.WorkflowStatus.Phase.COMPENSATED;
import static io.actormesh.runtime.node.WorkflowStatus.Phase.COMPLETED;
import static io.actormesh.test.Stages.get;
import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.durable.workflows.OrderProcess.Approval;
import io.actormesh.durable.workflows.OrderProcess.Order;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.SignalOutcome;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowBuilder;
import io.actormesh.test.CapturedLogs;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes the steps of a workflow while its instances wait, in rolling updates and rollbacks. */
@Tag("full")
class WorkflowDeploymentTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Approval ANN = new Approval("ann");

  private final OrderProcess process = new OrderProcess();

  private final Workflow<Order> first =
      begin()
          .await("approval", Approval.class, ofDays(3), Order::approvedBy)
          .step("pack", process.effect("pack"))
          .step("invoice", process.effect("invoice"))
          .step("ship", process.effect("ship"))
          .build();

  /** Renames two steps, reorders and retires others, and knows a step that a later release adds. */
  private final Workflow<Order> second = changed().retired().build();

  private final Workflow<Order> third = changed().build();

  private volatile Workflow<Order> deployed = first;

  private WorkflowBuilder<Order> begin() {
    return Workflow.builder("orders", Order.class)
        .step("reserve", process.effect("reserve"))
        .undo(process.effect("release"));
  }

  private WorkflowBuilder<Order> changed() {
    return begin()
        .await("consent", Approval.class, ofDays(3), Order::approvedBy)
        .formerName("approval")
        .step("pack", process.effect("pack"))
        .retired()
        .step("dispatch", process.effect("dispatch"))
        .formerName("ship")
        .step("invoice", process.effect("invoice"))
        .step("survey", process.effect("survey"));
  }

  private MeshCluster start(int nodes) {
    return MeshCluster.builder()
        .nodes(nodes)
        .config("actormesh.services.orders.deadline = 30 s")
        .each((node, index) -> node.host(deployed))
        .start();
  }

  private void replaceOldestNode(MeshCluster mesh, Workflow<Order> release) {
    MeshNode oldest = mesh.nodes().get(0);
    deployed = release;
    mesh.start();
    mesh.drain(oldest);
  }

  private void startAndWait(MeshCluster mesh, String id) {
    get(deployed.client(mesh).start(id, Order.of("tea")));
    await().atMost(TIMEOUT).until(() -> process.effectsOf(id).contains("reserve"));
    mesh.awaitConsumers();
  }

  private List<String> approve(MeshCluster mesh, String id, String signal) {
    assertThat(get(deployed.client(mesh).signal(id, signal, ANN)))
        .isEqualTo(SignalOutcome.ACCEPTED);
    assertThat(get(deployed.client(mesh).result(id, TIMEOUT)).phase()).isEqualTo(COMPLETED);
    return process.effectsOf(id);
  }

  @Test
  void instancesKeepTheirStepsAndRunTheNewestCodeForwardAndBackward() {
    try (MeshCluster mesh = start(1)) {
      startAndWait(mesh, "old");
      replaceOldestNode(mesh, second);
      startAndWait(mesh, "renamed");
      replaceOldestNode(mesh, third);
      startAndWait(mesh, "added");

      assertThat(get(third.client(mesh).status("old")).orElseThrow().step()).contains("consent");
      assertThat(approve(mesh, "old", "consent"))
          .containsExactly("reserve", "pack", "invoice", "dispatch");
      replaceOldestNode(mesh, second);
      assertThat(approve(mesh, "added", "consent"))
          .containsExactly("reserve", "dispatch", "invoice", "survey");
      replaceOldestNode(mesh, first);
      assertThat(approve(mesh, "renamed", "approval"))
          .containsExactly("reserve", "ship", "invoice");
    }
  }

  @Test
  void bothReleasesServeAllInstancesDuringARollingUpdate() {
    List<String> ids = IntStream.range(0, 12).mapToObj(i -> "order" + i).toList();
    try (MeshCluster mesh = start(2)) {
      ids.subList(0, 6).forEach(id -> startAndWait(mesh, id));
      replaceOldestNode(mesh, second);
      ids.subList(6, 12).forEach(id -> startAndWait(mesh, id));

      for (String id : ids) {
        assertThat(approve(mesh, id, "consent"))
            .contains("invoice")
            .containsAnyOf("ship", "dispatch");
      }
    }
  }

  @Test
  void missingStepParksItsInstancesUntilItIsBack() {
    try (MeshCluster mesh = start(1);
        CapturedLogs logs = CapturedLogs.root().start()) {
      startAndWait(mesh, "signaled");
      startAndWait(mesh, "expired");
      startAndWait(mesh, "canceled");
      replaceOldestNode(
          mesh, begin().await("approval", Approval.class, ofDays(3), Order::approvedBy).build());
      get(deployed.client(mesh).signal("signaled", "approval", ANN));
      await()
          .atMost(TIMEOUT)
          .until(
              () ->
                  logs.events().stream()
                      .anyMatch(
                          event ->
                              event.getThrowableProxy() != null
                                  && event
                                      .getThrowableProxy()
                                      .getMessage()
                                      .contains("This release has no step pack")));

      replaceOldestNode(mesh, begin().build());
      get(deployed.client(mesh).cancel("canceled", "no"));
      mesh.advanceThroughOutage(ofDays(4));
      assertThat(get(deployed.client(mesh).status("expired")).orElseThrow().step())
          .contains("approval");
      assertThat(get(deployed.client(mesh).result("canceled", TIMEOUT)).phase())
          .isEqualTo(COMPENSATED);

      replaceOldestNode(mesh, first);
      mesh.advance(Duration.ofMinutes(2));
      assertThat(get(first.client(mesh).result("signaled", TIMEOUT)).phase()).isEqualTo(COMPLETED);
      assertThat(get(first.client(mesh).result("expired", TIMEOUT)).phase()).isEqualTo(COMPENSATED);
    }
  }
}
