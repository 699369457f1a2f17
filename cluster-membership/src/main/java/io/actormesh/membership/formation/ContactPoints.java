package io.actormesh.membership.formation;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.membership.logging.Untraced;
import io.actormesh.runtime.time.Timers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.settings.ConnectionPoolSettings;
import scala.concurrent.duration.FiniteDuration;

/** Queries the contact points of other nodes over HTTP for their cluster addresses. */
final class ContactPoints {

  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final long MAX_BYTES = 1 << 20;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final ActorSystem<?> system;

  ContactPoints(ActorSystem<?> system) {
    this.system = system;
  }

  /**
   * Returns pool settings without retries or backoff, because each lookup repeats the request
   * anyway. The settings are created on demand, because a node that uses a seed list may not have
   * Pekko HTTP on its class path.
   */
  private ConnectionPoolSettings noRetrySettings() {
    return ConnectionPoolSettings.create(Adapter.toClassic(system))
        .withMaxRetries(0)
        .withBaseConnectionBackoff(FiniteDuration.Zero());
  }

  /**
   * Returns the cluster address of the node at the given contact point. Fails if the node does not
   * respond.
   */
  CompletionStage<Address> clusterAddress(HostPort admin) {
    String uri = "http://" + admin + "/" + ContactRoute.PATH + "/seed-nodes";
    Http http = Http.get(system);
    CompletionStage<Address> address =
        Untraced.call(
                () ->
                    http.singleRequest(
                        HttpRequest.create(uri),
                        http.defaultClientHttpsContext(),
                        noRetrySettings(),
                        Adapter.toClassic(system).log()))
            .thenCompose(
                response ->
                    response.entity().withSizeLimit(MAX_BYTES).toStrict(TIMEOUT.toMillis(), system))
            .thenApply(ContactPoints::parseSelfNode);
    return Timers.system().orTimeout(address.toCompletableFuture(), TIMEOUT);
  }

  private static Address parseSelfNode(HttpEntity.Strict body) {
    try {
      String self = JSON.readTree(body.getData().toArray()).path("selfNode").asText();
      return AddressFromURIString.parse(self);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
