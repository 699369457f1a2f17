package io.actormesh.runtime.durable.store;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.cluster.Membership;
import io.actormesh.membership.database.DatabaseClient;
import io.actormesh.membership.registry.PeerActors;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.config.StartRejectedException;
import io.actormesh.runtime.durable.DurableNode;
import io.actormesh.runtime.durable.store.StoreRequest.Reply;
import io.actormesh.runtime.durable.store.StoreRequest.Status;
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
  private final StoreMarkers markers;
  private final Optional<DatabaseClient> announcements;
  private final ClusterStorePeers peers;
  private final StoreVerification verification;
  private final CompletableFuture<String> rejected = new CompletableFuture<>();

  /** The result of the current verification. It is replaced when the marker is lost. */
  private volatile CompletableFuture<Done> verified = new CompletableFuture<>();

  private volatile Verdict verdict = Verdict.UNDECIDED;
  private volatile boolean waitedForOutage;
  private volatile boolean startedAlone;
  private volatile boolean checking;
  private volatile boolean closed;

  /**
   * Creates a verifier without accessing the database. Call it before the node joins.
   *
   * @param services the services whose state the node stores or reads
   */
  public StoreVerifier(
      DurableNode node, List<String> services, Membership membership, RandomGenerator random) {
    NodeId id = Membership.nodeId(node.system());
    String marker = StoreVerification.marker(id);
    boolean development = node.settings().profile() != NodeSettings.Profile.PROD;
    String replaces = node.settings().state().replacedDatabase();
    this.node = node;
    this.services = services;
    this.announcements = membership.database();
    this.location = node.settings().state().toString();
    this.markers = node.state().store().orElseThrow().markers(node.settings().state(), marker);
    this.peers =
        new ClusterStorePeers(
            node.system(), membership, new PeerActors<>(node.system(), ACTOR_NAME), marker);
    this.verification =
        new StoreVerification(
            new StoreVerification.Self(
                id, node.settings().cluster().name(), services, location, development, replaces),
            markers,
            peers,
            random,
            warning -> LOG.warn("{}", warning));
    var unused = PeerActors.<StoreRequest>serve(node.system(), ACTOR_NAME, this::onRequest);
  }

  /** Starts the verification, and returns {@link #whenVerified}. */
  public CompletionStage<Done> start() {
    node.blocking().execute(this::attempt);
    return verified;
  }

  /**
   * Returns a stage that completes when the database is verified, or is verified again if it has
   * been replaced. For the only host of its services, an unavailable database completes it too. The
   * stage fails if the node must stop.
   */
  public CompletionStage<Done> whenVerified() {
    return verified;
  }

  /** Returns a stage that completes with the problem and its fix when the node must stop. */
  public CompletionStage<String> whenRejected() {
    return rejected;
  }

  private void attempt() {
    if (closed || node.leaving().getAsBoolean()) {
      return;
    }
    boolean initial = verification.status() != Status.VERIFIED && !startedAlone;
    if (verdict.kind() != Kind.MISMATCH) {
      try {
        report(verification.attempt());
      } catch (RuntimeException unusable) {
        if (initial) {
          verified.completeExceptionally(unusable);
          return;
        }
        report(new Verdict(Kind.UNAVAILABLE, String.valueOf(unusable.getMessage())));
      }
    }
    if (verdict.kind() == Kind.VERIFIED) {
      announcements.ifPresent(client -> client.setVerified(true));
      trustAfterMeshCheck();
      return;
    }
    if (verdict.kind() == Kind.UNAVAILABLE) {
      waitedForOutage = true;
    }
    // The only host can harm no other, so an outage need not delay its stateless services.
    if (initial
        && verdict.kind() == Kind.UNAVAILABLE
        && services.stream().allMatch(service -> peers.hosts(service).isEmpty())) {
      startedAlone = true;
      initial = false;
      verified.complete(Done.getInstance());
    }
    if (mustStop(initial)) {
      reject(verdict.message());
      return;
    }
    node.timers().schedule(RETRY_INTERVAL, () -> node.blocking().execute(this::attempt));
  }

  /**
   * Keeps a mesh that has formed during an outage from writing before it has found no other mesh.
   */
  private void trustAfterMeshCheck() {
    Optional<CompletableFuture<Void>> check =
        announcements.map(DatabaseClient::whenChecked).filter(future -> !future.isDone());
    if (check.isEmpty()) {
      trust();
      return;
    }
    checking = true;
    var unused = check.get().thenRunAsync(this::trust, node.blocking());
  }

  private void trust() {
    // A loss of the marker can replace the field as soon as the database is trusted.
    CompletableFuture<Done> result = verified;
    markers.trust(this::onMarkerLost);
    checking = false;
    result.complete(Done.getInstance());
  }

  /**
   * Returns whether the node must stop. It does if it holds partitions or would block the
   * singletons of other nodes. It also does if an outage has hidden a mismatch, which would
   * otherwise look like the outage continuing. Any other node stays, so that its readiness probe
   * shows the problem.
   *
   * @param initial whether the node has started no service
   */
  private boolean mustStop(boolean initial) {
    return switch (verdict.kind()) {
      case MISMATCH -> !initial || waitedForOutage || peers.isNextSingletonHost(member -> true);
      case FAULTY -> !initial || peers.isNextSingletonHost(member -> true);
      // Nodes that wait for the same database must not stop each other.
      case UNAVAILABLE -> initial && peers.isNextSingletonHost(peers::runsServices);
      case VERIFIED, UNDECIDED -> false;
    };
  }

  private void reject(String problem) {
    StartRejectedException rejection = rejection(problem);
    verified.completeExceptionally(rejection);
    verified = CompletableFuture.failedFuture(rejection);
    rejected.complete(problem);
  }

  static StartRejectedException rejection(String problem) {
    return new StartRejectedException(
        "This node cannot use the state database of its mesh.", List.of(problem), null);
  }

  private void onMarkerLost() {
    verified = new CompletableFuture<>();
    announcements.ifPresent(client -> client.setVerified(false));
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
      request.replyTo().tell(new Reply(verification.status(), location, false, null));
    } else {
      node.blocking().execute(() -> request.replyTo().tell(write(request)));
    }
  }

  private Reply write(StoreRequest request) {
    try {
      String previous = markers.write(request.marker(), request.token());
      return new Reply(verification.status(), location, true, previous);
    } catch (StoreUnavailableException e) {
      LOG.debug("Failed to write the marker of another node.", e);
      return new Reply(verification.status(), location, false, null);
    }
  }

  /** Returns the reason why the node may not use its database, if it is known. */
  public Optional<String> notReadyReason() {
    if (checking) {
      return Optional.of("This node is checking whether another mesh uses its database.");
    }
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
