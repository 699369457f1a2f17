package io.actormesh.runtime.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HistoryGateTest {

  private static final DatabaseHistory FIRST = history("shop", 1, "first");
  private static final DatabaseHistory RESTARTED = history("shop", 1, "restarted");
  private static final DatabaseHistory PROMOTED = history("shop", 2, "promoted");

  private final HistoryGate gate = new HistoryGate();

  private static DatabaseHistory history(String database, long timeline, String process) {
    return new DatabaseHistory(database, "system", timeline, process, "tables", "db:5432", "");
  }

  @BeforeEach
  void connect() {
    gate.observe(FIRST, new HistoryGate.Positions(50, 100));
  }

  @Test
  void gateStaysClosedIfTheHistoryChangesAgainDuringTheDiscard() {
    gate.observe(RESTARTED, new HistoryGate.Positions(50, 100));
    HistoryGate.State discarded = gate.state();
    gate.observe(PROMOTED, new HistoryGate.Positions(50, 100));

    assertThat(gate.open(discarded)).isFalse();
    assertThat(gate.open(gate.state())).isTrue();
    assertThat(gate.used()).isEqualTo(PROMOTED);
  }

  @Test
  void restartThatRecoversAllKnownCommitsIsHarmlessUnlessAPeerKnowsMore() {
    gate.observe(RESTARTED, new HistoryGate.Positions(100, 120));

    assertThat(gate.state()).isEqualTo(new HistoryGate.State(0, RESTARTED, true));
    assertThat(gate.onLossReported(RESTARTED))
        .isEqualTo(new HistoryGate.State(1, RESTARTED, false));
    assertThat(gate.onLossReported(RESTARTED).epoch()).isEqualTo(1);
  }

  @Test
  void meshUsesARestartedServerOnlyAfterThePeersHaveConfirmedIt() {
    gate.onClosed(() -> {});

    gate.observe(RESTARTED, new HistoryGate.Positions(100, 120));

    assertThat(gate.state()).isEqualTo(new HistoryGate.State(0, RESTARTED, false));
    assertThat(gate.isIntact()).isTrue();
    HistoryGate.State unconfirmed = gate.state();
    assertThat(gate.onLossReported(RESTARTED).epoch()).isOne();
    assertThat(gate.isIntact()).isFalse();
    assertThat(gate.open(unconfirmed)).isFalse();
  }

  @Test
  void crashRecoveryWithinOneServerProcessCountsAsARestart() {
    HistoryGate fresh = new HistoryGate();
    fresh.observe(recovered("0/1"), new HistoryGate.Positions(50, 100));
    fresh.observe(recovered("0/2"), new HistoryGate.Positions(0, 120));

    assertThat(fresh.state()).isEqualTo(new HistoryGate.State(1, recovered("0/2"), false));
    assertThat(recovered("0/2").isSameAs(FIRST)).as("a report without a recovery").isTrue();
  }

  private static DatabaseHistory recovered(String position) {
    return new DatabaseHistory("shop", "system", 1, "first", "tables", "db:5432", position);
  }

  @Test
  void promotionThatAPeerReportsEndsTheUseOfTheFormerPrimary() {
    gate.learn(PROMOTED);
    gate.observe(RESTARTED, new HistoryGate.Positions(50, 100));

    assertThat(gate.state()).isEqualTo(new HistoryGate.State(1, null, false));
    assertThat(gate.successorOf(RESTARTED)).contains(PROMOTED);
  }

  @Test
  void promotionOfAnotherDatabaseWithTheSameSystemIdChangesNothing() {
    gate.learn(history("billing", 2, "other"));
    gate.observe(FIRST, new HistoryGate.Positions(50, 100));

    assertThat(gate.state()).isEqualTo(new HistoryGate.State(0, FIRST, true));
  }

  @Test
  void serverWithoutATimelineIsNoFormerPrimary() {
    assertThat(gate.successorOf(history("shop", 0, "unknown"))).isEmpty();
  }
}
