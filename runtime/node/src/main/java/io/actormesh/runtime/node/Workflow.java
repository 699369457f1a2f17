package io.actormesh.runtime.node;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.workflow.WorkflowPlan;
import io.actormesh.runtime.workflow.WorkflowProtocol;
import io.actormesh.runtime.workflow.WorkflowProtocol.Command;
import java.time.Duration;
import org.jetbrains.annotations.ApiStatus;

/**
 * A business process that consists of named steps. An instance ends completed, or with its finished
 * steps compensated. A step that has used up its retries leaves it failed. Immutable.
 *
 * <pre>{@code
 * static final Workflow<Order> ORDERS = Workflow.builder("orders", Order.class)
 *     .step("reserve", (order, run) -> run.client(STOCK).askWithStatus(Reserve::new, order.sku()))
 *     .undo((order, run) -> run.client(STOCK).askWithStatus(Release::new, order.sku()))
 *     .await("approval", Approval.class, Duration.ofDays(3), Order::approvedBy)
 *     .step("ship", (order, run) -> run.client(SHIPPING).askWithStatus(Ship::new, run.id()))
 *     .build();
 * }</pre>
 *
 * <p>An instance stores its state and the names of its remaining steps, and runs the newest code
 * for each name. No code is replayed, so steps need not be deterministic. Hosting a workflow
 * requires the {@code actormesh-state} module.
 *
 * @param <S> the type of the state
 * @see MeshNodeBuilder#host(Workflow)
 */
public final class Workflow<S> {

  private final WorkflowPlan plan;
  private final Class<S> stateType;
  private final Duration stepTimeout;
  private final ServiceContract<Command> contract;

  Workflow(WorkflowPlan plan, Class<S> stateType, Duration stepTimeout) {
    this.plan = plan;
    this.stateType = stateType;
    this.stepTimeout = stepTimeout;
    this.contract = WorkflowProtocol.contractOf(plan);
  }

  /**
   * Returns a builder.
   *
   * @param name the name of the workflow's service
   * @param stateType a record or class that follows the rules of {@link KeyedPlacement#storing}
   */
  public static <S> WorkflowBuilder<S> builder(String name, Class<S> stateType) {
    return new WorkflowBuilder<>(name, stateType);
  }

  /** Returns a client whose calls have the caller and the request of the given clients. */
  public WorkflowClient<S> client(ServiceClients clients) {
    return new WorkflowClient<>(this, requireNonNull(clients, "clients"));
  }

  /**
   * Returns the steps and the types.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public WorkflowPlan plan() {
    return plan;
  }

  Class<S> stateType() {
    return stateType;
  }

  /**
   * Returns the timeout of an attempt of a step.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public Duration stepTimeout() {
    return stepTimeout;
  }

  /**
   * Returns the contract of the service.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public ServiceContract<Command> contract() {
    return contract;
  }

  @Override
  public String toString() {
    return "workflow " + plan.name();
  }
}
