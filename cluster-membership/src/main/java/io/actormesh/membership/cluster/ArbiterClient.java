package io.actormesh.membership.cluster;

import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterReply;
import io.actormesh.membership.arbiter.ArbiterRequest;
import io.actormesh.membership.arbiter.ArbiterRow;
import io.actormesh.membership.arbiter.ArbiterStatus;
import io.actormesh.membership.arbiter.ArbiterStore;
import io.actormesh.membership.lease.MajorityLease;
import io.actormesh.membership.lease.Quorum;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.Threads;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Runs the lease protocol's requests to the arbiter on a dedicated thread, which no blocking work
 * of the application can occupy. This class is thread-safe.
 */
public final class ArbiterClient {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(ArbiterClient.class);

  private static final Duration RETIRE_TIMEOUT = Duration.ofSeconds(2);

  private final ArbiterStore store;
  private final MajorityLease lease;
  private final Supplier<MembershipView> view;
  private final ExecutorService thread;
  private volatile Optional<String> problem = Optional.empty();

  /** The outsiders at the last reply. Only the client's thread uses this field. */
  private List<NodeId> loggedOutsiders = List.of();

  private ArbiterClient(ArbiterStore store, MajorityLease lease, Supplier<MembershipView> view) {
    this.store = store;
    this.lease = lease;
    this.view = view;
    this.thread = Executors.newSingleThreadExecutor(Threads.daemonFactory("actormesh-arbiter"));
  }

  /** Starts a client that closes the store when the actor system terminates. */
  static ArbiterClient start(
      ActorSystem<?> system,
      ArbiterStore store,
      Optional<Duration> bound,
      MajorityLease lease,
      Supplier<MembershipView> view) {
    ArbiterClient client = new ArbiterClient(store, lease, view);
    lease.startArbiter(
        (request, onReply) -> client.thread.execute(() -> onReply.accept(client.exchange(request))),
        bound.map(Duration::toMillis).orElse(ArbiterRow.UNLIMITED));
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
            "actormesh-arbiter",
            () ->
                Timers.of(system)
                    .completeOnTimeout(lease.retire(), null, RETIRE_TIMEOUT)
                    .thenApply(retired -> Done.done()));
    var unused = system.getWhenTerminated().thenRun(client::close);
    return client;
  }

  private Optional<ArbiterReply> exchange(ArbiterRequest request) {
    try {
      ArbiterReply reply = store.exchange(request);
      if (problem.isPresent()) {
        LOG.info("The arbiter is available again");
      }
      problem = Optional.empty();
      logOutsiders();
      return Optional.of(reply);
    } catch (RuntimeException | LinkageError e) {
      String cause = Objects.requireNonNullElse(e.getMessage(), e.toString());
      if (!problem.equals(Optional.of(cause))) {
        LOG.warn("{}", describeOutage(cause));
      }
      problem = Optional.of(cause);
      return Optional.empty();
    }
  }

  private void close() {
    thread.execute(store::close);
    thread.shutdown();
  }

  /** Returns the reason why the last request has failed, if it has. */
  Optional<String> problem() {
    return problem;
  }

  /** Returns whether this node could continue the mesh alone. */
  public boolean isEffective() {
    return problem.isEmpty()
        && !Quorum.of(view.get()).needsMajority()
        && lease
            .arbiterStatus()
            .filter(status -> status.own() == ArbiterRow.State.VOTER)
            .isPresent();
  }

  /** Returns the reasons why a failover through the arbiter is impossible, each with its fix. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    problem.map(this::describeOutage).ifPresent(warnings::add);
    List<String> without =
        view.get().members().stream()
            .filter(member -> !Quorum.usesArbiter(member))
            .map(member -> member.id().address())
            .toList();
    if (!without.isEmpty()) {
      warnings.add(
          "The mesh still needs a majority, because these nodes do not use the arbiter: "
              + without
              + ". Set actormesh.cluster.arbiter on all nodes.");
    }
    for (NodeId member : lease.arbiterStatus().map(ArbiterStatus::unlisted).orElse(List.of())) {
      warnings.add(
          "The arbiter has no row of node "
              + member.address()
              + ". Check that all nodes reach the same database and schema in actormesh.state.url.");
    }
    outsiders().stream().map(ArbiterClient::describeOutsider).forEach(warnings::add);
    return warnings;
  }

  private List<NodeId> outsiders() {
    return lease
        .arbiterStatus()
        .filter(status -> problem.isEmpty())
        .map(ArbiterStatus::outsiders)
        .orElse(List.of());
  }

  private void logOutsiders() {
    List<NodeId> current = outsiders();
    current.stream()
        .filter(process -> !loggedOutsiders.contains(process))
        .forEach(process -> LOG.warn("{}", describeOutsider(process)));
    loggedOutsiders = current;
  }

  private static String describeOutsider(NodeId process) {
    return "The process at "
        + process.address()
        + " uses the arbiter of this mesh, but has not joined. If it belongs to the mesh, check its"
        + " log, and open its cluster port and those of the members in both directions. Otherwise,"
        + " stop it.";
  }

  private String describeOutage(String cause) {
    if (!lease.isConfirmed()) {
      return cause + ". This node runs no singletons or entities until it reaches the arbiter.";
    }
    return cause
        + ". Without the arbiter, this node runs singletons and entities only while it reaches all"
        + " other nodes"
        + lease.boundEnd().map(end -> ", and at most until " + end + ".").orElse(".");
  }
}
