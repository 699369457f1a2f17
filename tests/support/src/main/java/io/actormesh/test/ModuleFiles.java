package io.actormesh.test;

import java.nio.file.Path;

/**
 * Locates the files of the module whose test is running. A relative path cannot do this, because a
 * JVM that several modules share has only one working directory.
 */
public final class ModuleFiles {

  private ModuleFiles() {}

  /** Resolves a path against the module's directory, which Surefire and {@code ./test} both set. */
  public static Path path(String first, String... more) {
    Path module = Path.of(System.getProperty("basedir", "")).toAbsolutePath();
    return module.resolve(Path.of(first, more)).normalize();
  }
}
