package io.actormesh.runtime.client;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.Started;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The check that fails calls to singleton and keyed services while this node has no majority. No
 * failover can complete in that state, so waiting would only consume the caller's deadline.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class MajorityCheck {

  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  /** The cause. It omits the missing nodes' addresses, because the ingress sends it to clients. */
  private static final String MESSAGE =
      "This node cannot reach a majority of the mesh's nodes, which singletons, keyed services and"
          + " topics require.";

  private final BooleanSupplier lacksMajority;

  public MajorityCheck(ClientEnvironment.Routing routing) {
    this.lacksMajority = routing.lacksMajority();
  }

  /** Returns whether the call must fail instead of being sent or waiting. */
  public boolean rejects(Call<?> call) {
    return call.target.route().isStateful() && lacksMajority() && !isBufferedTell(call);
  }

  /** Fails the call, unless it has already completed. */
  public void fail(Call<?> call) {
    call.fail(FailureCode.NO_MAJORITY, Started.NO, MESSAGE, RETRY_AFTER);
  }

  /** Returns the likely cause if a call finds no endpoint, or an empty string with a majority. */
  public String explainMissingEndpoint() {
    return lacksMajority()
        ? "This node has no majority, so it may not know all hosts, and cannot call singletons or keyed services."
        : "";
  }

  boolean lacksMajority() {
    return lacksMajority.getAsBoolean();
  }

  /**
   * Returns whether the call is a one-way message of the {@link TellBuffer}. Its sender would not
   * learn of a failure, so it waits until its deadline.
   */
  private static boolean isBufferedTell(Call<?> call) {
    return call.given.ordered() && call.target.operation().oneWay();
  }
}
