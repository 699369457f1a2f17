package io.actormesh.test;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The file behind a standard stream of a {@link Program}. Thread-safe. */
final class ProgramFile implements AutoCloseable {

  static final ProgramFile EMPTY = log(new File("/dev/null"));

  private final Path path;
  private final boolean temporary;
  private @Nullable String deletedText;

  private ProgramFile(Path path, boolean temporary) {
    this.path = path;
    this.temporary = temporary;
  }

  static ProgramFile log(File file) {
    return new ProgramFile(file.toPath(), false);
  }

  static ProgramFile temporary(String text) {
    try {
      return new ProgramFile(Files.writeString(Files.createTempFile("program", null), text), true);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  File file() {
    return path.toFile();
  }

  /** Returns the content. It may end in an incomplete character, on which readString would fail. */
  synchronized String text() {
    try {
      return deletedText != null ? deletedText : new String(Files.readAllBytes(path), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Deletes the file if it is temporary. Its text remains available. */
  @Override
  public synchronized void close() {
    if (temporary) {
      deletedText = text();
      file().delete();
    }
  }
}
