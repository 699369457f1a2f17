package io.actormesh.runtime.entity.verify;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.supplyAsync;

import io.actormesh.runtime.entity.verify.VerificationPage.Result;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.state.StateComparison.Scope;
import io.actormesh.runtime.state.StoredSnapshots.Comparison;
import io.actormesh.runtime.state.StoredSnapshots.Outcome;
import io.actormesh.runtime.state.StoredSnapshots.Verdict;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Verifies one key or all keys in short steps, and discards the wrong snapshots. A step starts
 * after the previous one has ended, on the blocking executor. A step that has failed can be
 * repeated.
 */
final class EntityVerifier {

  /** The maximum number of times that the snapshots of one entity are discarded. */
  private static final int MAX_DISCARDS = 10;

  /** The receiver of the results, in the order of the keys. */
  interface Progress {
    /** Receives a completed key, with a result unless its snapshots are right. */
    void onKey(String key, Outcome outcome, @Nullable Result result);

    void onEnd();
  }

  private final VerifiedService service;
  private final SnapshotFindings findings;
  private final Progress progress;
  private final Queue<String> keys = new ArrayDeque<>();
  private final boolean allKeys;
  private String after;
  private @Nullable Comparison comparison;

  /** The verdict whose snapshots the current key has lost, or null before a discard. */
  private @Nullable Verdict discarded;

  private int discards;

  /** Creates a verifier of a key, or of all keys after {@code after} if the key is empty. */
  EntityVerifier(
      VerifiedService service,
      SnapshotFindings findings,
      String key,
      String after,
      Progress progress) {
    this.service = service;
    this.findings = findings;
    this.progress = progress;
    this.after = after;
    this.allKeys = key.isEmpty();
    if (!allKeys) {
      keys.add(key);
    }
  }

  CompletionStage<?> step() {
    String key = keys.peek();
    if (key == null) {
      return service.idPrefix().get().thenAcceptAsync(this::listKeys, service.blocking());
    }
    if (comparison == null) {
      return service
          .compare(key, Scope.FIELDS)
          .handle((started, failure) -> onStart(key, started, failure));
    }
    Optional<Verdict> verdict = comparison.verdict();
    return verdict.isPresent()
        ? conclude(key, verdict.get())
        : completedStage(comparison.advance());
  }

  private void listKeys(String prefix) {
    List<String> ids = service.snapshots().get().persistenceIds(prefix, prefix + after);
    ids.forEach(id -> keys.add(id.substring(prefix.length())));
    if (ids.isEmpty()) {
      progress.onEnd();
    }
  }

  private boolean onStart(String key, Comparison started, @Nullable Throwable failure) {
    if (failure == null) {
      comparison = started;
    } else {
      // A factory that rejects one key must not end the verification of the others.
      String detail =
          "The behavior's factory threw " + StageFailures.unwrap(failure).getClass().getName();
      complete(key, Outcome.UNVERIFIABLE, new Result(key, Result.UNVERIFIABLE, detail));
    }
    return true;
  }

  private CompletionStage<?> conclude(String key, Verdict verdict) {
    if (discarded != null
        && verdict.outcome() != Outcome.DIFFERENT
        && verdict.outcome() != Outcome.UNVERIFIABLE) {
      complete(key, Outcome.DIFFERENT, describe(key, discarded, null));
      return completedStage(true);
    }
    if (verdict.outcome() != Outcome.DIFFERENT) {
      findings.record(key, verdict);
      boolean unverifiable = verdict.outcome() == Outcome.UNVERIFIABLE;
      complete(
          key,
          verdict.outcome(),
          unverifiable ? new Result(key, Result.UNVERIFIABLE, verdict.detail()) : null);
      return completedStage(true);
    }
    return discard(key, verdict)
        .handle(
            (done, failure) -> {
              if (failure == null) {
                discarded = discarded == null ? verdict : discarded;
                comparison = null;
              } else {
                complete(key, Outcome.DIFFERENT, describe(key, verdict, failure));
              }
              return true;
            });
  }

  /**
   * Deletes the snapshots between two stops of the entity. It can meanwhile recover from a wrong
   * snapshot and save another, so a further comparison must follow. Passivation follows a handoff.
   */
  private CompletionStage<?> discard(String key, Verdict verdict) {
    if (++discards > MAX_DISCARDS) {
      return CompletableFuture.failedStage(
          new IllegalStateException("The entity keeps saving wrong snapshots"));
    }
    // A busy entity restarts immediately after a stop, and its first write saves a snapshot. Later
    // attempts therefore omit the first stop: a running entity saves only about one per second.
    CompletionStage<?> first =
        discards == 1 ? service.passivate().apply(key) : completedStage(true);
    return first
        .thenCompose(
            stopped ->
                supplyAsync(() -> service.snapshots().get().discard(verdict), service.blocking()))
        .thenCompose(deleted -> service.passivate().apply(key));
  }

  private Result describe(String key, Verdict verdict, @Nullable Throwable failure) {
    if (failure == null) {
      findings.recordDiscarded(key, verdict);
      return new Result(key, Result.DISCARDED, verdict.detail());
    }
    findings.record(key, verdict);
    return new Result(
        key,
        Result.DIFFERENT,
        verdict.detail()
            + ". Passivate the entity and verify it again, because discarding failed: "
            + StageFailures.unwrap(failure).getMessage());
  }

  private void complete(String key, Outcome outcome, @Nullable Result result) {
    keys.remove();
    comparison = null;
    discarded = null;
    discards = 0;
    after = key;
    progress.onKey(key, outcome, result);
  }
}
