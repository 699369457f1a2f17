package io.actormesh.runtime.client;

import static java.util.Objects.requireNonNull;

import io.actormesh.router.cluster.ServiceRoute;
import io.actormesh.router.resilience.RetryBudget;
import io.actormesh.runtime.client.diagnostics.CallStats;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.link.InlineLane;
import io.actormesh.runtime.link.OperationKey;
import io.actormesh.throttle.RemoteAdmissionLevel;
import java.util.List;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The state that all calls from this node to one operation share.
 *
 * @param contractOperation the operation, or null for an external service, which has no contract
 *     and therefore also no fields and no codec
 * @param fields the accessor for the message fields that policies refer to
 * @param groups tests whether this node belongs to a group that a policy names
 * @param key the identifier of the operation on a link, with the codec that every endpoint reads
 * @param ingressRoutes the operation's routes on this node's ingress, which limits can name
 * @param limits the limits that this node applies to its calls to the service
 * @param overload the overload level reported in the operation's replies
 * @param retries this node's retry budget for the service
 * @param waiting the queue of this node's calls that wait for an endpoint of the service
 * @param decisions the sampler that attaches routing decisions to failures
 * @param protocol the steps that depend on the kind of service
 * @param callbacks decides which thread runs the callbacks of the calls
 * @hidden
 */
@ApiStatus.Internal
public record OperationTarget<C>(
    @Nullable Operation<C> contractOperation,
    @Nullable MessageFields fields,
    Predicate<String> groups,
    OperationKey key,
    @Nullable WireFormats<C> wireFormats,
    ServiceRoute route,
    List<String> ingressRoutes,
    CallerLimits limits,
    RemoteAdmissionLevel overload,
    RetryBudget retries,
    WaitingCalls waiting,
    CallStats stats,
    RouteDecisionSampler decisions,
    ClientStreams streams,
    TargetProtocol protocol,
    InlineLane callbacks) {

  /** Creates the target for an operation of a contract. */
  public OperationTarget(
      Operation<C> operation,
      MessageFields fields,
      Predicate<String> groups,
      OperationKey key,
      WireFormats<C> formats,
      ServiceRoute route,
      List<String> ingressRoutes,
      CallerLimits limits,
      RemoteAdmissionLevel overload,
      RetryBudget retries,
      WaitingCalls waiting,
      CallStats stats,
      RouteDecisionSampler decisions,
      ClientStreams streams) {
    this(
        operation,
        fields,
        groups,
        key,
        formats,
        route,
        ingressRoutes,
        limits,
        overload,
        retries,
        waiting,
        stats,
        decisions,
        streams,
        ActorProtocol.INSTANCE,
        new InlineLane());
  }

  /** Returns the contract's operation. Must not be called for an external service. */
  public Operation<C> operation() {
    return requireNonNull(contractOperation);
  }

  /** Returns the operation's codecs. Must not be called for an external service. */
  WireFormats<C> formats() {
    return requireNonNull(wireFormats);
  }

  /** Returns {@code service/operation}, as used in span names. */
  public String path() {
    return key.service() + "/" + key.operation();
  }
}
