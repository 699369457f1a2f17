package io.actormesh.gateway;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The files on which an attempt to load the configuration depends, with their contents before the
 * attempt read them. The files need not exist or be valid. Not thread-safe.
 */
final class WatchedFiles {

  private final Map<File, String> loaded = new HashMap<>();
  private Map<File, String> polled = Map.of();

  void add(File file) {
    loaded.computeIfAbsent(file, WatchedFiles::content);
  }

  /**
   * Returns whether a file has changed. A change must be the same in two polls, because an editor
   * may still be writing.
   */
  boolean poll() {
    Map<File, String> previous = polled;
    polled =
        loaded.keySet().stream().collect(Collectors.toMap(file -> file, WatchedFiles::content));
    return !polled.equals(loaded) && polled.equals(previous);
  }

  /** Reads a file, because a replaced file or symbolic link can keep its modification time. */
  private static String content(File file) {
    try {
      // Reading a pipe would take its content from the parser.
      return file.isFile() ? Files.readString(file.toPath(), ISO_8859_1) : "not a regular file";
    } catch (IOException e) {
      return e.toString();
    }
  }
}
