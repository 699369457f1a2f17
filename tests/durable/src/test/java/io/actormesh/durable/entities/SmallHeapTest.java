package io.actormesh.durable.entities;

import io.actormesh.durable.entities.SmallHeapRun.Scenario;
import io.actormesh.test.Program;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.database.PostgresDatabase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a node whose data is larger than its heap. */
@StartsJvms
@Tag("full")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class SmallHeapTest {

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"G1", "Serial", "Parallel"})
  void idleDurableEntitiesOfAllServicesArePassivatedAndInMemoryOnesSurvive(String collector)
      throws Exception {
    run(Scenario.IDLE_ENTITIES, collector);
  }

  @ParameterizedTest
  @ValueSource(strings = {"G1", "Serial", "Parallel"})
  void callIsRejectedAsNotStartedWhileAllEntitiesAreBusy(String collector) throws Exception {
    run(Scenario.BUSY_ENTITIES, collector);
  }

  @Test
  void recoveryRetainsTheSameBytesForTenTimesTheHistory() throws Exception {
    run(Scenario.LONG_RECOVERY, "Serial");
  }

  @Test
  void anotherServiceStartsEntitiesBeforeAnyLongRecoveryEnds() throws Exception {
    run(Scenario.CONCURRENT_RECOVERIES, "Serial");
  }

  @Test
  void pagesOfLargeRowsEndAtASizeInPostgresql() throws Exception {
    run(Scenario.LARGE_ROWS, "Serial");
  }

  @Test
  void pagesOfLargeRowsEndAtASizeInH2() {
    run(
        Scenario.LARGE_ROWS,
        "Serial",
        "jdbc:h2:" + folder.resolve("state") + ";CASE_INSENSITIVE_IDENTIFIERS=TRUE");
  }

  private void run(Scenario scenario, String collector) throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      run(scenario, collector, database.url());
    }
  }

  private void run(Scenario scenario, String collector, String url) {
    String output =
        Program.java("-Xmx128m", "-XX:+Use" + collector + "GC", "-XX:+ExitOnOutOfMemoryError")
            .arguments("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"))
            .arguments(SmallHeapRun.class.getName(), scenario.name(), url)
            .in(folder)
            .timeout(Duration.ofMinutes(5))
            .run()
            .assertSuccess();
    output.lines().filter(line -> line.startsWith("RESULT")).forEach(System.out::println);
  }
}
