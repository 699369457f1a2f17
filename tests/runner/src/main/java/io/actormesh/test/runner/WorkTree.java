package io.actormesh.test.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** The state of a Git work tree. */
final class WorkTree {

  private WorkTree() {}

  /** Returns whether the given commit is checked out, and no file differs from it. */
  static boolean isAt(Path root, String commit) {
    ProcessBuilder git =
        new ProcessBuilder("git", "--no-optional-locks", "status", "--porcelain=v2", "--branch")
            .directory(root.toAbsolutePath().toFile())
            .redirectErrorStream(true);
    try (InputStream output = git.start().getInputStream()) {
      List<String> lines = new String(output.readAllBytes(), UTF_8).lines().toList();
      // Every line but the headers names a changed file or an error.
      return lines.contains("# branch.oid " + commit)
          && lines.stream().allMatch(line -> line.startsWith("# "));
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to run git status in " + git.directory(), e);
    }
  }
}
