package io.actormesh.runtime.remote;

import static java.util.Objects.requireNonNull;

import io.actormesh.router.EndpointState;
import io.actormesh.runtime.access.OperationAccess;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.link.Link;
import io.actormesh.runtime.link.LinkFailure;
import io.actormesh.runtime.link.LinkState;
import io.actormesh.runtime.link.OperationKey;
import io.actormesh.runtime.link.OutboundCall;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RemoteCompletion;
import io.actormesh.runtime.link.RemoteFailure;
import io.actormesh.runtime.policy.AccessPolicy;
import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** The link to an ingress of another cluster. Each attempt is one HTTP/2 request. Thread-safe. */
final class RemoteLink implements Link {

  private final RemoteIngress ingress;
  private final RemoteEnvironment environment;
  private final Map<OperationKey, OperationAccess> access = new ConcurrentHashMap<>();
  private final Map<OutboundCall, RemoteAttempt> inFlight = new ConcurrentHashMap<>();

  RemoteLink(RemoteIngress ingress, RemoteEnvironment environment) {
    this.ingress = ingress;
    this.environment = environment;
  }

  @Override
  public void send(OutboundCall call) {
    EventLoop current = environment.loops().current();
    EventLoop loop = current == null ? environment.loops().next() : current;
    Refusal denial = denial(call);
    if (denial != null) {
      reject(call, denial, loop);
      return;
    }
    Runnable onFinished = () -> inFlight.remove(call);
    RemoteAttempt request =
        call.hasStreams()
            ? new RemoteStreamRequest(call, loop, ingress, environment, onFinished)
            : new RemoteRequest(call, loop, ingress, environment, onFinished);
    ByteBuf payload = requireNonNull(call.takePayload());
    inFlight.put(call, request);
    try {
      request.loop().execute(() -> request.send(payload));
    } catch (RejectedExecutionException stopped) {
      payload.release();
      request.abort(LinkFailure.CLOSED, "This node has stopped");
    }
  }

  /**
   * Applies this cluster's access rules. A host normally applies them, so a caller that they deny
   * would otherwise gain access whenever the service fails over.
   */
  private @Nullable Refusal denial(OutboundCall call) {
    AccessPolicy policy = environment.policies().of(call.key().service()).current().access();
    return access
        .computeIfAbsent(call.key(), key -> environment.access().of(key.service(), key.operation()))
        .externalRefusal(policy, call.caller(), call.identity());
  }

  private static void reject(OutboundCall call, Refusal denial, EventLoop loop) {
    requireNonNull(call.takePayload()).release();
    Runnable fail =
        () ->
            new RemoteCompletion(call)
                .fail(RemoteFailure.of(FailureCode.FORBIDDEN, Started.NO, denial.detail()));
    try {
      loop.execute(fail);
    } catch (RejectedExecutionException stopped) {
      fail.run();
    }
  }

  @Override
  public void recall(OutboundCall call) {
    RemoteAttempt request = inFlight.get(call);
    if (request != null) {
      execute(request, request::recall);
    }
  }

  /**
   * Fails the open streams, and the calls in flight as possibly started, so that they do not wait
   * for their deadlines.
   */
  void failCallsInFlight(String detail) {
    inFlight
        .values()
        .forEach(request -> execute(request, () -> request.abort(LinkFailure.SILENT, detail)));
  }

  private static void execute(RemoteAttempt request, Runnable task) {
    try {
      request.loop().execute(task);
    } catch (RejectedExecutionException stopped) {
      // The loop has closed its connections, which has completed the call.
    }
  }

  @Override
  public LinkState state() {
    return ingress.status().state() == EndpointState.UNAVAILABLE ? LinkState.DOWN : LinkState.UP;
  }
}
