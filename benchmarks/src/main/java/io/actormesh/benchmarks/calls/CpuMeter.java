package io.actormesh.benchmarks.calls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** CPU time of processes, without their JIT compiler threads, from Linux's {@code /proc}. */
public final class CpuMeter {

  private static final double SECONDS_PER_TICK = 0.01;
  private static final int UTIME = 11;
  private static final int STIME = 12;

  /** The ticks last seen of each process's compiler threads, which end when they are idle. */
  private static final Map<Long, Map<Path, Long>> COMPILERS = new ConcurrentHashMap<>();

  private CpuMeter() {}

  /** Seconds of CPU that the processes have used so far, also in threads that have ended. */
  public static double seconds(List<Long> pids) {
    return pids.stream().mapToLong(CpuMeter::ofProcess).sum() * SECONDS_PER_TICK;
  }

  private static long ofProcess(long pid) {
    Path process = Path.of("/proc/" + pid);
    Map<Path, Long> compilers = COMPILERS.computeIfAbsent(pid, first -> new ConcurrentHashMap<>());
    try (Stream<Path> tasks = Files.list(process.resolve("task"))) {
      tasks.forEach(task -> noteIfCompiler(task, compilers));
      return ticks(Files.readString(process.resolve("stat")))
          - compilers.values().stream().mapToLong(Long::longValue).sum();
    } catch (IOException gone) {
      throw new UncheckedIOException(gone);
    }
  }

  private static void noteIfCompiler(Path task, Map<Path, Long> compilers) {
    try {
      String stat = Files.readString(task.resolve("stat"));
      if (stat.contains("(C1 Comp") || stat.contains("(C2 Comp")) {
        compilers.put(task, ticks(stat));
      }
    } catch (IOException unreadable) {
      // The thread may end between opening the file and reading it: ESRCH, which has no type.
      if (Files.exists(task)) {
        throw new UncheckedIOException(unreadable);
      }
    }
  }

  private static long ticks(String stat) {
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return Long.parseLong(fields[UTIME]) + Long.parseLong(fields[STIME]);
  }
}
