package io.actormesh.runtime.node.port;

import io.actormesh.membership.cluster.ClusterTlsEngines;
import io.actormesh.membership.formation.join.ContactRoute;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.runtime.stream.HttpThreads;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.ConnectionContext;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBuilder;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.stream.javadsl.Flow;

/**
 * A dedicated port for the discovery requests of other nodes, which have no admin token. It
 * requires the same mutual TLS as the cluster port, and closes when the actor system terminates.
 */
final class ContactPort {

  private ContactPort() {}

  /**
   * Binds the port.
   *
   * @param bindHost the local address to bind to
   * @param contact the address that other nodes connect to; port 0 selects a free port
   * @return a stage that completes with the contact host and the bound port
   */
  static CompletionStage<HostPort> open(ActorSystem<?> system, String bindHost, HostPort contact) {
    ServerBuilder server =
        Http.get(system)
            .newServerAt(bindHost, contact.port())
            .withMaterializer(HttpThreads.ADMIN.materializer(system));
    return ClusterTlsEngines.of(system.classicSystem())
        .map(
            engines ->
                ConnectionContext.httpsServer(
                    () -> engines.createServerSSLEngine(bindHost, contact.port())))
        .map(server::enableHttps)
        .orElse(server)
        .bindFlow(Flow.of(HttpRequest.class).map(request -> ContactRoute.respond(system, request)))
        .thenApply(binding -> new HostPort(contact.host(), binding.localAddress().getPort()));
  }
}
