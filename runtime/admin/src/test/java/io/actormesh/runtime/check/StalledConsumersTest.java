package io.actormesh.runtime.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.admin.ConsumerAdmin.Listing;
import io.actormesh.runtime.events.admin.ConsumerAdmin.Registered;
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
            false);
    return check(new Listing(List.of(new Registered(consumer, "a:7355")), Map.of()));
  }

  private static List<MeshFinding> check(Listing listing) {
    return MeshCheck.of(
        new MeshSnapshot("a", NOW, List.of(), List.of(), List.of()).withConsumers(listing));
  }
}
