package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.client.Clients;
import io.actormesh.runtime.client.limit.CallerBytes;
import io.actormesh.runtime.client.limit.RemainingQuota;
import io.actormesh.runtime.codec.MessageValidator;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.throttle.Decision.Refused;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The interface through which the ingress calls services. Tests replace it with a fake. */
@FunctionalInterface
public interface CallGateway {

  /** Creates a gateway that calls services through the given clients of a node. */
  static CallGateway of(Clients clients) {
    return of(clients, () -> true);
  }

  /** Creates a gateway that also reports whether its node is ready. */
  static CallGateway of(Clients clients, BooleanSupplier nodeReady) {
    return new ClientGateway(clients, nodeReady);
  }

  /**
   * Calls an operation. Implementations must not block.
   *
   * @param message the operation's message, without a reply reference
   * @param options the deadline, priority, caller and trace context; {@code inline} is set so that
   *     the stage completes on the thread that delivers the reply
   * @return a stage that completes with the reply (unwrapped if it is a {@code StatusReply}) or
   *     with {@code Done} once a one-way message is acknowledged, or that fails with a {@link
   *     io.actormesh.runtime.failure.MeshFailure}
   */
  <C> CompletionStage<Object> call(
      ServiceContract<C> contract, Operation<C> operation, C message, CallOptions options);

  /** Returns the enforcement of the constraints of messages. */
  default MessageValidator validator() {
    return MessageValidator.DEFAULT;
  }

  /** Returns whether this node is ready for traffic. Must not block. */
  default boolean isNodeReady() {
    return true;
  }

  /** Returns whether a service has an endpoint that accepts calls from this node. */
  default boolean isAvailable(String service) {
    return true;
  }

  /**
   * Returns the priority that a call would have, as far as it can be determined without the call's
   * message.
   */
  default Priority priority(String service, String operation, CallOptions options) {
    return options.priority() == null ? Priority.NORMAL : options.priority();
  }

  /**
   * Returns the caller's remaining request quota for a service, or null if the service has no
   * per-caller rate limit.
   *
   * @param flow the key that identifies the caller; see {@link CallOptions#flow}
   */
  default @Nullable RemainingQuota remainingQuota(String service, int flow) {
    return null;
  }

  /**
   * Returns the meter for the bytes that a caller exchanges with a service, or null if the service
   * has no byte rate limit.
   *
   * @param flow the key that identifies the caller; see {@link CallOptions#flow}
   */
  default @Nullable CallerBytes callerBytes(String service, int flow) {
    return null;
  }

  /** Admits a request that is not a call; see {@link Clients#admit}. */
  default Runnable admit(
      String service, CallOptions options, Function<Refused, RuntimeException> rejected) {
    return () -> {};
  }

  /**
   * Explains how a call would be routed, without making the call. The result contains only strings,
   * numbers, lists and maps, and is empty if no explanation is available.
   */
  default <C> Map<String, Object> explain(
      ServiceContract<C> contract, Operation<C> operation, C message, CallOptions options) {
    return Map.of();
  }

  /** Returns whether the name belongs to an external service. */
  default boolean isExternal(String service) {
    return false;
  }

  /** Returns whether any host of a service deduplicates an operation. */
  default boolean deduplicates(String service, String operation) {
    return false;
  }

  /** Returns the deadline of a call whose client sets none, or zero if it is unknown. */
  default Duration deadline(String service, String operation) {
    return Duration.ZERO;
  }
}
