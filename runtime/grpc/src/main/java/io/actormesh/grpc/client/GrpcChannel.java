package io.actormesh.grpc.client;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.external.ExternalClient;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Creates channels through which the stubs that grpc-java generates use the mesh's call path, with
 * its discovery, load balancing, retries and limits. Requires {@code io.grpc:grpc-api}. A channel
 * is thread-safe and needs no shutdown.
 *
 * <pre>{@code
 * var rates = RatesGrpc.newFutureStub(GrpcChannel.of(clients.onBehalfOf(replyTo).external("rates")));
 * }</pre>
 *
 * <p>Streams, deadlines, cancellation and interceptors work as in grpc-java. A unary call without a
 * deadline gets the policy's. A streaming call has no default, because its response can follow a
 * long upload. If you configure {@code deadline}, it applies until the service responds. The policy
 * also replaces the stub's size limits, compression and wait-for-ready. A call with {@code
 * CallCredentials} fails, so add credentials with an interceptor.
 *
 * <p>A call to an actor needs no credentials, and sees the description of every failure.
 */
public final class GrpcChannel extends Channel {

  private final String service;
  private final ActorSystem<?> system;
  private final StubTransport transport;

  private GrpcChannel(String service, ActorSystem<?> system, StubTransport transport) {
    this.service = service;
    this.system = system;
    this.transport = transport;
  }

  /** Returns a channel to an external gRPC service. */
  public static Channel of(ExternalClient service) {
    return new GrpcChannel(service.service(), service.system(), new ExternalTransport(service));
  }

  /**
   * Returns a channel to a service of the mesh, which does not have to be exposed. Metadata becomes
   * the baggage of the call, except for {@code mesh-entity-key} and {@code idempotency-key}.
   *
   * <p>The metadata is limited to 64 KiB, which includes 32 bytes per entry. A call with more fails
   * with {@code RESOURCE_EXHAUSTED}.
   */
  public static Channel of(ServiceClient<?> service, ActorSystem<?> system) {
    return new GrpcChannel(
        service.contract().name(), system, new ActorTransport<>(service, system));
  }

  @Override
  public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
    return new StubCall<>(method, options, transport, system);
  }

  @Override
  public String authority() {
    return service;
  }
}
