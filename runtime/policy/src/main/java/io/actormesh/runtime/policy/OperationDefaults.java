package io.actormesh.runtime.policy;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The defaults that a contract sets for an operation. They override {@code services.default} and
 * are overridden by the configuration of the specific service or operation.
 *
 * @param service the service's name
 * @param operation the operation's name
 * @param deadline the deadline, or empty if the contract does not set one
 * @param priority the priority, or empty if the contract does not set one
 * @param idempotent whether the contract declares the operation idempotent
 * @param unary whether the operation has exactly one reply and no streams
 */
public record OperationDefaults(
    String service,
    String operation,
    Optional<Duration> deadline,
    Optional<Priority> priority,
    boolean idempotent,
    boolean unary) {

  /** Returns the defaults of each operation of a contract. */
  public static List<OperationDefaults> of(ServiceContract<?> contract) {
    return contract.operations().stream()
        .map(
            operation ->
                new OperationDefaults(
                    contract.name(),
                    operation.name(),
                    operation.deadline(),
                    operation.priority(),
                    operation.idempotent(),
                    isUnary(operation)))
        .toList();
  }

  /** Returns whether the operation has exactly one reply and no streams. */
  public static boolean isUnary(Operation<?> operation) {
    return !operation.oneWay() && !operation.streamsReply() && !operation.streamsArgument();
  }

  /** Returns whether the contract sets any policy value for the operation. */
  boolean setsValues() {
    return idempotent || deadline.isPresent() || priority.isPresent();
  }

  /** Creates the defaults for an operation whose contract sets no values. */
  public static OperationDefaults of(String service, String operation) {
    return new OperationDefaults(
        service, operation, Optional.empty(), Optional.empty(), false, true);
  }
}
