package io.actormesh.it.checker;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The files that the test and all nodes share. Each line is one atomic append, so a file has a
 * total order, and survives the crash of a node and the restore of the database. Empty files serve
 * as markers that change the behavior of a service.
 */
public record SharedFiles(Path directory) {

  public void append(String file, String line) {
    write(file, line + "\n");
  }

  /** Returns the complete lines of a file. A concurrent append can leave an incomplete one. */
  public List<String> lines(String file) throws IOException {
    String text = exists(file) ? Files.readString(directory.resolve(file)) : "";
    return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
  }

  public void create(String marker) {
    write(marker, "");
  }

  public boolean exists(String marker) {
    return Files.exists(directory.resolve(marker));
  }

  /** Deletes a marker, and returns whether this caller has deleted it. */
  @CanIgnoreReturnValue
  public boolean delete(String marker) {
    return directory.resolve(marker).toFile().delete();
  }

  private void write(String file, String text) {
    try {
      Files.writeString(directory.resolve(file), text, CREATE, APPEND);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
