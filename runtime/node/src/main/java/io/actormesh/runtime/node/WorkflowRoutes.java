package io.actormesh.runtime.node;

import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.IngressRoutes;
import io.actormesh.runtime.ingress.RouteBuilder;
import io.actormesh.runtime.ingress.RouteOptions;
import io.actormesh.runtime.workflow.PlannedStep;
import io.actormesh.runtime.workflow.WorkflowProtocol;
import io.actormesh.runtime.workflow.WorkflowProtocol.AwaitResult;
import io.actormesh.runtime.workflow.WorkflowProtocol.Cancel;
import io.actormesh.runtime.workflow.WorkflowProtocol.Command;
import io.actormesh.runtime.workflow.WorkflowProtocol.GetStatus;
import io.actormesh.runtime.workflow.WorkflowProtocol.SignalReply;
import io.actormesh.runtime.workflow.WorkflowProtocol.Start;
import java.util.LinkedHashSet;
import java.util.List;

/** The HTTP routes of a workflow. */
record WorkflowRoutes(Workflow<?> workflow) implements IngressRoutes<Command> {

  /** Creates the routes here, so that the builder also loads without the ingress module. */
  static ExposedService<Command> of(Workflow<?> workflow) {
    return ExposedService.of(workflow.contract(), new WorkflowRoutes(workflow));
  }

  @Override
  public void declare(RouteBuilder<Command> http) {
    String instance = "/" + workflow.plan().name() + "/{id}";
    http.withGrpcMethods()
        .put(instance, Start.class, route -> route.body("state").status(202).errorStatus(409))
        .get(instance, GetStatus.class, RouteOptions::notFoundIfEmpty)
        .get(instance + "/result", AwaitResult.class, route -> route.errorStatus(404))
        .post(instance + "/cancel", Cancel.class, RouteOptions::notFoundIfEmpty);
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
