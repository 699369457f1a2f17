package io.actormesh.membership.formation.join;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.runtime.logging.Untraced;
import io.actormesh.runtime.time.Timers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.http.javadsl.ConnectionContext;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.HttpsConnectionContext;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.settings.ConnectionPoolSettings;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import scala.concurrent.duration.FiniteDuration;

/** Queries the contact points of other nodes for their cluster addresses. */
public final class ContactPoints {

  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final long MAX_BYTES = 1 << 20;
  static final ObjectMapper JSON = new ObjectMapper();

  private final ActorSystem<?> system;
  private final String scheme;
  private final HttpsConnectionContext context;

  /** The pool has no retries or backoff, because the next lookup repeats the request anyway. */
  private final ConnectionPoolSettings pool;

  /**
   * Creates a client, which needs Pekko HTTP on the class path.
   *
   * @param tls the engines of the cluster port, or empty if the nodes use cleartext
   */
  public ContactPoints(ActorSystem<?> system, Optional<SSLEngineProvider> tls) {
    this.system = system;
    this.scheme = tls.isPresent() ? "https://" : "http://";
    this.context =
        tls.map(engines -> ConnectionContext.httpsClient(engines::createClientSSLEngine))
            .orElseGet(() -> Http.get(system).defaultClientHttpsContext());
    this.pool =
        ConnectionPoolSettings.create(Adapter.toClassic(system))
            .withMaxRetries(0)
            .withBaseConnectionBackoff(FiniteDuration.Zero());
  }

  /** Queries a contact point. Fails if the node does not respond or is not authenticated. */
  CompletionStage<ContactReply> query(HostPort contact) {
    HttpRequest request = HttpRequest.create(scheme + contact + ContactRoute.SEED_NODES);
    CompletionStage<ContactReply> reply =
        Untraced.call(
                () ->
                    Http.get(system)
                        .singleRequest(request, context, pool, Adapter.toClassic(system).log()))
            .thenCompose(
                response ->
                    response.entity().withSizeLimit(MAX_BYTES).toStrict(TIMEOUT.toMillis(), system))
            .thenApply(ContactPoints::parse);
    return Timers.system().orTimeout(reply.toCompletableFuture(), TIMEOUT);
  }

  private static ContactReply parse(HttpEntity.Strict body) {
    try {
      ContactReply reply = JSON.readValue(body.getData().toArray(), ContactReply.class);
      // An invalid address must fail this query, and not the evaluation of all replies.
      var unused = HostPort.of(reply.address());
      return reply;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
