package io.actormesh.membership.formation.roster;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.membership.MembershipException;
import io.actormesh.membership.formation.rule.Obstacle;
import io.actormesh.membership.roster.Roster;
import io.actormesh.membership.roster.Roster.Change;
import io.actormesh.membership.roster.Roster.Role;
import io.actormesh.membership.roster.Roster.Snapshot;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the operations on a {@link Roster} one at a time, repeats those that conflict, and remembers
 * the last failure. Its stages never fail. This class is thread-safe.
 */
final class RosterClient {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(RosterClient.class);

  /** The number of attempts. One of the nodes that write concurrently succeeds in each. */
  private static final int MAX_ATTEMPTS = 100;

  private final Roster roster;

  @GuardedBy("this") private CompletableFuture<?> last = completedFuture(null);

  private volatile Optional<Snapshot> snapshot = Optional.empty();
  private volatile Optional<Obstacle> problem = Optional.empty();
  private volatile boolean closed;

  RosterClient(Roster roster) {
    this.roster = roster;
  }

  /** Returns the version that was read last, or empty if there is none or no roster is in use. */
  Optional<Snapshot> snapshot() {
    return snapshot;
  }

  Optional<Obstacle> problem() {
    return problem;
  }

  /** Keeps later operations from recording this process again. */
  void close() {
    closed = true;
  }

  void watch() {
    roster.watch();
  }

  /**
   * Reads the roster, and writes the change that the function returns, if any. The result is false
   * after a failure.
   */
  CompletionStage<Boolean> update(
      boolean withStatus, Function<Snapshot, Optional<Change>> decision) {
    return enqueue(() -> attempt(withStatus, decision, 1));
  }

  /** Replaces one version, and returns false after a conflict or a failure. */
  CompletionStage<Boolean> replace(Snapshot version, Change change) {
    return enqueue(() -> write(version, change));
  }

  private CompletionStage<Boolean> attempt(
      boolean withStatus, Function<Snapshot, Optional<Change>> decision, int number) {
    return roster
        .read(withStatus)
        .thenCompose(
            read -> {
              snapshot = read;
              return read.flatMap(
                      version -> decision.apply(version).map(change -> write(version, change)))
                  .orElse(completedFuture(true));
            })
        .thenCompose(
            done ->
                done || number == MAX_ATTEMPTS
                    ? completedFuture(done)
                    : attempt(withStatus, decision, number + 1));
  }

  private CompletionStage<Boolean> write(Snapshot version, Change change) {
    if (closed && change.role() != Role.NONE) {
      return CompletableFuture.failedFuture(new CancellationException());
    }
    return version.writer().write(change);
  }

  private synchronized CompletionStage<Boolean> enqueue(
      Supplier<CompletionStage<Boolean>> operation) {
    CompletableFuture<Boolean> result =
        last.thenCompose(previous -> operation.get()).handle(this::onResult);
    last = result;
    return result;
  }

  private boolean onResult(@Nullable Boolean succeeded, @Nullable Throwable failure) {
    Throwable cause = StageFailures.unwrapOrNull(failure);
    Optional<Obstacle> next =
        Optional.ofNullable(cause)
            .filter(any -> !(any instanceof CancellationException))
            .map(RosterClient::describe);
    if (next.isPresent() && !next.equals(problem)) {
      LOG.warn(
          "Failed to access the Lease of this mesh: {}. {}",
          next.get().problem(),
          next.get().fix());
    }
    problem = next;
    return Boolean.TRUE.equals(succeeded);
  }

  private static Obstacle describe(Throwable cause) {
    return cause instanceof MembershipException known
        ? new Obstacle(known.problem(), known.fix())
        : new Obstacle(cause.toString(), "The node will retry.");
  }
}
