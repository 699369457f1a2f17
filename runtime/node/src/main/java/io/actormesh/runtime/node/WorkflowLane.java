package io.actormesh.runtime.node;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.lane.Lane;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.lane.LaneStatus;
import io.actormesh.runtime.workflow.LaneProtocol.GetLane;
import io.actormesh.runtime.workflow.LaneProtocol.LimitLane;
import io.actormesh.runtime.workflow.LaneProtocol.PauseLane;
import io.actormesh.runtime.workflow.LaneProtocol.ResetLaneLimit;
import io.actormesh.runtime.workflow.LaneProtocol.ResumeLane;
import io.actormesh.runtime.workflow.WorkflowProtocol.Command;
import java.util.concurrent.CompletableFuture;

/** A lane of a workflow, whose methods call the workflow's service. */
record WorkflowLane(ServiceClient<Command> client, String name) implements Lane {
  @Override
  public CompletableFuture<LaneStatus> status() {
    return client.ask(GetLane::new, name);
  }

  @Override
  public CompletableFuture<LaneStatus> limit(LaneLimits limits) {
    return client.ask(LimitLane::new, name, requireNonNull(limits, "limits"));
  }

  @Override
  public CompletableFuture<LaneStatus> resetLimit() {
    return client.ask(ResetLaneLimit::new, name);
  }

  @Override
  public CompletableFuture<LaneStatus> pause() {
    return client.ask(PauseLane::new, name);
  }

  @Override
  public CompletableFuture<LaneStatus> resume() {
    return client.ask(ResumeLane::new, name);
  }
}
