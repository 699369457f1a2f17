package io.actormesh.runtime.admin;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.admin.FailureReports.Report;
import io.actormesh.runtime.client.diagnostics.RecentFailures;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.telemetry.FailedCalls;
import io.actormesh.runtime.telemetry.FailedCalls.Sum;
import io.actormesh.runtime.telemetry.TelemetrySettings;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FailureReportsTest {

  @Test
  void countsOfThousandsOfServicesArriveInPartsAndAreAddedOverNodes() {
    FailedCalls counters = new CallMetrics(() -> 0, TelemetrySettings.DEFAULTS).failedCalls();
    IntStream.range(0, 2000).forEach(i -> counters.record("cart", "s" + i, "MESH-DEADLINE"));
    LocalFailures node = new LocalFailures("a", counters, new RecentFailures(), () -> 0);

    RecentFailuresPage page = read(after -> node.report(FailureFilter.ALL, after));

    assertThat(page.plus(page).counts()).hasSize(2000).allMatch(sum -> sum.count() == 2);
    assertThat(node.report(FailureFilter.ALL, "").counts()).hasSize(LocalFailures.MAX_COUNTS);
    assertThat(node.report(new FailureFilter("s999", ""), "").counts())
        .containsExactly(new Sum("s999", "MESH-DEADLINE", 1, 1, 0));
  }

  private static RecentFailuresPage read(Function<String, Report> parts) {
    return FailureReports.read(after -> completedStage(parts.apply(after)), "")
        .toCompletableFuture()
        .join();
  }
}
