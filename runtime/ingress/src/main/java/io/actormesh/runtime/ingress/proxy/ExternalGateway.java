package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.client.limit.CallerBytes;
import io.actormesh.runtime.client.limit.RemainingQuota;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.external.call.ExternalCalls;
import io.actormesh.runtime.ingress.request.CallGateway;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Provides the ingress with the limits and priorities of one external service. */
record ExternalGateway(ExternalCalls calls) implements CallGateway {

  @Override
  public <C> CompletionStage<Object> call(
      ServiceContract<C> contract, Operation<C> operation, C message, CallOptions options) {
    throw new UnsupportedOperationException("An external service has no contract");
  }

  @Override
  public Priority priority(String service, String operation, CallOptions options) {
    return calls.priority(operation, options);
  }

  @Override
  public @Nullable RemainingQuota remainingQuota(String service, int flow) {
    return calls.remainingQuota(flow);
  }

  @Override
  public @Nullable CallerBytes callerBytes(String service, int flow) {
    return calls.byteLimiter(flow);
  }
}
