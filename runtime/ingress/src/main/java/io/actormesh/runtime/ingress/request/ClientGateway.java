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

/**
 * A gateway that sends calls through the node's service clients, so that they follow the same call
 * path as calls from actors.
 */
record ClientGateway(Clients clients, BooleanSupplier nodeReady) implements CallGateway {

  @Override
  public <C> CompletionStage<Object> call(
      ServiceContract<C> contract, Operation<C> operation, C message, CallOptions options) {
    return clients.client(contract).call(operation, message, options);
  }

  @Override
  public MessageValidator validator() {
    return clients.validator();
  }

  @Override
  public boolean isNodeReady() {
    return nodeReady.getAsBoolean();
  }

  @Override
  public boolean isAvailable(String service) {
    return clients.isAvailable(service);
  }

  @Override
  public Priority priority(String service, String operation, CallOptions options) {
    return clients.priority(service, operation, options);
  }

  @Override
  public @Nullable RemainingQuota remainingQuota(String service, int flow) {
    return clients.remainingQuota(service, flow);
  }

  @Override
  public @Nullable CallerBytes callerBytes(String service, int flow) {
    return clients.byteLimiter(service, flow);
  }

  @Override
  public <C> Map<String, Object> explain(
      ServiceContract<C> contract, Operation<C> operation, C message, CallOptions options) {
    return clients.client(contract).explain(operation, message, options).toMap();
  }

  @Override
  public Runnable admit(
      String service, CallOptions options, Function<Refused, RuntimeException> rejected) {
    return clients.admit(service, options, rejected);
  }

  @Override
  public boolean isExternal(String service) {
    return clients.isExternal(service);
  }

  @Override
  public boolean deduplicates(String service, String operation) {
    return clients.deduplicates(service, operation);
  }

  @Override
  public Duration deadline(String service, String operation) {
    return clients.deadline(service, operation);
  }
}
