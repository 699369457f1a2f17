package io.actormesh.runtime.entity.verify;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.state.EmptyStates;
import io.actormesh.runtime.state.EntityFunctions;
import io.actormesh.runtime.state.StateComparison.Scope;
import io.actormesh.runtime.state.StateLayouts;
import io.actormesh.runtime.state.StoredSnapshots;
import io.actormesh.runtime.state.StoredSnapshots.Candidate;
import io.actormesh.runtime.state.StoredSnapshots.Clearance;
import io.actormesh.runtime.state.StoredSnapshots.Outcome;
import io.actormesh.runtime.state.StoredSnapshots.Verdict;
import io.actormesh.runtime.telemetry.NodeWarning;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class RecoveryVerifierTest {

  record Sum(long value) {}

  private static final long LONG = RecoveryVerifier.MAX_AWAITED_EVENTS + 1;
  private static final String CODE = CodeDigests.of(Sum.class);
  private static final StateLayouts LAYOUTS = StateLayouts.of(Sum.class, List.of());
  private static final EntityFunctions<Sum> FUNCTIONS =
      new EntityFunctions<>(
          "sum",
          "",
          Sum.class,
          LAYOUTS,
          1,
          new EmptyStates<>("sum", LAYOUTS, key -> new Sum(0)),
          (sum, event) -> sum,
          command -> null,
          new AtomicBoolean());

  /** The snapshots of keys that start with "wrong" differ. A replay takes one step. */
  private final class Snapshots implements StoredSnapshots {
    @Override
    public Comparison compare(EntityFunctions<?> functions, String key, Scope scope) {
      return new Comparison() {
        @Override
        public long advance() {
          if (outage) {
            throw new IllegalStateException("The database is down");
          }
          actions.add("replay " + key);
          return 1;
        }

        @Override
        public Optional<Verdict> verdict() {
          return Optional.of(
              key.startsWith("wrong") ? different(key, true) : Verdict.of(key, Outcome.EQUAL, ""));
        }
      };
    }

    @Override
    public void discardOwn(Verdict verdict) {
      actions.add("discard " + verdict.persistenceId());
    }

    @Override
    public void markVerified(Candidate snapshot, String code) {
      actions.add("mark " + snapshot.key());
    }

    @Override
    public void listen(Listener listener) {}

    @Override
    public List<String> persistenceIds(String prefix, String after) {
      return List.of();
    }

    @Override
    public long latest(String persistenceId) {
      return 0;
    }

    @Override
    public int discard(Verdict verdict) {
      throw new AssertionError("Only an operator may delete the snapshot of a behavior");
    }

    @Override
    public List<NodeWarning> warnings() {
      return List.of();
    }
  }

  private final VirtualTime time = new VirtualTime();
  private final List<String> actions = new ArrayList<>();
  private final RecoveryVerifier verifier =
      new RecoveryVerifier(
          new VerifiedService(
              "sum",
              key -> completedStage(FUNCTIONS),
              () -> completedStage(""),
              Snapshots::new,
              key -> completedStage(actions.add("passivate " + key)),
              task -> time.after(1_000_000, task),
              time),
          new SnapshotFindings("sum", () -> {}),
          snapshot -> {});
  private boolean outage;

  private static Verdict different(String key, boolean repeatable) {
    return new Verdict(key, Outcome.DIFFERENT, List.of(1L), "", true, repeatable);
  }

  private CompletableFuture<Optional<Clearance>> start(String key, long events, String code) {
    return verifier.clear(new Candidate(FUNCTIONS, key, events, 0, code)).toCompletableFuture();
  }

  private Optional<Clearance> recover(String key, long events, String code) {
    CompletableFuture<Optional<Clearance>> result = start(key, events, code);
    while (!result.isDone()) {
      time.runNext();
    }
    return result.getNow(Optional.empty());
  }

  @Test
  void restartWithTheSameCodeReplaysABoundedNumberOfEvents() {
    for (int i = 0; i < 1_000; i++) {
      assertThat(recover("key" + i, 1_000, CODE).map(Clearance::code)).contains(CODE);
    }

    assertThat(actions).hasSize(RecoveryVerifier.FIRST_EVENTS / 1_000);
  }

  @Test
  void recoveryWaitsForTheVerificationOfOtherCode() {
    assertThat(recover("right", 50_000, "other").map(Clearance::code)).contains(CODE);
    assertThat(recover("wrong", 50_000, "")).isEmpty();

    assertThat(actions)
        .containsExactly("replay right", "mark right", "replay wrong", "discard wrong");
  }

  @Test
  void differenceWithTheSameCodeEndsTheTrustInItsSnapshots() {
    assertThat(recover("wrong1", 250, CODE)).isEmpty();

    assertThat(recover("wrong2", 50_000, CODE)).isEmpty();
    assertThat(recover("wrong3", LONG, CODE)).isEmpty();
    String substitute = recover("right", 50_000, CODE).orElseThrow().code();

    actions.clear();
    assertThat(recover("right", 50_000, substitute)).isPresent();
    assertThat(actions).isEmpty();
  }

  @Test
  void longHistoryIsVerifiedWhileItsEntityRunsDespiteAnOutage() {
    outage = true;
    Clearance right = recover("right", LONG, "other").orElseThrow();
    Clearance wrong = recover("wrong", LONG, "other").orElseThrow();
    time.advance(Duration.ofSeconds(20));
    assertThat(right.code()).as("the code of an unverified state").isEmpty();

    outage = false;
    time.advance(Duration.ofSeconds(20));

    assertThat(right.code()).isEqualTo(CODE);
    assertThat(wrong.code()).isEmpty();
    assertThat(actions)
        .containsExactly(
            "replay right", "mark right", "replay wrong", "discard wrong", "passivate wrong");
  }

  @Test
  void repeatedRecoveryJoinsTheVerificationInProgress() {
    var unused = start("right", 50_000, "other");

    assertThat(recover("right", 50_000, "other")).isPresent();
    assertThat(actions).containsExactly("replay right", "mark right");
  }

  @Test
  void sampleDiscardsASnapshotUnlessTheFoldIsNotDeterministic() {
    verifier.onSampled("random", different("random", false));
    verifier.onSampled("wrong", different("wrong", true));

    assertThat(actions).containsExactly("discard wrong", "passivate wrong");
  }
}
