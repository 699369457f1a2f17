package io.actormesh.runtime.entity.verify;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Identifies the code that a fold could call, which is all code of the process. A digest depends on
 * the names and contents of the classes, and not on their location or their timestamps. Code that
 * cannot be read gets a random digest, so it counts as changed. All methods block.
 */
final class CodeDigests {
  private static final Logger LOG = LoggerFactory.getLogger(CodeDigests.class);

  /** Read once, because a deployment can replace the files while this process still runs. */
  private static final class Launched {
    static final CodeDigests CODE = new CodeDigests(launchPath());
  }

  private static final ClassValue<String> BY_CLASS =
      new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> type) {
          return compute(type);
        }
      };

  private final Map<Path, String> byEntry = new HashMap<>();

  /** Reads the entries of a class path, including the {@code Class-Path} of each manifest. */
  CodeDigests(Collection<Path> entries) {
    entries.forEach(this::add);
  }

  /** Returns the digest of the class path and the module path. */
  static String ofProcess() {
    return Launched.CODE.digest();
  }

  /** Returns the digest of the process, together with the class loaders of an application class. */
  static String of(Class<?> type) {
    return BY_CLASS.get(type);
  }

  private static List<Path> launchPath() {
    List<Path> entries = new ArrayList<>();
    split("java.class.path").forEach(entries::add);
    split("jdk.module.path")
        .forEach(
            entry -> {
              entries.add(entry);
              File[] jars = entry.toFile().listFiles((folder, name) -> name.endsWith(".jar"));
              Stream.ofNullable(jars).flatMap(Stream::of).map(File::toPath).forEach(entries::add);
            });
    return entries;
  }

  private static Stream<Path> split(String property) {
    return Stream.of(System.getProperty(property, "").split(File.pathSeparator, -1))
        .filter(entry -> new File(entry).exists())
        .map(Path::of);
  }

  private static String compute(Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    if (source == null || source.getLocation() == null) {
      return unknown(type.getName());
    }
    List<URL> locations = new ArrayList<>();
    for (ClassLoader loader = type.getClassLoader(); loader != null; loader = loader.getParent()) {
      if (loader instanceof URLClassLoader files) {
        locations.addAll(List.of(files.getURLs()));
      }
    }
    if (locations.isEmpty() && Launched.CODE.contains(source.getLocation())) {
      return ofProcess();
    }
    locations.add(source.getLocation());
    CodeDigests further = new CodeDigests(List.of());
    for (URL location : locations) {
      if (location.getProtocol().equals("file")) {
        further.add(location);
      } else if (!Launched.CODE.contains(location)) {
        return unknown(location);
      }
    }
    return hash(Stream.of(ofProcess(), further.digest()));
  }

  /** Returns whether a location is an entry, or is nested in one as in a Spring Boot jar. */
  private boolean contains(URL location) {
    return byEntry.keySet().stream()
        .anyMatch(entry -> location.toString().contains(entry.toUri().getRawPath()));
  }

  String digest() {
    // The order in which the JVM expands a wildcard differs between machines.
    return hash(byEntry.values().stream());
  }

  private void add(URL location) {
    try {
      add(Path.of(location.toURI()));
    } catch (URISyntaxException | IllegalArgumentException e) {
      String random = unknown(location);
      byEntry.put(Path.of(random), random);
    }
  }

  private void add(Path entry) {
    if (!Files.exists(entry)) {
      return;
    }
    try {
      Path real = entry.toRealPath();
      if (byEntry.putIfAbsent(real, "") == null) {
        byEntry.put(real, Files.isDirectory(real) ? readClasses(real) : readFile(real));
      }
    } catch (IOException | IllegalArgumentException e) {
      byEntry.put(entry, unknown(entry));
    }
  }

  /** Reads only the directory of a jar, which has the checksum of each file. */
  private String readFile(Path file) throws IOException {
    try (JarFile jar = new JarFile(file.toFile(), false)) {
      Manifest manifest = jar.getManifest();
      String others =
          manifest == null
              ? null
              : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      for (String other : (others == null ? "" : others).split(" ", -1)) {
        if (!other.isEmpty()) {
          addReferenced(file, other);
        }
      }
      return hash(jar.stream().map(each -> each.getName() + " " + each.getCrc()));
    } catch (ZipException sourceFile) {
      return checksum(file);
    }
  }

  private void addReferenced(Path jar, String reference) {
    try {
      add(Path.of(jar.toUri().resolve(reference)));
    } catch (IllegalArgumentException | FileSystemNotFoundException noFileUri) {
      // A class loader also accepts the characters that a URI must escape.
      add(jar.resolveSibling(reference));
    }
  }

  /** Skips all other files, because the working directory can be on the class path. */
  private static String readClasses(Path root) throws IOException {
    List<String> classes = new ArrayList<>();
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            return folder.equals(root)
                    || folder
                        .getFileName()
                        .toString()
                        .chars()
                        .allMatch(Character::isJavaIdentifierPart)
                ? FileVisitResult.CONTINUE
                : FileVisitResult.SKIP_SUBTREE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            if (file.toString().endsWith(".class")) {
              classes.add(root.relativize(file) + " " + checksum(file));
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure) {
            // A class loader cannot read it either.
            return FileVisitResult.CONTINUE;
          }
        });
    return hash(classes.stream());
  }

  private static String checksum(Path file) throws IOException {
    CRC32 checksum = new CRC32();
    checksum.update(Files.readAllBytes(file));
    return Long.toString(checksum.getValue());
  }

  private static String hash(Stream<String> parts) {
    return UUID.nameUUIDFromBytes(String.join("\n", parts.sorted().toList()).getBytes(UTF_8))
        .toString();
  }

  private static String unknown(Object location) {
    LOG.info(
        "Cannot read the code of {}, so entities verify their snapshots after each restart.",
        location);
    return UUID.randomUUID().toString();
  }
}
