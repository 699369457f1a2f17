package io.actormesh.it.pods;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Deflater;

/** Packages {@link PodApplication} as a fat jar, because {@code ./test} builds none. */
final class ApplicationJar {

  /** The class path elements that an application would not have. */
  private static final Pattern TEST_LIBRARY =
      Pattern.compile(
          ".*/(tests/(support|fixtures|runner)|tools/cli|runtime/(state|testkit))/(target|src)/.*"
              + "|.*/(playwright|fabric8|vertx)/.*\\.jar"
              + "|.*/(actormesh-(test|state|cli)|assertj|byte-buddy|jqwik|junit|h2|slick"
              + "|pekko-persistence-jdbc)[^/]*\\.jar");

  private static final Pattern OMITTED =
      Pattern.compile(
          "io/actormesh/it/(?!pods/PodApplication).*|(.*/)?module-info\\.class|logback-test\\.xml"
              + "|META-INF/(MANIFEST\\.MF|[^/]*\\.(SF|DSA|RSA))");

  private static final Pattern CONCATENATED =
      Pattern.compile("(application|reference|version)\\.conf|META-INF/services/.*");

  private final JarOutputStream jar;
  private final Set<String> written = new HashSet<>();
  private final Map<String, String> concatenated = new LinkedHashMap<>();

  private ApplicationJar(JarOutputStream jar) {
    this.jar = jar;
  }

  /**
   * Writes the jar, with the configuration files of the greeter sample.
   *
   * @param sources the root of the source tree of the release that the class path has
   */
  static void write(Path file, Path sources, String classPath) throws IOException {
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file));
        JarOutputStream jar = new JarOutputStream(out, manifest())) {
      jar.setLevel(Deflater.BEST_SPEED);
      ApplicationJar application = new ApplicationJar(jar);
      application.addDirectory(sources.resolve("samples/greeter/src/main/resources"));
      application.append("application.conf", "actormesh.warm-up = 0s");
      for (String element : classPath.split(File.pathSeparator, -1)) {
        if (!element.isEmpty() && !TEST_LIBRARY.matcher(element).matches()) {
          application.add(Path.of(element));
        }
      }
      for (Map.Entry<String, String> entry : application.concatenated.entrySet()) {
        jar.putNextEntry(new JarEntry(entry.getKey()));
        jar.write(entry.getValue().getBytes(UTF_8));
      }
    }
  }

  private static Manifest manifest() {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.put(Attributes.Name.MAIN_CLASS, PodApplication.class.getName());
    attributes.put(Attributes.Name.MULTI_RELEASE, "true");
    attributes.putValue("Add-Opens", "java.base/java.nio java.base/jdk.internal.misc");
    return manifest;
  }

  private void add(Path element) throws IOException {
    if (Files.isDirectory(element)) {
      addDirectory(element);
    } else if (Files.exists(element)) {
      try (FileSystem library = FileSystems.newFileSystem(element)) {
        addDirectory(library.getPath("/"));
      }
    }
  }

  private void addDirectory(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = root.relativize(file).toString();
        if (CONCATENATED.matcher(name).matches()) {
          append(name, Files.readString(file));
        } else if (!OMITTED.matcher(name).matches() && written.add(name)) {
          jar.putNextEntry(new JarEntry(name));
          Files.copy(file, jar);
        }
      }
    }
  }

  private void append(String name, String text) {
    concatenated.merge(name, text + "\n", String::concat);
  }
}
