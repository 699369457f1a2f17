package io.actormesh.runtime.entity.verify;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.runAsync;
import static java.util.concurrent.CompletableFuture.supplyAsync;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.state.StateComparison.Scope;
import io.actormesh.runtime.state.StoredSnapshots.Candidate;
import io.actormesh.runtime.state.StoredSnapshots.Clearance;
import io.actormesh.runtime.state.StoredSnapshots.Comparison;
import io.actormesh.runtime.state.StoredSnapshots.Verdict;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the entities of a service from using snapshots that differ from their events. A snapshot
 * names the code that has computed or verified it, and the first recovery with other code replays
 * its events. Thread-safe.
 */
final class RecoveryVerifier {

  /** The length of the longest history for whose verification a recovery waits. */
  static final int MAX_AWAITED_EVENTS = 100_000;

  /**
   * The number of events that the first recoveries replay even with the same code, because a fold
   * can also depend on a setting.
   */
  static final int FIRST_EVENTS = 20_000;

  /** The cost of verifying an entity with a short history, in events. */
  private static final int MIN_COST = 200;

  private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

  private record Identity(String key, long sequenceNumber, long created) {}

  private final VerifiedService service;
  private final SnapshotFindings findings;
  private final Consumer<Candidate> sample;
  private final AtomicLong firstEvents = new AtomicLong(FIRST_EVENTS);

  /** The replacement for the digest of code that has turned out not to identify the fold. */
  private final AtomicReference<@Nullable String> substitute = new AtomicReference<>();

  /** The verifications in progress, which outlast a recovery that times out. */
  private final Map<Identity, CompletableFuture<Boolean>> awaited = new ConcurrentHashMap<>();

  private final Map<String, CompletableFuture<Boolean>> deferred = new ConcurrentHashMap<>();

  @GuardedBy("this") private CompletionStage<?> lastDeferred = completedStage(true);

  private volatile @Nullable String digest;
  private volatile boolean foundDifference;

  /** Creates an instance that passes the snapshots which it does not verify to {@code sample}. */
  RecoveryVerifier(VerifiedService service, SnapshotFindings findings, Consumer<Candidate> sample) {
    this.service = service;
    this.findings = findings;
    this.sample = sample;
  }

  /** Returns the name of the running code. */
  CompletionStage<String> code(Class<?> stateType) {
    String replaced = substitute.get();
    String known = replaced != null ? replaced : digest;
    return known != null
        ? completedStage(known)
        : supplyAsync(() -> digest = CodeDigests.of(stateType), service.blocking());
  }

  /** Returns the clearance of a snapshot, or empty if the entity must replay its events. */
  CompletionStage<Optional<Clearance>> clear(Candidate snapshot) {
    return code(snapshot.functions().stateType()).thenCompose(code -> clear(snapshot, code));
  }

  private CompletionStage<Optional<Clearance>> clear(Candidate snapshot, String code) {
    if (snapshot.code().equals(code) && !isAmongFirst(snapshot)) {
      sample.accept(snapshot);
      return completedStage(Optional.of(() -> code));
    }
    if (snapshot.sequenceNumber() > MAX_AWAITED_EVENTS && !foundDifference) {
      // Waiting would make the busiest keys unavailable after every deployment.
      CompletableFuture<Boolean> right = defer(snapshot, code);
      return completedStage(Optional.of(() -> right.getNow(false) ? code : ""));
    }
    return await(snapshot, code)
        .thenApply(right -> right ? Optional.of(() -> currentOr(code)) : Optional.empty());
  }

  private String currentOr(String code) {
    String replaced = substitute.get();
    return replaced != null ? replaced : code;
  }

  private boolean isAmongFirst(Candidate snapshot) {
    long cost = Math.max(MIN_COST, snapshot.sequenceNumber());
    return firstEvents.getAndUpdate(left -> left >= cost ? left - cost : left) >= cost;
  }

