package io.actormesh.membership.database;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.actormesh.membership.MembershipException;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.database.Announcement.Stage;
import io.actormesh.membership.database.AnnouncementStore.Entry;
import io.actormesh.membership.database.FoundingRule.Decision;
import io.actormesh.membership.lease.MajorityLease;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.Threads;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Renews this node's {@link Announcement}, and applies the {@link FoundingRule}. It has a dedicated
 * thread, because a mesh that is merely busy must not look stopped. This class is thread-safe.
 */
public final class DatabaseClient {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(DatabaseClient.class);

  /** The number of exchanges without a call of {@link #mayForm} after which a candidacy lapses. */
  private static final int CANDIDACY_EXCHANGES = 8;

  /** The nodes of this JVM that have called {@link #tolerateMeshesOfThisJvm}. */
  private static final Set<NodeId> TOLERANT = ConcurrentHashMap.newKeySet();

  private final NodeId self;
  private final DatabaseUse use;
  private final BooleanSupplier leaseEnded;
  private final BooleanSupplier lacksMajority;
  private final Supplier<MembershipView> view;
  private final ExecutorService thread;
  private final CompletableFuture<MembershipException> rejected = new CompletableFuture<>();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private volatile @Nullable DatabaseReport report;
  private volatile List<Entry> entries = List.of();
  private volatile Decision decision = FoundingRule.CHECKING;

  /**
   * The first check for another mesh, which is incomplete only after a formation during an outage.
   */
  private volatile CompletableFuture<Void> checked = CompletableFuture.completedFuture(null);

  private volatile boolean revoked;

  // Only the client's thread uses the remaining fields.
  private final FoundingRule rule;
  private @Nullable DatabaseInstance instance;
  private long renewal;
  private long acknowledged;
  private int candidacy;
  private boolean verified;
  private boolean retired;

  /** Whether the {@link OwnershipRule} has admitted this node, which it must before any write. */
  private boolean admitted;

  /** Whether this node may have formed a mesh, and has yet to finish the check that follows. */
  private boolean unchecked;

  /** Creates a client whose caller runs {@link #onTimer} periodically on the given thread. */
  DatabaseClient(
      NodeId self,
      DatabaseUse use,
      BooleanSupplier leaseEnded,
      BooleanSupplier lacksMajority,
      Supplier<MembershipView> view,
      ExecutorService thread) {
    this.self = self;
    this.use = use;
    this.leaseEnded = leaseEnded;
    this.lacksMajority = lacksMajority;
    this.view = view;
    this.rule = new FoundingRule(self, use);
    this.thread = thread;
  }

  /** Starts a client, which runs until it is closed. */
  public static DatabaseClient start(
      NodeId self, DatabaseUse use, MajorityLease lease, Supplier<MembershipView> view) {
    var thread =
        new ScheduledThreadPoolExecutor(1, Threads.daemonFactory("actormesh-announcements"));
    var client = new DatabaseClient(self, use, lease::hasEnded, lease::lacksMajority, view, thread);
    var unused =
        thread.scheduleWithFixedDelay(
            client::onTimer, 0, AnnouncementStore.RENEWAL_INTERVAL_MILLIS, MILLISECONDS);
    return client;
  }

  /** Returns this node's report, or empty until its first attempt to connect has ended. */
  public Optional<DatabaseReport> report() {
    return Optional.ofNullable(report);
  }

  /** Returns the renewal of another process that this node has read before its join, or 0. */
  public long storedRenewal(NodeId process) {
    return entries.stream()
        .map(Entry::announcement)
        .filter(announcement -> announcement.process().equals(process))
        .mapToLong(Announcement::renewal)
        .max()
        .orElse(0);
  }

  /** Returns whether this node may form a mesh. Repeat the call for as long as it intends to. */
  public Decision mayForm() {
    execute(this::onIntent);
    return decision;
  }

  /** Records whether the mesh accepts this node's database for the services that it stores. */
  public void setVerified(boolean accepted) {
    execute(
        () -> {
          verified = accepted;
          exchange();
        });
  }

  /**
   * Returns a future that completes when no other mesh has been found, and never completes
   * otherwise. It is incomplete only if this node may have formed its mesh during an outage. That
   * check follows {@link #setVerified}.
   */
  public CompletableFuture<Void> whenChecked() {
    return checked.copy();
  }

  /** Stops announcing this node, which has been rejected. It still withdraws its announcement. */
  public void revoke() {
    revoked = true;
  }

  /** Returns a stage that completes if another mesh runs this node's services on its database. */
  public CompletionStage<MembershipException> whenRejected() {
    return rejected;
  }

  /**
   * Lets other nodes of this JVM form a mesh with this node's services, as the cached contexts of a
   * test suite do. The announcement stays, so other processes are still refused.
   */
  public void tolerateMeshesOfThisJvm() {
    TOLERANT.add(self);
    var unused = closed.thenRun(() -> TOLERANT.remove(self));
  }

  private void onIntent() {
    boolean isNew = candidacy == 0;
    candidacy = CANDIDACY_EXCHANGES;
    DatabaseReport last = report;
    if (isNew && last != null && !last.connected()) {
      onFailure();
    } else if (isNew) {
      exchange();
    }
  }

