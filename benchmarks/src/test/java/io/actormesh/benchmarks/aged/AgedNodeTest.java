package io.actormesh.benchmarks.aged;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.Program;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.database.PostgresDatabase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the cases of {@link AgedBenchmark} in a heap of 128 MiB, which their data far exceeds. */
@StartsJvms
@Tag("soak")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class AgedNodeTest {

  @ParameterizedTest
  @ValueSource(strings = {"G1", "Serial", "Parallel"})
  void nodeCompletesEveryCaseWithoutRunningOutOfMemory(String collector, @TempDir Path directory)
      throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      String output =
          Program.java(
                  "-Xmx128m",
                  "-XX:+Use" + collector + "GC",
                  "-XX:+ExitOnOutOfMemoryError",
                  "-Daged.scale=0.02",
                  "-cp",
                  System.getProperty("java.class.path"),
                  AgedBenchmark.class.getName(),
                  database.url() + (database.url().contains("?") ? "&" : "?") + "user=shop")
              .in(directory)
              .timeout(Duration.ofMinutes(8))
              .run()
              .assertSuccess();

      assertThat(output).contains("600 rows in", "12,000 rows");
    }
  }
}
