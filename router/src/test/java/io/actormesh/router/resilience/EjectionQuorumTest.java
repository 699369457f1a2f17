package io.actormesh.router.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class EjectionQuorumTest {

  private static final SuspectId X = new SuspectId("127.0.0.1:1", 7, "greeter", 0);
  private static final SuspectId Y = SuspectId.node("127.0.0.1:2", 8);
  private static final long AFTER_REFUTATION_PERIOD = EjectionQuorum.REFUTATION_PERIOD_NANOS;

  private final EjectionQuorum quorum = new EjectionQuorum();

  @Test
  void singleReportDoesNotConfirmSuspect() {
    quorum.onReport("a", reportSuspecting(X), 0);
    assertThat(quorum.confirmedSuspects(0)).isEmpty();
    assertThat(quorum.confirmedSuspects(AFTER_REFUTATION_PERIOD)).isEmpty();
    assertThat(quorum.suspected()).containsExactly(X);
  }

  @Test
  void twoReportsConfirmSuspectAfterRefutationPeriod() {
    quorum.onReport("b", reportSuspecting(X), 0);
    quorum.onReport("a", reportSuspecting(X, Y), 0);
    assertThat(quorum.confirmedSuspects(0)).isEmpty();
    assertThat(quorum.hasPendingQuorum()).isTrue();
    assertThat(quorum.confirmedSuspects(AFTER_REFUTATION_PERIOD))
        .isEqualTo(Map.of(X, Set.of("a", "b")));
    assertThat(quorum.hasPendingQuorum()).isFalse();
  }

  @Test
  void suspectIsNotConfirmedIfEquallyManyCallersRefute() {
    quorum.onReport("a", reportSuspecting(X), 0);
    quorum.onReport("b", reportSuspecting(X), 0);
    quorum.onReport("c", new SuspicionReport(Set.of(), Set.of(X)), 0);
    quorum.onReport("d", new SuspicionReport(Set.of(), Set.of(X)), 0);
    assertThat(quorum.confirmedSuspects(0)).isEmpty();
    assertThat(quorum.confirmedSuspects(AFTER_REFUTATION_PERIOD)).isEmpty();
  }

  @Test
  void reportIsReplacedByNextReportOrExpires() {
    quorum.onReport("a", reportSuspecting(X), 0);
    quorum.onReport("b", reportSuspecting(X), 0);
    quorum.onReport("c", reportSuspecting(X), 0);
    assertThat(quorum.confirmedSuspects(0)).isEmpty();
    quorum.onReport("c", SuspicionReport.NONE, AFTER_REFUTATION_PERIOD);
    assertThat(quorum.confirmedSuspects(AFTER_REFUTATION_PERIOD)).containsOnlyKeys(X);

    quorum.onReport("a", reportSuspecting(X), AFTER_REFUTATION_PERIOD);
    quorum.retain(Set.of("a", "b"), EjectionQuorum.REPORT_TTL_NANOS);
    assertThat(quorum.confirmedSuspects(EjectionQuorum.REPORT_TTL_NANOS)).isEmpty();
    quorum.retain(Set.of("b"), EjectionQuorum.REPORT_TTL_NANOS);
    assertThat(quorum.isIdle()).isTrue();
  }

  @Property(tries = 200, seed = "1")
  void quorumRequiresAtLeastTwoReportsAndMoreReportsThanRefutations(
      @ForAll @IntRange(max = 9) int suspecting, @ForAll @IntRange(max = 9) int refuting) {
    EjectionQuorum fresh = new EjectionQuorum();
    Set<String> names = new TreeSet<>();
    for (int i = 0; i < suspecting; i++) {
      names.add("s" + i);
      fresh.onReport("s" + i, reportSuspecting(X), 0);
    }
    for (int i = 0; i < refuting; i++) {
      fresh.onReport("v" + i, new SuspicionReport(Set.of(), Set.of(X)), 0);
    }
    assertThat(fresh.confirmedSuspects(0)).isEmpty();
    boolean confirmed = suspecting >= 2 && suspecting > refuting;
    assertThat(fresh.confirmedSuspects(AFTER_REFUTATION_PERIOD))
        .isEqualTo(confirmed ? Map.of(X, names) : Map.of());
  }

  private static SuspicionReport reportSuspecting(SuspectId... suspects) {
    return new SuspicionReport(Set.of(suspects), Set.of());
  }
}
