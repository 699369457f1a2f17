package io.actormesh.grpc.server;

import io.actormesh.test.Program;
import io.actormesh.test.StartsJvms;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Fills each kind of route with its largest permitted input, in a JVM with 128 MiB of heap. */
@StartsJvms
@Tag("full")
@Timeout(value = 4, unit = TimeUnit.MINUTES)
class BodyBudgetTest {

  @Test
  void concurrentLargeBodiesGetOnlySuccessesAnd503(@TempDir Path folder) {
    String output =
        Program.java("-Xmx128m", "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError")
            .arguments("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"))
            .arguments(BodyBudgetRun.class.getName())
            .in(folder)
            .timeout(Duration.ofMinutes(3))
            .run()
            .assertSuccess();
    output.lines().filter(line -> line.startsWith("RESULT")).forEach(System.out::println);
  }
}
