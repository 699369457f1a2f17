package io.actormesh.runtime.client;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.Started;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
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

  private final Supplier<Optional<String>> missingMajority;

  public MajorityCheck(ClientEnvironment.Routing routing) {
    this.missingMajority = routing.missingMajority();
  }

  /** Returns whether the call must fail instead of being sent or waiting. */
  public boolean rejects(Call<?> call) {
    return call.target.route().isStateful() && lacksMajority() && !isBufferedTell(call);
  }

  /** Fails the call, unless it has already completed. */
  public void fail(Call<?> call) {
    // The majority may have returned since the check.
    String cause = missingMajority.get().orElse("This node had no majority.");
    String message = cause + " Singletons, keyed services and topics require a majority.";
    call.fail(FailureCode.NO_MAJORITY, Started.NO, message, RETRY_AFTER);
  }

  /** Returns the likely cause if a call finds no endpoint, or an empty string with a majority. */
  public String explainMissingEndpoint() {
    return lacksMajority()
        ? "This node has no majority, so it may not know all hosts, and cannot call singletons or keyed services."
        : "";
  }

  boolean lacksMajority() {
    return missingMajority.get().isPresent();
  }

  /**
   * Returns whether the call is a one-way message of the {@link TellBuffer}. Its sender would not
   * learn of a failure, so it waits until its deadline.
   */
  private static boolean isBufferedTell(Call<?> call) {
    return call.given.ordered() && call.target.operation().oneWay();
  }
}
