package io.actormesh.benchmarks.calls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** Reads the resource usage of a whole process. Requires Linux. */
public final class ProcessMeter {

  private ProcessMeter() {}

  /** Returns the CPU time of all threads. Unlike {@link CpuMeter}, it includes the JIT compiler. */
  public static double cpuSeconds(Process process) {
    return process.info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
  }

  /** Returns the CPU time of a process and its children, including those that have exited. */
  public static double cpuSecondsWithChildren(long pid) throws IOException {
    String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
    // Fields 14 to 17 are the times of the process and its former children, in hundredths of a
    // second.
    long ticks =
        Stream.of(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1))
            .skip(11)
            .limit(4)
            .mapToLong(Long::parseLong)
            .sum();
    long childNanos =
        ProcessHandle.of(pid)
            .orElseThrow()
            .children()
            .flatMap(child -> child.info().totalCpuDuration().stream())
            .mapToLong(Duration::toNanos)
            .sum();
    return ticks / 100.0 + childNanos / 1e9;
  }

  /** Returns the resident memory in MiB, including the pages that other processes share. */
  public static double residentMebibytes(long pid) {
    try (Stream<String> lines = Files.lines(Path.of("/proc/" + pid + "/status"))) {
      String line = lines.filter(each -> each.startsWith("VmRSS:")).findFirst().orElseThrow();
      return Long.parseLong(line.replaceAll("\\D", "")) / 1024.0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
