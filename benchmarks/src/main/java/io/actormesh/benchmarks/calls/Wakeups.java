package io.actormesh.benchmarks.calls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A snapshot of how often each thread of some processes has woken up. A wake-up is a voluntary
 * context switch in Linux's {@code /proc}. Linux forgets the count of a thread that has exited.
 */
public final class Wakeups {

  private static final Pattern STATUS =
      Pattern.compile(
          "Name:\\t([^\\n]*)\\n.*\\nvoluntary_ctxt_switches:\\s+(\\d+)", Pattern.DOTALL);

  private record Count(String threadName, long wakeups) {}

  private final Map<Long, Count> byThreadId;

  private Wakeups(Map<Long, Count> byThreadId) {
    this.byThreadId = byThreadId;
  }

  /** Reads the current counts of all threads of the processes. */
  public static Wakeups of(List<Long> pids) {
    Map<Long, Count> counts = new HashMap<>();
    for (long pid : pids) {
      try (Stream<Path> tasks = Files.list(Path.of("/proc/" + pid + "/task"))) {
        tasks.forEach(task -> read(task, counts));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return new Wakeups(counts);
  }

  private static void read(Path task, Map<Long, Count> counts) {
    try {
      Matcher status = STATUS.matcher(Files.readString(task.resolve("status")));
      if (status.find()) {
        counts.put(
            Long.valueOf(task.getFileName().toString()),
            new Count(status.group(1), Long.parseLong(status.group(2))));
      }
    } catch (IOException unreadable) {
      if (Files.exists(task)) {
        throw new UncheckedIOException(unreadable);
      }
    }
  }

  /** Returns the wake-ups between an earlier snapshot and this one. */
  public Wakeups since(Wakeups earlier) {
    Map<Long, Count> differences = new HashMap<>();
    byThreadId.forEach(
        (id, now) -> {
          Count before = earlier.byThreadId.get(id);
          long wakeups = now.wakeups() - (before == null ? 0 : before.wakeups());
          differences.put(id, new Count(now.threadName(), wakeups));
        });
    return new Wakeups(differences);
  }

  /** Returns the wake-ups of all threads. */
  public long total() {
    return byThreadId.values().stream().mapToLong(Count::wakeups).sum();
  }

  /**
   * Returns the wake-ups by thread name, without digits. Linux keeps only the first 15 characters
   * of a name.
   */
  public Map<String, Long> byThreadName() {
    Map<String, Long> groups = new TreeMap<>();
    for (Count count : byThreadId.values()) {
      groups.merge(count.threadName().replaceAll("\\d", ""), count.wakeups(), Long::sum);
    }
    return groups;
  }
}
