package io.actormesh.membership.formation;

import io.actormesh.membership.MembershipException;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.database.DatabaseClient;
import io.actormesh.membership.database.DatabaseReport;
import io.actormesh.membership.database.FoundingRule.Decision;
import io.actormesh.membership.formation.arbiter.ArbiterDiagnosis;
import io.actormesh.membership.formation.arbiter.DatabaseCheck;
import io.actormesh.membership.formation.arbiter.Strangers;
import io.actormesh.membership.formation.roster.RosterKeeper;
import io.actormesh.membership.formation.rule.FormationRule.Verdict;
import io.actormesh.membership.formation.rule.Obstacle;
import io.actormesh.membership.formation.settings.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * The evidence about whether this process belongs to a mesh: its database, and its link port. This
 * class is thread-safe.
 */
public final class Admission implements DatabaseCheck.Evidence {

  final DatabaseCheck databases = new DatabaseCheck(this);

  /** The link address that the members must be able to reach, or null if none depends on it. */
  final @Nullable String link;

  private final Strangers strangers = new Strangers();
  private final Optional<DatabaseClient> database;
  private final MajorityState state;
  private final boolean bounded;
  private final FormationDecider decider;

  /**
   * Creates the evidence of a node.
   *
   * @param link the address of the link port, if the node hosts singleton or keyed services
   * @param bounded whether the node's lease expires without the arbiter
   */
  public Admission(
      ActorSystem<?> system,
      MajorityState state,
      Optional<DatabaseClient> database,
      Optional<HostPort> link,
      boolean bounded) {
    this.bounded = bounded;
    this.state = state;
    this.database = database;
    this.link = link.map(HostPort::toString).orElse(null);
    this.decider = FormationDecider.of(system);
  }

  /** Returns the reason why this node does not join a mesh that it has reached, with the fix. */
  public Optional<String> describeObstacle() {
    return obstacle().map(Obstacle::describe);
  }

  public Optional<Obstacle> obstacle() {
    return hasJoined()
        ? Optional.empty()
        : databaseObstacle()
            .or(this::rosterObstacle)
            .or(() -> decider.joinCheck().closedLinkPort());
  }

  /** Ignores the failure on a node that waits for a majority, which serves its stateless calls. */
  private Optional<Obstacle> rosterObstacle() {
    return state.roster.flatMap(RosterKeeper::problem).filter(any -> !state.lacksMajority());
  }

  /** Returns the reason why this node's database keeps it from joining or forming a mesh. */
  Optional<Obstacle> databaseObstacle() {
    return databases
        .obstacle()
        .or(
            () ->
                state
                    .arbiterProblem
                    .get()
                    .filter(any -> needsArbiter())
                    .map(ArbiterDiagnosis::unavailable));
  }

  private boolean needsArbiter() {
    // The mesh would assign work to a stateful node, which needs a renewal to start its bound.
    return decider.joinCheck().hasFoundMesh()
        && ((bounded && link != null) || !state.lease.requestJoin());
  }

  /** Returns whether a probe before the join has proved that a node has this node's database. */
  public boolean sharesDatabaseWith(NodeId node) {
    return databases.isProven(node);
  }

  /** Returns a warning for each process that tries to join with another database. */
  public List<String> warnings() {
    return strangers.warnings(state.nowMillis());
  }

  /** Returns a stage that completes if another mesh runs this node's services on its database. */
  public CompletionStage<MembershipException> whenRejected() {
    return database.map(DatabaseClient::whenRejected).orElseGet(CompletableFuture::new);
  }

  /** Returns the reason not to form a mesh yet, if another one may use the database. */
  public Optional<Verdict> otherMeshes() {
    Decision decision = database.map(DatabaseClient::mayForm).orElseGet(Decision.Proceed::new);
    if (decision instanceof Decision.Wait wait) {
      return Optional.of(new Verdict.Wait(wait.reason(), false));
    }
    return decision instanceof Decision.Refuse
        ? Optional.of(new Verdict.Wait("another mesh uses the database", false))
        : Optional.empty();
  }

  /** Records a probe from a process that is not a member of this node's mesh. */
  void onProbe(NodeId from, String name, DatabaseReport peer) {
    DatabaseReport own = own();
    if (own != null) {
      strangers.onProbe(from.address(), name, own, peer, state.nowMillis());
    }
  }

  @Override
  public @Nullable DatabaseReport own() {
    return database.flatMap(DatabaseClient::report).orElse(null);
  }

  @Override
  public boolean isPending() {
    return database.filter(client -> client.report().isEmpty()).isPresent();
  }

  @Override
  public long storedRenewal(NodeId process) {
    return database.map(client -> client.storedRenewal(process)).orElse(0L);
  }

  @Override
  public boolean isRenewing(NodeId process) {
    return state
        .lease
        .arbiterStatus()
        .filter(status -> status.renewing().containsKey(process))
        .isPresent();
  }

  @Override
  public String formerClusterId() {
    return decider.remembered().id();
  }

  @Override
  public boolean hasJoined() {
    return state.view().selfMember().isPresent();
  }
}
