package io.actormesh.runtime.entity.verify;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.state.StateComparison.Scope;
import io.actormesh.runtime.state.StoredSnapshots.Comparison;
import io.actormesh.runtime.state.StoredSnapshots.Verdict;
import io.actormesh.runtime.telemetry.MetricWriter;
import io.actormesh.runtime.telemetry.NodeWarning;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

/** The requested verifications and the sample of one service on this node. Thread-safe. */
public final class ServiceVerification {

  /** The number of events above which an entity must not delay the sample of the others. */
  private static final int LONG_HISTORY = 10_000;

  private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(2);

  /** The time after its last request at which a verification releases its partial replay. */
  private static final Duration RUN_EXPIRY = Duration.ofMinutes(1);

  private record Expiring(VerificationRun run, Timers.Timer expiry) {}

  private final VerifiedService service;
  private final String address;
  private final SnapshotFindings findings;
  private final RecoveryVerifier recoveries;
  private final SampleQueue shortHistories;
  private final SampleQueue longHistories;
  private final AtomicBoolean recheckScheduled = new AtomicBoolean();

  @GuardedBy("this") private final Map<String, Expiring> runs = new HashMap<>();

  /** Creates an instance for the node with a cluster address. */
  public ServiceVerification(VerifiedService service, String address) {
    this.service = service;
    this.address = address;
    this.findings = new SnapshotFindings(service.name(), this::scheduleRecheck);
    this.recoveries =
        new RecoveryVerifier(
            service, findings, snapshot -> onSnapshot(snapshot.key(), snapshot.sequenceNumber()));
    this.shortHistories =
        new SampleQueue(this::sample, recoveries::onSampled, service.blocking(), service.timers());
    this.longHistories =
        new SampleQueue(this::sample, recoveries::onSampled, service.blocking(), service.timers());
  }

  /** Compares only stored fields, because this code has checked the others before it saved them. */
  private CompletionStage<Comparison> sample(String key) {
    return service.compare(key, Scope.STORED);
  }

  RecoveryVerifier recoveries() {
    return recoveries;
  }

  /** Starts or continues the verification of a key, or of all keys if the key is empty. */
  public CompletionStage<VerificationPage> page(String key, String cursorText) {
    VerificationCursor cursor = VerificationCursor.parse(cursorText);
    // This rejects a service whose entities are not functions.
    CompletionStage<?> checked =
        key.isEmpty() ? service.idPrefix().get() : service.functions().apply(key);
    return checked.thenCompose(found -> findRun(key, cursor).page(cursor.page()));
  }

  private synchronized VerificationRun findRun(String key, VerificationCursor cursor) {
    Expiring known = runs.get(cursor.run());
    String id = known == null ? UUID.randomUUID().toString() : cursor.run();
    VerificationRun run;
    if (known == null) {
      VerificationCursor start = new VerificationCursor(address, id, 0, cursor.after());
      run = new VerificationRun(service, findings, key, start);
    } else {
      known.expiry().cancel();
      run = known.run();
    }
    runs.put(id, new Expiring(run, service.timers().schedule(RUN_EXPIRY, () -> expire(id))));
    return run;
  }

  private synchronized void expire(String run) {
    runs.remove(run);
  }

  /**
   * Offers an entity to the sample. Does not block.
   *
   * @param sequenceNumber the snapshot that the entity uses, or 0 if it recovers without one
   */
  public void onSnapshot(String key, long sequenceNumber) {
    if (sequenceNumber == 0) {
      findings.close(key);
    } else {
      (sequenceNumber > LONG_HISTORY ? longHistories : shortHistories).offer(key);
    }
  }

  /** Watches the reported keys, because another node may discard their snapshots or erase them. */
  private void scheduleRecheck() {
    if (recheckScheduled.compareAndSet(false, true)) {
      service.timers().schedule(RECHECK_INTERVAL, () -> service.blocking().execute(this::recheck));
    }
  }

  private void recheck() {
    try {
      findings.open().forEach(this::recheck);
    } catch (IllegalStateException outage) {
      // The check of the database reports it, and the next pass repeats the queries.
    } finally {
      recheckScheduled.set(false);
      if (!findings.open().isEmpty()) {
        scheduleRecheck();
      }
    }
  }

  private void recheck(String key, Verdict verdict) {
    long latest = service.snapshots().get().latest(verdict.persistenceId());
    if (latest < verdict.wrong().get(0)) {
      findings.close(key);
    } else if (!verdict.wrong().contains(latest)) {
      // A later snapshot may be derived from the wrong one, so it needs its own replay.
      onSnapshot(key, latest);
    }
  }

  public Optional<NodeWarning> warning() {
    return findings.warning();
  }

  public void writeMetrics(MetricWriter out) {
    findings.writeMetrics(out);
  }
}
