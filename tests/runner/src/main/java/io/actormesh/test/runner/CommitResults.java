package io.actormesh.test.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * The results of all runs of {@code ./test --all} on one commit, from which the next run resumes. A
 * line is appended as soon as a class ends, so a killed run loses only its running classes. The
 * last line of a class and phase decides whether it has passed. Thread-safe.
 */
final class CommitResults {

  private static final String PASSED = "PASSED";
  private static final String FAILED = "FAILED";
  private static final int MAX_REASON_LENGTH = 200;

  private final Path directory;
  private final Path file;
  private final String phase;
  private final boolean ci;
  private final BooleanSupplier workTreeUnchanged;

  /**
   * Opens the results in a commit's directory, and creates it if necessary.
   *
   * @param phase the name of the suite and of the versions under test, without spaces
   * @param ci whether a missing program fails a test, so that a skipped test can only lack a
   *     feature that no installation provides
   * @param workTreeUnchanged returns whether the work tree still equals the commit
   */
  CommitResults(Path directory, String phase, boolean ci, BooleanSupplier workTreeUnchanged)
      throws IOException {
    this.directory = Files.createDirectories(directory);
    this.file = Files.write(directory.resolve("results.txt"), new byte[0], CREATE, APPEND);
    this.phase = phase;
    this.ci = ci;
    this.workTreeUnchanged = workTreeUnchanged;
  }

  /** Returns those of the given classes that have not passed in this phase. */
  synchronized List<TestClass> remaining(List<TestClass> classes) throws IOException {
    Set<String> passed = read().passed();
    return classes.stream().filter(test -> !passed.contains(key(test))).toList();
  }

  /** Records a result, unless it lacks tests or the work tree has changed. */
  synchronized void add(TestClass test, ClassResult result) throws IOException {
    boolean passed = result.failures().isEmpty();
    boolean incomplete = passed && !ci && !result.missingPrerequisites().isEmpty();
    if (incomplete || !workTreeUnchanged.getAsBoolean()) {
      return;
    }
    String line = key(test) + "\t" + (passed ? PASSED : FAILED + "\t" + reason(result));
    // Unlike writeString, getBytes accepts a message with half of a surrogate pair.
    Files.write(file, (line + "\n").getBytes(UTF_8), APPEND);
  }

  /**
   * Returns a line for each failure of a class that has passed since, in any phase. Also writes
   * them to {@code repeats.txt}, which {@code ./test} copies to the record of a releasable commit.
   */
  synchronized List<String> saveRepeats() throws IOException {
    History history = read();
    List<String> repeats = new ArrayList<>();
    history
        .failures()
        .forEach(
            (key, reasons) -> {
              if (history.passed().contains(key)) {
                reasons.forEach(reason -> repeats.add(key + ": " + reason));
              }
            });
    Files.write(directory.resolve("repeats.txt"), repeats);
    return repeats;
  }

  private record History(Set<String> passed, Map<String, List<String>> failures) {}

  private History read() throws IOException {
    History history = new History(new HashSet<>(), new TreeMap<>());
    for (String line : Files.readAllLines(file)) {
      String[] fields = line.split("\t", 3);
      if (fields.length == 2 && fields[1].equals(PASSED)) {
        history.passed().add(fields[0]);
      } else if (fields.length == 3) {
        history.passed().remove(fields[0]);
        history.failures().computeIfAbsent(fields[0], key -> new ArrayList<>()).add(fields[2]);
      }
    }
    return history;
  }

  /** Returns a key with the qualified name, because two classes can have the same label. */
  private String key(TestClass test) {
    return test.module().name() + "/" + test.name() + " (" + phase + ")";
  }

  private static String reason(ClassResult result) {
    String reason = result.failures().get(0).replaceAll("\\s+", " ").strip();
    return reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH));
  }
}
