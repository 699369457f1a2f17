package io.actormesh.runtime.workflow;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.tracing.Tracing;
import io.actormesh.runtime.workflow.WorkflowProtocol.Command;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;

/** The services of a node that the engine needs to run the tasks of one workflow. */
public interface WorkflowHost {

  /** Returns the application's clock. */
  InstantSource clock();

  /** Returns the node's tracing, or null if it is disabled. */
  @Nullable Tracing tracing();

  /**
   * Returns a client for bookkeeping calls to the workflow's service. They continue the trace of
   * the parent, but have their own deadline, and no policy refuses them. Their callbacks run on the
   * replying thread, and must not block.
   */
  ServiceClient<Command> client(CallContext parent);

  /**
   * Schedules the reminder that ends the wait or delay of a turn, and replaces an earlier one.
   *
   * @param lane the lane of the instance, if it has one
   */
  CompletionStage<Done> remind(
      CallContext parent, String id, long turn, Optional<String> lane, Instant time);

  CompletionStage<Done> cancelReminder(CallContext parent, String id);

  /**
   * Returns the second argument of an action.
   *
   * @param reason the reason for the compensation, or an empty string
   * @param attempt the number of the attempt, from 1
   */
  Object stepContext(
      CallContext parent, String id, String step, Supplier<String> key, String reason, int attempt);
}
