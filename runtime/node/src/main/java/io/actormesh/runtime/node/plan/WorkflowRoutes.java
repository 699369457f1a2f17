package io.actormesh.runtime.node.plan;

import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.IngressRoutes;
import io.actormesh.runtime.ingress.RouteBuilder;
import io.actormesh.runtime.ingress.RouteOptions;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.workflow.LaneProtocol.GetLane;
import io.actormesh.runtime.workflow.LaneProtocol.LimitLane;
import io.actormesh.runtime.workflow.LaneProtocol.ListFailed;
import io.actormesh.runtime.workflow.LaneProtocol.PauseLane;
import io.actormesh.runtime.workflow.LaneProtocol.ResetLaneLimit;
import io.actormesh.runtime.workflow.LaneProtocol.ResumeLane;
import io.actormesh.runtime.workflow.LaneProtocol.RetryFailed;
import io.actormesh.runtime.workflow.PlannedStep;
import io.actormesh.runtime.workflow.WorkflowProtocol;
import io.actormesh.runtime.workflow.WorkflowProtocol.AwaitResult;
import io.actormesh.runtime.workflow.WorkflowProtocol.Cancel;
import io.actormesh.runtime.workflow.WorkflowProtocol.Command;
import io.actormesh.runtime.workflow.WorkflowProtocol.GetStatus;
import io.actormesh.runtime.workflow.WorkflowProtocol.Retry;
import io.actormesh.runtime.workflow.WorkflowProtocol.SignalReply;
import io.actormesh.runtime.workflow.WorkflowProtocol.Start;
import java.util.LinkedHashSet;
import java.util.List;

/** The HTTP routes for the instances of a workflow, for its lanes, or for both. */
public record WorkflowRoutes(Workflow<?> workflow, boolean instances, boolean lanes)
    implements IngressRoutes<Command> {

  /** Creates the routes here, so that the builder also loads without the ingress module. */
  public static ExposedService<Command> of(Workflow<?> workflow, boolean instances, boolean lanes) {
    return ExposedService.of(workflow.contract(), new WorkflowRoutes(workflow, instances, lanes));
  }

  @Override
  public void declare(RouteBuilder<Command> http) {
    http.withGrpcMethods();
    if (instances) {
      declareInstances(http);
    }
    // The hyphen keeps these paths apart from those of any instance.
    String lane = "/" + workflow.plan().name() + "/-/lanes/{id}";
    if (lanes && workflow.plan().lanes().isPresent()) {
      http.get(lane, GetLane.class)
          .put(lane + "/limits", LimitLane.class, route -> route.body("limits"))
          .delete(lane + "/limits", ResetLaneLimit.class)
          .post(lane + "/pause", PauseLane.class)
          .post(lane + "/resume", ResumeLane.class);
    }
    if (lanes && workflow.plan().hasRetries()) {
      http.get(lane + "/failed", ListFailed.class)
          .post(lane + "/failed/retry", RetryFailed.class, route -> route.status(202));
    }
  }

  private void declareInstances(RouteBuilder<Command> http) {
    String instance = "/" + workflow.plan().name() + "/{id}";
    http.put(instance, Start.class, route -> route.body("state").status(202).errorStatus(409))
        .get(instance, GetStatus.class, RouteOptions::notFoundIfEmpty)
        .get(instance + "/result", AwaitResult.class, route -> route.errorStatus(404))
        .post(instance + "/cancel", Cancel.class, RouteOptions::notFoundIfEmpty);
    if (workflow.plan().hasRetries()) {
      http.post(instance + "/retry", Retry.class, RouteOptions::notFoundIfEmpty);
    }
    for (PlannedStep step : workflow.plan().steps()) {
      if (step.work() instanceof PlannedStep.Wait) {
        for (String name : new LinkedHashSet<>(List.of(step.name(), step.id()))) {
          http.postVariant(
              instance + "/signals/" + name,
              workflow
                  .contract()
                  .operation(WorkflowProtocol.signalOperation(step.id()))
                  .orElseThrow(),
              route ->
                  route
                      .body("value")
                      .status(SignalReply.Accepted.class, 204)
                      .status(SignalReply.NotStarted.class, 404)
                      .status(SignalReply.Conflict.class, 409)
                      .status(SignalReply.TooLate.class, 410));
        }
      }
    }
  }
}
