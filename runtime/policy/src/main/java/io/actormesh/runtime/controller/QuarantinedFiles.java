package io.actormesh.runtime.controller;

import io.actormesh.runtime.util.DurableFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Policy files that were renamed with the suffix {@code .aside} because they could not be read.
 * Such a file may be the only remaining copy of a policy, so it is never overwritten or deleted.
 */
final class QuarantinedFiles {

  private static final String SUFFIX = ".aside";

  private QuarantinedFiles() {}

  /**
   * Renames a file, or a directory at its path, to an unused quarantine name and returns the new
   * path.
   */
  static Path quarantine(Path file) throws IOException {
    for (int number = 1; ; number++) {
      Path quarantined =
          file.resolveSibling(file.getFileName() + SUFFIX + (number == 1 ? "" : number));
      if (!Files.exists(quarantined, LinkOption.NOFOLLOW_LINKS)) {
        try {
          Files.move(file, quarantined);
          DurableFile.syncDirectory(quarantined);
          return quarantined;
        } catch (FileAlreadyExistsException nameTaken) {
          // Another process has just taken this name, so the loop tries the next number.
        }
      }
    }
  }

  /** Returns the quarantined files in a directory, sorted by name. */
  static List<Path> list(Path directory) throws IOException {
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + SUFFIX + "*")) {
      files.forEach(found::add);
    }
    Collections.sort(found);
    return found;
  }

  /** Returns the original path of a quarantined file. */
  static Path originalPath(Path quarantined) {
    String name = quarantined.getFileName().toString();
    return quarantined.resolveSibling(name.substring(0, name.lastIndexOf(SUFFIX)));
  }
}
