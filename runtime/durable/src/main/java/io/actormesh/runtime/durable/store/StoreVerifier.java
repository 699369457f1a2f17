package io.actormesh.runtime.durable.store;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.cluster.Membership;
import io.actormesh.membership.registry.PeerActors;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.config.StartRejectedException;
import io.actormesh.runtime.durable.DurableNode;
import io.actormesh.runtime.durable.partition.ShardingReplicator;
import io.actormesh.runtime.durable.store.StoreRequest.Reply;
import io.actormesh.runtime.durable.store.Verdict.Kind;
import io.actormesh.runtime.state.StoreMarkers;
import io.actormesh.runtime.state.StoreUnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.apache.pekko.Done;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats a node's {@link StoreVerification} until it succeeds, applies its verdicts, and serves
 * the requests of other nodes. A verified node has no timer. This class is thread-safe.
 */
public final class StoreVerifier implements AutoCloseable {

  /** The cluster role of the nodes that serve {@link StoreRequest}s. */
  public static final String ROLE = "actormesh-store-1";

  private static final Logger LOG = LoggerFactory.getLogger(StoreVerifier.class);

  private static final String ACTOR_NAME = "actormesh-store";
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

  private final DurableNode node;
  private final List<String> services;
  private final String location;
  private final Runnable shutDown;
  private final StoreMarkers markers;
  private final ClusterStorePeers peers;
  private final StoreVerification verification;
  private final CompletableFuture<Done> mayStart = new CompletableFuture<>();
  private volatile Verdict verdict = Verdict.UNDECIDED;
  private volatile boolean replicating;
  private volatile boolean closed;

  /**
   * Creates a verifier without accessing the database. Call it before the node joins.
   *
   * @param services the services whose state the node stores or reads
   * @param shutDown drains and stops the node
   */
  public StoreVerifier(
      DurableNode node,
      List<String> services,
      Membership membership,
      RandomGenerator random,
      Runnable shutDown) {
    NodeId id = Membership.nodeId(node.system());
    String marker = Long.toHexString(id.incarnation());
    boolean development = node.settings().profile() != NodeSettings.Profile.PROD;
    this.node = node;
    this.services = services;
    this.location = node.settings().state().toString();
    this.shutDown = shutDown;
    this.markers = node.state().store().orElseThrow().markers(node.settings().state(), marker);
    this.peers =
        new ClusterStorePeers(
            node.system(), membership, new PeerActors<>(node.system(), ACTOR_NAME), marker);
    this.verification =
        new StoreVerification(
            new StoreVerification.Self(id, services, location, development),
            markers,
            peers,
            random);
    var unused = PeerActors.<StoreRequest>serve(node.system(), ACTOR_NAME, this::onRequest);
  }

  /**
   * Starts the verification. The stage completes when the node may start its services: its database
   * is verified, or it is unavailable and no other host is verified.
   */
  public CompletionStage<Done> start() {
    if (services.stream().anyMatch(peers::hasEarlierRelease)) {
      LOG.info(
          "The state database {} is not compared with that of the other nodes, because some of them"
              + " run an earlier release.",
          location);
    }
    node.blocking().execute(this::attempt);
    return mayStart;
  }

  private void attempt() {
    if (closed || node.leaving().getAsBoolean()) {
      return;
    }
    if (verdict.kind() != Kind.MISMATCH) {
      try {
        report(verification.attempt());
      } catch (RuntimeException unusable) {
        if (mayStart.completeExceptionally(unusable)) {
          return;
        }
        report(new Verdict(Kind.UNAVAILABLE, String.valueOf(unusable.getMessage())));
      }
    }
    Kind kind = verdict.kind();
    if (kind == Kind.VERIFIED) {
      markers.trust(this::onMarkerLost);
      mayStart.complete(Done.getInstance());
      return;
    }
    if (kind == Kind.UNAVAILABLE) {
      mayStart.complete(Done.getInstance());
    }
    if ((kind == Kind.FAULTY || kind == Kind.MISMATCH) && leaveIfNeeded()) {
      return;
    }
    if (!mayStart.isDone() && !verdict.message().isEmpty() && !replicating) {
      replicating = true;
      node.services().forEach(service -> ShardingReplicator.start(node, service.name()));
    }
    node.timers().schedule(RETRY_INTERVAL, () -> node.blocking().execute(this::attempt));
  }

  /**
   * Stops a node that would otherwise harm the verified hosts, because it holds partitions or would
   * block their singletons. Any other node stays, so that its readiness probe shows the problem.
   */
  private boolean leaveIfNeeded() {
    if (mayStart.isDone()) {
      LOG.error("This node is shutting down, so that the other nodes take over its partitions.");
      shutDown.run();
      return true;
    }
    return peers.isNextSingletonHost()
        && mayStart.completeExceptionally(
            new StartRejectedException(
                "This node cannot use the state database of its mesh.",
                List.of(verdict.message()),
                null));
  }

  private void onMarkerLost() {
    report(Verdict.replaced(location));
    node.blocking().execute(this::attempt);
  }

  private void report(Verdict next) {
    String message = next.message();
    if (!message.isEmpty() && !message.equals(verdict.message()) && !closed) {
      if (next.kind() == Kind.MISMATCH) {
        LOG.error("{}", message);
      } else {
        LOG.warn("{}", message);
      }
    }
    verdict = next;
  }

  private void onRequest(StoreRequest request) {
    if (request.token().isEmpty()) {
      request.replyTo().tell(new Reply(verification.status(), location, false));
    } else {
      node.blocking()
          .execute(
              () ->
                  request
                      .replyTo()
                      .tell(new Reply(verification.status(), location, tryWrite(request))));
    }
  }

  private boolean tryWrite(StoreRequest request) {
    try {
      markers.write(request.marker(), request.token());
      return true;
    } catch (StoreUnavailableException e) {
      LOG.debug("Failed to write the marker of another node.", e);
      return false;
    }
  }

  /** Returns the reason why the node may not use its database, if it is known. */
  public Optional<String> notReadyReason() {
    Verdict current = verdict;
    return Optional.of(current.message())
        .filter(message -> !message.isEmpty() && current.kind() != Kind.VERIFIED);
  }

  /** Returns the {@link #notReadyReason}, or the warning about separate H2 databases. */
  public Optional<String> warning() {
    return Optional.of(verdict.message()).filter(message -> !message.isEmpty());
  }

  @Override
  public void close() {
    closed = true;
    markers.close();
  }
}
