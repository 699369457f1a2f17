package io.actormesh.api;

import static java.util.stream.Collectors.groupingBy;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The public types in the packages that an application is likely to import with a wildcard. */
final class ImportedNames {

  private static final List<String> JDK_PACKAGES =
      List.of(
          "java.io",
          "java.lang",
          "java.math",
          "java.net",
          "java.net.http",
          "java.nio",
          "java.nio.charset",
          "java.nio.file",
          "java.sql",
          "java.text",
          "java.time",
          "java.time.format",
          "java.time.temporal",
          "java.util",
          "java.util.concurrent",
          "java.util.concurrent.atomic",
          "java.util.concurrent.locks",
          "java.util.function",
          "java.util.regex",
          "java.util.stream");

  /**
   * Matches the top-level classes of Pekko's Java DSLs and of the packages that both DSLs share.
   */
  private static final Pattern PEKKO_CLASS =
      Pattern.compile(
          "org/apache/pekko/(?!.*(internal|impl|scaladsl)/)"
              + "((.*/)?(javadsl|japi|typed)/(.*/)?"
              + "|(actor|cluster|cluster/ddata|pattern|persistence|persistence/query|stream|util)/)?"
              + "\\w+\\.class");

  private final Map<String, List<String>> bySimpleName;

  private ImportedNames(List<String> types) {
    bySimpleName = types.stream().collect(groupingBy(ImportedNames::simpleName));
  }

  /** Combines the given types with those of the JDK and of the Pekko jars on the class path. */
  static ImportedNames of(Set<String> ownTypes) throws IOException {
    List<String> types = new ArrayList<>(ownTypes);
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (new File(entry).getName().startsWith("pekko-")) {
        try (ZipFile jar = new ZipFile(entry)) {
          jar.stream()
              .map(ZipEntry::getName)
              .filter(PEKKO_CLASS.asMatchPredicate())
              .forEach(file -> types.add(file.replace(".class", "").replace('/', '.')));
        }
      }
    }
    return new ImportedNames(types);
  }

  /** Returns the other public types that have the same simple name as the given type. */
  List<String> clashes(String type) {
    String name = simpleName(type);
    return Stream.concat(
            bySimpleName.getOrDefault(name, List.of()).stream(),
            JDK_PACKAGES.stream().map(jdkPackage -> jdkPackage + "." + name))
        .filter(other -> !other.equals(type) && isPublic(other))
        .toList();
  }

  private static String simpleName(String type) {
    return type.substring(type.lastIndexOf('.') + 1);
  }

  private static boolean isPublic(String type) {
    try {
      return Modifier.isPublic(
          Class.forName(type, false, ImportedNames.class.getClassLoader()).getModifiers());
    } catch (ClassNotFoundException absent) {
      return false;
    }
  }
}
