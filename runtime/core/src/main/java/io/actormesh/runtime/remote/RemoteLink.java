package io.actormesh.runtime.remote;

import static java.util.Objects.requireNonNull;

import io.actormesh.router.EndpointState;
import io.actormesh.runtime.link.Link;
import io.actormesh.runtime.link.LinkFailure;
import io.actormesh.runtime.link.LinkState;
import io.actormesh.runtime.link.OutboundCall;
import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;

/** The link to an ingress of another cluster. Each attempt is one HTTP/2 request. Thread-safe. */
final class RemoteLink implements Link {

  private final RemoteIngress ingress;
  private final RemoteEnvironment environment;
  private final Map<OutboundCall, RemoteRequest> inFlight = new ConcurrentHashMap<>();

  RemoteLink(RemoteIngress ingress, RemoteEnvironment environment) {
    this.ingress = ingress;
    this.environment = environment;
  }

  @Override
  public void send(OutboundCall call) {
    EventLoop current = environment.loops().current();
    RemoteRequest request =
        new RemoteRequest(
            call,
            current == null ? environment.loops().next() : current,
            ingress,
            environment,
            () -> inFlight.remove(call));
    ByteBuf payload = requireNonNull(call.takePayload());
    inFlight.put(call, request);
    try {
      request.loop().execute(() -> request.send(payload));
    } catch (RejectedExecutionException stopped) {
      payload.release();
      request.abort(LinkFailure.CLOSED, "This node has stopped");
    }
  }

  @Override
  public void recall(OutboundCall call) {
    RemoteRequest request = inFlight.get(call);
    if (request != null) {
      execute(request, request::recall);
    }
  }

  /**
   * Fails the calls in flight as possibly started, so that they do not wait for their deadlines.
   */
  void failCallsInFlight(String detail) {
    inFlight
        .values()
        .forEach(request -> execute(request, () -> request.abort(LinkFailure.SILENT, detail)));
  }

  private static void execute(RemoteRequest request, Runnable task) {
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
