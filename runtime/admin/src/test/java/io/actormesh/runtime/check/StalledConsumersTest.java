package io.actormesh.runtime.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.admin.ConsumerAdmin.Listing;
import io.actormesh.runtime.events.admin.ConsumerAdmin.Registered;
import io.actormesh.runtime.events.admin.WorkflowReport;
import io.actormesh.runtime.state.WorkflowIndex;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StalledConsumersTest {

  private static final Instant NOW = Instant.parse("2030-01-01T12:00:00Z");
  private static final List<String> A = List.of("a");
  private static final List<String> NONE = List.of();

  @Test
  void recentBacklogIsNoFinding() {
    assertThat(check(300, 0, A, NONE)).isEmpty();
  }

  @Test
  void failingKeysAndOldBacklogAreWarnings() {
    assertThat(check(1, 2, A, NONE))
        .singleElement()
        .asString()
        .contains("WARNING", "FAILING_KEYS", "2 keys of orders", "meshctl consumers show mail");
    assertThat(check(600, 0, A, NONE))
        .singleElement()
        .asString()
        .contains("WARNING", "BACKLOG", "40 events", "10 minutes");
  }

  @Test
  void consumerThatNoNodeRunsHasOneFinding() {
    assertThat(check(600, 2, NONE, A))
        .singleElement()
        .asString()
        .contains("WARNING", "CONSUMER_STOPPED", "meshctl consumers retire mail");
  }

  @Test
  void rollingUpdateBecomesAWarningWhenTheBacklogIsOld() {
    assertThat(check(10, 0, A, List.of("b")))
        .extracting(MeshFinding::severity)
        .containsExactly(Severity.INFO);
    assertThat(check(600, 0, A, List.of("b")))
        .extracting(MeshFinding::severity)
        .containsExactly(Severity.WARNING, Severity.WARNING);
  }

  @Test
  void failureToListConsumersIsAWarning() {
    assertThat(check(new Listing(List.of(), Map.of("b", "Statement timeout"))))
        .singleElement()
        .asString()
        .contains("WARNING", "node b", "Statement timeout");
  }

  @Test
  void stuckInstancesAreNamedOnlyInADetailedCheck() {
    var instance =
        new WorkflowReport(
            "o-17",
            "COMPENSATING",
            "charge",
            NOW,
            9,
            "Down",
            NOW,
            null,
            true,
            null,
            false,
            null,
            false);
    MeshSnapshot snapshot = workflow(3, A).withStuck(Map.of("orders", List.of(instance)));

    assertThat(MeshCheck.of(snapshot, true))
        .singleElement()
        .asString()
        .contains(
            "WARNING",
            "3 instances are stuck",
            "including o-17 at 'undo:charge'",
            "meshctl workflows resolve orders")
        .doesNotContain("skip");
    assertThat(MeshCheck.of(snapshot, false))
        .singleElement()
        .asString()
        .contains("'undo:charge'")
        .doesNotContain("o-17");
  }

  @Test
  void recentlyFailedStepIsNoWarning() {
    assertThat(MeshCheck.of(workflow(0, A), true))
        .extracting(MeshFinding::severity)
        .containsExactly(Severity.INFO);
  }

  @Test
  void workflowThatNoNodeHostsHasOneFinding() {
    assertThat(MeshCheck.of(workflow(3, NONE), true))
        .singleElement()
        .asString()
        .contains("CONSUMER_STOPPED", "7 unfinished instances", "without compensation");
  }

  private static MeshSnapshot workflow(int stuck, List<String> runningOn) {
    var steps =
        new ConsumerStatus(
            "orders.workflow-steps",
            "orders",
            4,
            NOW.minusSeconds(stuck == 0 ? 1 : 600),
            4,
            runningOn,
            NONE,
            false,
            new WorkflowIndex.Counts(7, 0, stuck, 0),
            null,
            NOW,
            false);
    return new MeshSnapshot("a", NOW, List.of(), List.of(), List.of())
        .withConsumers(new Listing(List.of(new Registered(steps, "a:7355")), Map.of()));
  }

  private static List<MeshFinding> check(
      int ageSeconds, int failingKeys, List<String> runningOn, List<String> missingOn) {
    var consumer =
        new ConsumerStatus(
            "mail",
            "orders",
            40,
            NOW.minusSeconds(ageSeconds),
            failingKeys,
            runningOn,
            missingOn,
            false,
            null,
            null,
            NOW,
            false);
    return check(new Listing(List.of(new Registered(consumer, "a:7355")), Map.of()));
  }

  private static List<MeshFinding> check(Listing listing) {
    return MeshCheck.of(
        new MeshSnapshot("a", NOW, List.of(), List.of(), List.of()).withConsumers(listing), true);
  }
}
