package io.actormesh.test.runner;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The file from which {@code ./test --failed} repeats a run. Its first line has the suite and the
 * seed, and each further line the qualified name of a class. It is written after each change, so an
 * interrupted run also leaves its failures. Thread-safe.
 */
final class FailedClasses {

  private final Path file;
  private final String options;
  private final Set<String> names = new TreeSet<>();

  /**
   * Starts the record of a run. A class that failed in the previous run and is part of this one
   * stays in the record until it passes.
   */
  FailedClasses(Path file, String options, List<TestClass> classes) throws IOException {
    this.file = file;
    this.options = options;
    if (Files.exists(file)) {
      names.addAll(Files.readAllLines(file));
      names.retainAll(classes.stream().map(TestClass::name).toList());
    }
    write();
  }

  synchronized void add(TestClass test, boolean failed) {
    if (failed ? names.add(test.name()) : names.remove(test.name())) {
      write();
    }
  }

  private void write() {
    try {
      Files.write(file, Stream.concat(Stream.of(options), names.stream()).toList());
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to record the failed classes in " + file, e);
    }
  }
}