  private CompletionStage<Boolean> await(Candidate snapshot, String code) {
    Identity identity = new Identity(snapshot.key(), snapshot.sequenceNumber(), snapshot.created());
    CompletableFuture<Boolean> result =
        awaited.computeIfAbsent(identity, absent -> verify(snapshot, code));
    return result.whenComplete(
        (right, failure) -> {
          // A wrong snapshot of an EventSourcedBehavior stays, and a long replay must not repeat.
          if (failure != null || right || snapshot.sequenceNumber() <= MAX_AWAITED_EVENTS) {
            awaited.remove(identity, result);
          }
        });
  }

  /** Verifies one long history at a time, while its entity runs. */
  private synchronized CompletableFuture<Boolean> defer(Candidate snapshot, String code) {
    CompletableFuture<Boolean> result = deferred.get(snapshot.key());
    if (result == null) {
      result =
          lastDeferred.thenCompose(ended -> verifyAndRepair(snapshot, code)).toCompletableFuture();
      deferred.put(snapshot.key(), result);
      lastDeferred = result.thenRun(() -> deferred.remove(snapshot.key()));
    }
    return result;
  }

  private CompletionStage<Boolean> verifyAndRepair(Candidate snapshot, String code) {
    return verify(snapshot, code)
        .thenApply(
            right -> {
              if (!right) {
                passivate(snapshot.key());
              }
              return right;
            })
        .exceptionallyComposeAsync(
            outage -> verifyAndRepair(snapshot, code),
            service.timers().delayedExecutor(RETRY_DELAY, service.blocking()));
  }

  /** Stops an entity that has a wrong state, and tries again until that succeeds. */
  private void passivate(String key) {
    var unused =
        service
            .passivate()
            .apply(key)
            .whenComplete(
                (stopped, failure) -> {
                  if (failure != null) {
                    service.timers().schedule(RETRY_DELAY, () -> passivate(key));
                  }
                });
  }

  /** Returns whether a snapshot may be used, after it has been marked or discarded accordingly. */
  private CompletableFuture<Boolean> verify(Candidate snapshot, String code) {
    // Other code can have added a transient field that the snapshot does not restore.
    Scope scope = snapshot.code().equals(code) ? Scope.STORED : Scope.FIELDS;
    Comparison comparison =
        service.snapshots().get().compare(snapshot.functions(), snapshot.key(), scope);
    CompletableFuture<Verdict> verdict = new CompletableFuture<>();
    advance(comparison, verdict);
    return verdict.thenApply(reached -> conclude(snapshot, code, reached));
  }

  /** Runs one step per task, so that a long replay does not occupy a blocking thread. */
  private void advance(Comparison comparison, CompletableFuture<Verdict> result) {
    var unused =
        runAsync(comparison::advance, service.blocking())
            .whenCompleteAsync(
                (done, failure) -> {
                  if (failure != null) {
                    result.completeExceptionally(failure);
                  } else {
                    comparison
                        .verdict()
                        .ifPresentOrElse(result::complete, () -> advance(comparison, result));
                  }
                },
                service.blocking());
  }

  private boolean conclude(Candidate snapshot, String code, Verdict verdict) {
    if (verdict.latestIsWrong()) {
      discard(snapshot.key(), verdict, snapshot.code().equals(code));
      return false;
    }
    findings.record(snapshot.key(), verdict);
    if (!snapshot.code().equals(currentOr(code))) {
      service.snapshots().get().markVerified(snapshot, currentOr(code));
    }
    return true;
  }

  /**
   * Receives the verdict on a snapshot of the running code. Blocks. If the fold is not
   * deterministic, the snapshot stays, because the next one would differ too.
   */
  void onSampled(String key, Verdict verdict) {
    if (verdict.latestIsWrong() && verdict.repeatable()) {
      discard(key, verdict, true);
      passivate(key);
    } else {
      findings.record(key, verdict);
    }
  }

  private void discard(String key, Verdict verdict, boolean sameCode) {
    foundDifference = true;
    if (sameCode && verdict.repeatable()) {
      substitute.compareAndSet(null, UUID.randomUUID().toString());
    }
    service.snapshots().get().discardOwn(verdict);
    findings.recordDiscarded(key, verdict);
  }
}
