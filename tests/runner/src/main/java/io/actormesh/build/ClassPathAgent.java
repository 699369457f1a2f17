package io.actormesh.build;

import java.io.File;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarFile;

/**
 * Adds JAR files to the system class path of Maven's JVM, for which {@code mvn} has no option.
 *
 * <p>javac creates a class loader for the plugins of each compilation, so the JVM would load and
 * compile Error Prone twice per module. That loader asks the system class loader first.
 */
public final class ClassPathAgent {

  private ClassPathAgent() {}

  /** Appends the class path that the given file contains. */
  public static void premain(String file, Instrumentation instrumentation) throws IOException {
    for (String entry : Files.readString(Path.of(file)).split(File.pathSeparator, -1)) {
      try (JarFile jar = new JarFile(entry)) {
        instrumentation.appendToSystemClassLoaderSearch(jar);
      }
    }
  }
}