  void onTimer() {
    if (candidacy > 0 && --candidacy == 0) {
      rule.reset();
      decision = FoundingRule.CHECKING;
    }
    if (use.isRequired() || view.get().selfMember().isEmpty()) {
      exchange();
    } else {
      // An idle connection would obstruct a restore, which this node need not stop for.
      use.store().close();
    }
  }

  private void exchange() {
    // The timer can fire between the retirement and the shutdown, and would open a new connection.
    if (retired) {
      return;
    }
    boolean joined = view.get().selfMember().isPresent();
    boolean announced = rule.isCandidate();
    Stage stage = stage(joined);
    // Only a founder writes to a database that may be the wrong one.
    Announcement own =
        admitted && use.isRequired() && (stage == Stage.STOPPED ? acknowledged > 0 : !revoked)
            ? announcement(stage)
            : null;
    AnnouncementStore.Reply reply;
    try {
      reply = use.store().exchange(own, !joined || unchecked || !admitted);
    } catch (RuntimeException | LinkageError e) {
      // The arbiter and the services report the outage.
      LOG.debug("Failed to exchange announcements with the database", e);
      onFailure();
      return;
    }
    acknowledged = reply.written() ? renewal : acknowledged;
    instance = reply.instance();
    entries = reply.entries();
    publish(true);
    List<Entry> binding =
        reply.entries().stream()
            .filter(entry -> !TOLERANT.contains(entry.announcement().process()))
            .toList();
    if (!admitted || !joined) {
      Optional<Decision.Refuse> refusal =
          OwnershipRule.evaluate(use, use.protection(instance), binding);
      refusal.ifPresent(this::decide);
      if (refusal.isPresent()) {
        return;
      }
      if (!admitted) {
        admitted = true;
        exchange();
        return;
      }
    }
    if (joined && unchecked) {
      checkAfterFormation(binding, reply.written() && stage == Stage.RUNNING);
    } else if (!joined && candidacy > 0) {
      decide(rule.evaluate(binding, announced));
      // A rival may have been unable to announce itself, as on a database without tables.
      unchecked |= decision.equals(FoundingRule.PROCEED) && own != null;
      if (rule.isCandidate() && !announced) {
        exchange();
      }
    }
  }

  /** Lets a mesh without an arbiter form during an outage, and checks it afterward. */
  private void onFailure() {
    publish(false);
    if (candidacy > 0 && !use.arbiter() && decision.equals(FoundingRule.CHECKING)) {
      unchecked = true;
      if (use.isRequired() && checked.isDone()) {
        checked = new CompletableFuture<>();
      }
      decision = FoundingRule.PROCEED;
    }
  }

  /**
   * Ends the check only after this node has announced its mesh, so that one of two sees the other.
   */
  private void checkAfterFormation(List<Entry> all, boolean announced) {
    MembershipView members = view.get();
    Decision result =
        rule.evaluateRunning(
            all.stream()
                .filter(entry -> members.member(entry.announcement().process()).isEmpty())
                .toList());
    unchecked = result instanceof Decision.Wait || (use.isRequired() && !announced);
    decide(result);
    if (verified && result.equals(FoundingRule.PROCEED) && !rejected.isDone()) {
      checked.complete(null);
    }
  }

  private void decide(Decision next) {
    if (!rejected.isDone()) {
      decision = next;
    }
    if (next instanceof Decision.Refuse refusal) {
      rejected.complete(new MembershipException(refusal.problem(), refusal.fix()));
    }
  }

  private Stage stage(boolean joined) {
    if (leaseEnded.getAsBoolean() || rejected.isDone()) {
      return Stage.STOPPED;
    }
    if (joined && (verified || use.arbiter())) {
      return lacksMajority.getAsBoolean() ? Stage.WITHOUT_MAJORITY : Stage.RUNNING;
    }
    return rule.isCandidate() ? Stage.FOUNDING : Stage.STOPPED;
  }

  private Announcement announcement(Stage stage) {
    return new Announcement(
        self, use.mesh(), stage, use.arbiter(), use.hosted(), ++renewal, use.protection(instance));
  }

  private void publish(boolean connected) {
    report =
        new DatabaseReport(
            use.location(),
            use.arbiter(),
            use.stored(),
            verified,
            instance,
            connected,
            acknowledged);
  }

  private void execute(Runnable task) {
    try {
      thread.execute(task);
    } catch (RejectedExecutionException e) {
      // The client is closed.
    }
  }

  /** Withdraws the announcement, so that a successor need not wait for it to expire. */
  public CompletionStage<Void> close() {
    execute(this::retire);
    thread.shutdown();
    DatabaseReport last = report;
    // An unreachable database must not delay the shutdown.
    return last != null && last.connected() ? closed : CompletableFuture.completedFuture(null);
  }

  private void retire() {
    retired = true;
    DatabaseReport last = report;
    try (AnnouncementStore store = use.store()) {
      if (acknowledged > 0 && last != null && last.connected()) {
        var unused = store.exchange(announcement(Stage.STOPPED), false);
      }
    } catch (RuntimeException e) {
      LOG.debug("Failed to withdraw the announcement", e);
    } finally {
      closed.complete(null);
    }
  }
}
