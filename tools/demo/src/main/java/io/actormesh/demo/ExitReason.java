package io.actormesh.demo;

import java.util.List;
import java.util.stream.Collectors;

/** Determines from the log of a process why the process exited. */
final class ExitReason {

  /** The exit code after SIGKILL (128 + 9). */
  private static final int KILLED = 137;

  private static final String EXCEPTION = "Exception in thread \"main\"";
  private static final String NO_VM = "Error occurred during initialization of VM";
  private static final String NO_MEMORY = "# There is insufficient memory";
  private static final String FINDING = "  - ";

  private ExitReason() {}

  /**
   * Returns a one-line reason, such as a port that is in use or insufficient memory.
   *
   * @param log the output of the process since its last start
   */
  static String of(int exitCode, List<String> log) {
    return "exit code " + exitCode + ": " + cause(exitCode, log);
  }

  private static String cause(int exitCode, List<String> log) {
    for (int i = log.size() - 1; i >= 0; i--) {
      List<String> rest = log.subList(i + 1, log.size());
      if (log.get(i).startsWith(EXCEPTION)) {
        String findings =
            rest.stream()
                .takeWhile(line -> line.startsWith(FINDING))
                .map(line -> line.substring(FINDING.length()))
                .collect(Collectors.joining(" "));
        return findings.isEmpty() ? log.get(i) : findings;
      }
      if (log.get(i).startsWith(NO_VM)) {
        return rest.isEmpty() ? NO_VM : rest.get(0);
      }
      if (log.get(i).startsWith(NO_MEMORY)) {
        return log.get(i).substring(2);
      }
    }
    if (exitCode == KILLED) {
      return "killed by the operating system, which may be out of memory";
    }
    return log.isEmpty() ? "the process produced no output" : log.get(log.size() - 1);
  }
}
