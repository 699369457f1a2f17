package io.actormesh.runtime.entity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.actormesh.membership.registry.PeerActors;
import io.actormesh.runtime.access.CallOrigin;
import io.actormesh.runtime.access.StoredDataAccess;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.entity.EntityRequest.Reply;
import io.actormesh.runtime.entity.EntityRequest.Status;
import io.actormesh.runtime.failure.StageFailures;
import java.net.URLEncoder;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the {@link EntityRequest}s for the keyed services of this node. Thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class EntityServer {

  /** The name of the server's actor, which is the same on every node. */
  static final String NAME = "actormesh-entities";

  private static final Logger AUDIT = LoggerFactory.getLogger("actormesh.audit");

  private final Map<String, LocalEntities> services = new ConcurrentHashMap<>();

  private final Map<String, IncompleteErasures> erasures = new ConcurrentHashMap<>();
  private final StoredDataAccess access;

  private EntityServer(StoredDataAccess access) {
    this.access = access;
  }

  /** Starts the server. An actor system can have only one. */
  public static EntityServer start(ActorSystem<?> system, StoredDataAccess access) {
    EntityServer server = new EntityServer(access);
    var unused = PeerActors.serve(system, NAME, server::onRequest);
    return server;
  }

  /** Starts serving the requests for a service. */
  public void add(String service, LocalEntities entities) {
    services.put(service, entities);
  }

  /** Makes {@link #resumeErasures} include a service that has been added and stores its state. */
  public void watchErasures(String service, Ticker ticker) {
    erasures.put(
        service, new IncompleteErasures(service, requireNonNull(services.get(service)), ticker));
  }

  /** Continues the interrupted erasures, at most every few seconds. Does not block. */
  public void resumeErasures() {
    erasures.values().forEach(IncompleteErasures::poll);
  }

  private void onRequest(EntityRequest request) {
    boolean erases = request.action() == EntityRequest.Action.ERASE;
    Optional<IncompleteErasures> background =
        Optional.ofNullable(erases ? erasures.get(request.service()) : null);
    background.ifPresent(incomplete -> incomplete.onRequest(request.key()));
    var unused =
        CompletableFuture.completedStage(request)
            .thenCompose(this::serve)
            .exceptionally(EntityServer::failure)
            .thenAccept(
                reply -> {
                  background.ifPresent(
                      incomplete -> incomplete.onRequestEnded(request.key(), reply));
                  if (erases) {
                    auditErasure(request.service(), request.key(), request.origin(), reply);
                  }
                  request.replyTo().tell(reply);
                });
  }

  private CompletionStage<Reply> serve(EntityRequest request) {
    LocalEntities entities = services.get(request.service());
    if (entities == null) {
      return CompletableFuture.completedStage(
          Reply.failure(Status.MOVED, "The node does not host the service " + request.service()));
    }
    CallOrigin origin = request.origin();
    String denial =
        origin == null
            ? null
            : access.denial(request.service(), request.action().operation(), origin);
    return denial == null
        ? entities.serve(request)
        : CompletableFuture.completedStage(Reply.failure(Status.FORBIDDEN, denial));
  }

  static void auditErasure(String service, String key, @Nullable CallOrigin origin, Reply reply) {
    AUDIT.info(
        "who={} identity={} from={} ERASE {}/{} status={} deleted={}",
        origin == null ? "-" : origin.caller(),
        origin == null || origin.identity() == null
            ? "-"
            : URLEncoder.encode(origin.identity(), UTF_8),
        origin == null ? "-" : origin.node(),
        service,
        URLEncoder.encode(key, UTF_8),
        reply.continuesErasure() ? "IN_PROGRESS" : reply.status(),
        reply.count());
  }

  private static Reply failure(Throwable failure) {
    Throwable cause = StageFailures.unwrap(failure);
    Status status = cause instanceof IllegalArgumentException ? Status.INVALID : Status.FAILED;
    return Reply.failure(
        status, cause.getMessage() == null ? cause.toString() : cause.getMessage());
  }
}
