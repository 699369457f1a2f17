package io.actormesh.durable.workflows;

import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.durable.workflows.OrderProcess.Approval;
import io.actormesh.durable.workflows.OrderProcess.Order;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowBuilder;
import io.actormesh.runtime.node.WorkflowStep;
import io.actormesh.testkit.StoredSchema;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the declaration of a workflow, and its stored schema, without a node. */
class WorkflowBuilderTest {

  private static final WorkflowStep<Order> NOTHING =
      (order, run) -> CompletableFuture.completedFuture(order);

  private static WorkflowBuilder<Order> builder() {
    return Workflow.builder("orders", Order.class);
  }

  private static WorkflowBuilder<Order> approval() {
    return builder().await("approval", Approval.class, ofDays(1), Order::approvedBy);
  }

  @Test
  void builderNamesWhatIsInvalid() {
    assertThatThrownBy(builder()::build).hasMessageContaining("has no step");
    assertThatThrownBy(() -> builder().undo(NOTHING)).hasMessageContaining("before undo");
    assertThatThrownBy(() -> approval().undo(NOTHING))
        .hasMessageContaining("undo does not apply to the step approval");
    assertThatThrownBy(() -> builder().step("a", NOTHING).undo(NOTHING).undo(NOTHING))
        .hasMessageContaining("at most once");
    assertThatThrownBy(() -> builder().step("sendMail", NOTHING)).hasMessageContaining("lowercase");
    assertThatThrownBy(() -> approval().step("a", NOTHING).formerName("approval"))
        .hasMessageContaining("no other step");
    assertThatThrownBy(() -> builder().delay("a", Duration.ZERO))
        .hasMessageContaining("expected: 1 ms to 36500 days");
    assertThatThrownBy(() -> Workflow.builder("orders", String.class))
        .hasMessageContaining("Wrap the value in a record");
  }

  @Test
  void storedSchemaFailsForAStepThatAnInstanceCouldMiss(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("orders.stored");
    StoredSchema.of(approval().step("ship", NOTHING).undo(NOTHING).build()).writeTo(file);

    StoredSchema.of(approval().step("dispatch", NOTHING).undo(NOTHING).formerName("ship").build())
        .assertCanRead(file);
    StoredSchema.of(
            approval().step("new", NOTHING).step("ship", NOTHING).undo(NOTHING).retired().build())
        .assertCanRead(file);
    assertThatThrownBy(
            () -> StoredSchema.of(approval().step("dispatch", NOTHING).build()).assertCanRead(file))
        .hasMessageContainingAll("step ship of orders: action", "formerName");
    assertThatThrownBy(
            () -> StoredSchema.of(approval().step("ship", NOTHING).build()).assertCanRead(file))
        .hasMessageContaining("step ship of orders: undo");
    Workflow<Order> otherSignal =
        builder()
            .await("approval", Boolean.class, ofDays(1), (order, yes) -> order)
            .step("ship", NOTHING)
            .undo(NOTHING)
            .build();
    assertThatThrownBy(() -> StoredSchema.of(otherSignal).assertCanRead(file))
        .hasMessageContaining("orders/signal-approval.by");
  }
}
