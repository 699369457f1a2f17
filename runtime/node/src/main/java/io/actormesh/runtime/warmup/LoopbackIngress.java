package io.actormesh.runtime.warmup;

import io.actormesh.runtime.client.ClientEnvironment;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.connection.ConnectionLimits;
import io.actormesh.runtime.ingress.observe.IngressObserver;
import io.actormesh.runtime.ingress.request.AdminTokens;
import io.actormesh.runtime.ingress.request.ApiDeclarations;
import io.actormesh.runtime.ingress.request.CallGateway;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.IngressWiring;
import io.actormesh.runtime.ingress.request.PropagatedNames;
import io.actormesh.runtime.ingress.server.Ingress;
import io.actormesh.runtime.policy.SessionPolicy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** An ingress on the loopback interface that exposes {@link EchoService}. */
final class LoopbackIngress {

  private static final int MAX_CONNECTIONS = 32;

  private final Ingress ingress;

  private LoopbackIngress(Ingress ingress) {
    this.ingress = ingress;
  }

  /**
   * Starts the ingress on an ephemeral port.
   *
   * @param settings the node's ingress settings, which are applied without TLS and access rules
   */
  static CompletionStage<LoopbackIngress> open(
      WarmUp.Node node, IngressSettings settings, LoopbackMesh mesh) {
    ClientEnvironment.Node localNode = node.clients().node();
    IngressWiring wiring =
        new IngressWiring(
            node.loops(),
            localNode.name(),
            CallGateway.of(mesh.clients()),
            IngressObserver.into(mesh.metrics()),
            localNode.timers(),
            InstantSource.system(),
            localNode.random(),
            () -> PropagatedNames.NONE,
            service -> SessionPolicy.NONE,
            AdminTokens.NONE,
            null,
            null,
            null,
            ApiDeclarations.NONE);
    IngressSettings loopbackSettings =
        new IngressSettings(
            new IngressSettings.Listener(
                LoopbackMesh.HOST, 0, settings.listener().http2(), Optional.empty()),
            settings.requests(),
            new ConnectionLimits(
                MAX_CONNECTIONS,
                settings.connections().headTimeout(),
                settings.connections().idleTimeout(),
                settings.connections().minReadRate()),
            settings.drain(),
            settings.stream(),
            IngressSecurity.OFF,
            settings.api(),
            settings.http());
    ExposedService<?> echo =
        ExposedService.of(
            EchoService.CONTRACT,
            http ->
                http.withDefaultRoutes()
                    .get("/find", EchoService.Find.class)
                    .get("/find/{name}", EchoService.Find.class));
    return Ingress.start(node.system(), loopbackSettings, List.of(echo), wiring)
        .thenApply(LoopbackIngress::new);
  }

  /** Creates a client with a dedicated connection. */
  Requester client() {
    return new LoopbackClient(ingress.port());
  }

  CompletionStage<?> close() {
    return ingress.terminate(Duration.ZERO);
  }
}
