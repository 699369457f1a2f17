package io.actormesh.runtime.ingress.cluster;

import io.actormesh.runtime.config.RemoteClusterSettings;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.IngressWiring;
import io.actormesh.runtime.link.OperationKey;
import io.actormesh.runtime.policy.PublishedPolicy;
import io.actormesh.runtime.remote.ClusterCall;
import io.actormesh.runtime.remote.ExportState;
import io.netty.buffer.ByteBuf;
import java.util.HashMap;
import java.util.Map;

/** The operations that other clusters can call. Thread-safe. */
final class ExportedOperations {

  private final Exports exports;
  private final Map<String, ExportedOperation<?>> operations = new HashMap<>();

  ExportedOperations(Exports exports, IngressWiring wiring) {
    this.exports = exports;
    exports.contracts().values().forEach(contract -> add(contract, wiring));
  }

  private <C> void add(ServiceContract<C> contract, IngressWiring wiring) {
    PublishedPolicy policy = exports.policies().of(contract.name());
    for (Operation<C> operation : contract.operations()) {
      operations.put(
          contract.name() + "/" + operation.name(),
          new ExportedOperation<>(contract, operation, policy, wiring));
    }
  }

  /** Reads the header of a call, or throws {@link InvalidRequestException} if it is malformed. */
  static ClusterCall decode(ByteBuf body) {
    try {
      return ClusterCall.decode(body);
    } catch (IllegalArgumentException e) {
      throw new InvalidRequestException(
          ProblemDetails.of(
              FailureCode.BAD_REQUEST,
              "Malformed call from another cluster: " + e.getMessage() + "."));
    }
  }

  /**
   * Returns the target of a call.
   *
   * @param streaming whether the caller's contract declares a stream for the operation
   * @throws MeshFailure if the cluster cannot call the operation
   */
  ExportedOperation<?> find(RemoteClusterSettings cluster, OperationKey key, boolean streaming) {
    if (!cluster.exports().contains(key.service())
        || !exports.contracts().containsKey(key.service())) {
      throw failure(
          FailureCode.NO_ROUTE,
          key,
          "The service is not exported to cluster "
              + cluster.name()
              + " (see "
              + cluster.section()
              + ".exports in the receiving cluster).");
    }
    if (exports.states().apply(key.service()) == ExportState.STATEFUL) {
      throw failure(
          FailureCode.NO_ROUTE,
          key,
          "The service is keyed or a singleton, so another cluster cannot call it.");
    }
    ExportedOperation<?> operation = operations.get(key.service() + "/" + key.operation());
    if (operation == null) {
      throw failure(
          FailureCode.UNKNOWN_OPERATION,
          key,
          "The receiving cluster's contract has no such operation.");
    }
    if (streaming != (operation.streamsArgument() || operation.streamsReply())) {
      throw failure(
          FailureCode.INCOMPATIBLE,
          key,
          "The operation has a stream in the contract of only one of the two clusters.");
    }
    return operation;
  }

  private static MeshFailure failure(FailureCode code, OperationKey key, String message) {
    return MeshFailure.of(FailureDetail.of(code, key.service(), key.operation(), message));
  }
}
