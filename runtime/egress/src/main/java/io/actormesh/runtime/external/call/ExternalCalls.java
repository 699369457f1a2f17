package io.actormesh.runtime.external.call;

import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.client.Clients;
import io.actormesh.runtime.client.DeliveryStep;
import io.actormesh.runtime.client.DestinationCalls;
import io.actormesh.runtime.client.ExternalDestination;
import io.actormesh.runtime.client.MeshFuture;
import io.actormesh.runtime.client.Outcome;
import io.actormesh.runtime.client.RequestBinding;
import io.actormesh.runtime.client.StepReplies;
import io.actormesh.runtime.client.TargetProtocol;
import io.actormesh.runtime.external.http.UpstreamRequest;
import io.actormesh.runtime.external.http.UpstreamResponse;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.replay.WorkflowStepScope;
import org.jspecify.annotations.Nullable;

/**
 * Sends HTTP requests to one external service. Thread-safe.
 *
 * <p>A call tries another instance after it has waited 1 second for a connection, or 1.5 times as
 * long as that instance's previous connection took if that is longer. It does so at most {@code
 * max-attempts} - 1 times, without using up an attempt, and the connection is still established for
 * later calls. The timeout of a health check starts when its request is sent.
 *
 * <p>A connection takes no further requests once its host name resolves to other addresses, which
 * the JVM caches for {@code networkaddress.cache.ttl}. If a request times out without any frame
 * from the server, its HTTP/2 connection is avoided until the server answers a probe. After 20
 * seconds without an answer, its streams fail with {@code MESH-ENDPOINT-LOST}.
 *
 * <p>Each new connection asks the default {@code ProxySelector}, which must not block, for the
 * server name with {@code https}, and otherwise for the endpoint's address. Cleartext HTTP/1.1
 * requests are sent to a proxy in absolute form. If the proxy does not respond to {@code CONNECT}
 * with 200, or the tunnel fails otherwise, the call has not started.
 */
public final class ExternalCalls extends DestinationCalls<ExternalExchange, UpstreamResponse> {
  public ExternalCalls(ExternalDestination destination, Clients clients) {
    super(destination, clients);
  }

  /**
   * Sends a request. The future completes with any response, regardless of its status, or fails
   * with a {@link MeshFailure}. The deadline applies until the response is delivered; the receiver
   * of a streamed body must subscribe to it or cancel it. Canceling the future aborts the request.
   *
   * <p>A streamed request body is not canceled if the call fails before the body is subscribed to.
   */
  public MeshFuture<UpstreamResponse> send(ExternalRequest request, CallOptions options) {
    return send(request, options, null, RequestBinding.INTERNAL, DeliveryStep.UNNAMED);
  }

  /**
   * Sends a request on behalf of a hosted service.
   *
   * @param owner the caller of a call that has no parent call, or null to use the node's name
   */
  public MeshFuture<UpstreamResponse> send(
      ExternalRequest request,
      CallOptions options,
      @Nullable String owner,
      RequestBinding binding,
      DeliveryStep step) {
    ExternalRequest sent = step.name() == null ? request : asStep(request, step.name(), binding);
    return start(
        new ExternalExchange(sent, false),
        request.operation(),
        request.http().idempotent(),
        options,
        owner,
        binding,
        step.name() == null ? step : step.comparing(null, StepRequests.of(sent)));
  }

  private static ExternalRequest asStep(
      ExternalRequest request, String name, RequestBinding binding) {
    DeliveryScope scope = DeliveryStep.scopeOf(binding);
    WorkflowStepScope workflow = scope == null ? null : scope.workflowStep();
    if (workflow == null) {
      return StepRequests.withHashedBody(request, chunk -> {});
    }
    ExternalRequest keyed = StepRequests.withIdempotencyKey(request, workflow.idempotencyKey(name));
    if (request.isSafe()) {
      return StepRequests.withHashedBody(keyed, chunk -> {});
    }
    ExternalRequest step =
        StepRequests.withHashedBody(keyed, new KeySearch(workflow.effects(), request.http()));
    if (step.http().stream() instanceof StepBody body) {
      workflow.effects().onStreamedContent(body::hash);
    }
    return step;
  }

  @Override
  protected boolean isSafe(ExternalExchange message) {
    return message.request().isSafe();
  }

  @Override
  protected @Nullable StepReplies stepReplies(ExternalExchange message) {
    return message.request().http().aggregateLimit() == UpstreamRequest.STREAM_RESPONSE
        ? null
        : new StoredResponses(message);
  }

  @Override
  protected TargetProtocol protocol(ExternalDestination service, String operation) {
    return new ExternalProtocol(
        service.discovery(), service.gate().ofExternal(service(), operation));
  }

  @Override
  protected @Nullable UpstreamResponse responseOf(ExternalExchange message, Outcome outcome) {
    return outcome.reply() == null
        ? message.takeErrorResponse()
        : (UpstreamResponse) outcome.reply();
  }

  @Override
  protected void discard(UpstreamResponse response) {
    ExternalExchange.discard(response);
  }
}
