package io.actormesh.manual;

import io.actormesh.runtime.external.ExternalClient;
import io.actormesh.runtime.external.ExternalReply;
import io.actormesh.runtime.node.ServiceClients;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;

/** The code of docs/how-to/external-services.md. */
@SuppressWarnings("FutureReturnValueIgnored")
final class ExternalServicesSnippets {

  void send(ServiceClients clients, ActorRef<?> replyTo, String json) {
    ExternalClient billing = clients.onBehalfOf(replyTo).external("billing");
    billing.send("/invoices/7", HttpRequest.Builder::GET).thenApply(ExternalReply::text);
    billing.send(
        "/invoices",
        request ->
            request.header("Content-Type", "application/json").POST(BodyPublishers.ofString(json)),
        Duration.ofSeconds(2));
  }
}
