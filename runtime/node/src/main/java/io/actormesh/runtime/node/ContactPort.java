package io.actormesh.runtime.node;

import static java.util.Objects.requireNonNull;

import io.actormesh.membership.formation.ContactRoute;
import io.actormesh.membership.formation.HostPort;
import io.actormesh.runtime.stream.HttpThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.stream.javadsl.Flow;

/**
 * A dedicated port for cluster bootstrap requests, used when the admin port cannot serve them.
 * Bootstrap requests are sent in plaintext and without a token, so they cannot use an HTTPS admin
 * port. The port is closed when the actor system terminates.
 */
final class ContactPort {

  private static final HttpResponse UNAVAILABLE =
      HttpResponse.create().withStatus(StatusCodes.SERVICE_UNAVAILABLE);

  private ContactPort() {}

  /**
   * Binds the bootstrap port.
   *
   * @param bindHost the local address to bind to
   * @param contact the address that other nodes connect to; port 0 selects a free port
   * @return a stage that completes with the contact host and the bound port
   */
  static CompletionStage<HostPort> open(ActorSystem<?> system, String bindHost, HostPort contact) {
    AtomicReference<Function<HttpRequest, CompletionStage<HttpResponse>>> handler =
        new AtomicReference<>(ignored -> CompletableFuture.completedStage(UNAVAILABLE));
    return Http.get(system)
        .newServerAt(bindHost, contact.port())
        .withMaterializer(HttpThreads.ADMIN.materializer(system))
        .bindFlow(
            Flow.of(HttpRequest.class)
                .mapAsync(1, request -> requireNonNull(handler.get()).apply(request)))
        .thenApply(
            binding -> {
              HostPort bound = new HostPort(contact.host(), binding.localAddress().getPort());
              handler.set(ContactRoute.open(system, bound));
              return bound;
            });
  }
}
