package io.actormesh.runtime.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class StartWithoutLoggingTest {

  private final List<String> output = new ArrayList<>();

  @Test
  void slowJoinIsReportedWithMethodAndTimeoutIfLoggingIsMissing() {
    reportSlowJoin(true, new CompletableFuture<>());
    assertThat(output)
        .singleElement()
        .asString()
        .contains("node a is waiting to join", "seeds 10.0.0.1:7355", "60 s", "No logging backend");
  }

  @Test
  void nothingIsReportedIfJoinedOrLoggingIsAvailable() {
    reportSlowJoin(true, CompletableFuture.completedFuture("joined"));
    reportSlowJoin(false, new CompletableFuture<>());
    assertThat(output).isEmpty();
    assertThat(StartWithoutLogging.create().enabled())
        .as("Logback is on the test class path")
        .isFalse();
  }

  private void reportSlowJoin(boolean enabled, CompletableFuture<?> joined) {
    new StartWithoutLogging(enabled, Runnable::run, output::add)
        .reportSlowJoin(joined, "a", "seeds 10.0.0.1:7355", Duration.ofSeconds(60));
  }
}
