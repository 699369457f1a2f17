package io.actormesh.runtime.config;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Detects the versions of libraries on the class path without loading their classes. The version is
 * read from the name of the JAR file or, in an uber-JAR, from the Maven metadata.
 */
final class ClassPathLibraries {

  private ClassPathLibraries() {}

  /**
   * Returns the version of each library, keyed by artifact ID. A library is omitted if it is not on
   * the class path or its version cannot be determined.
   */
  static Map<String, LibraryVersion> detectVersions(ClassLoader loader, List<Library> libraries) {
    Map<String, LibraryVersion> versions = new HashMap<>();
    for (Library library : libraries) {
      URL url = loader.getResource(library.markerClass().concat(".class"));
      String text = url == null ? null : versionFromJarName(url.toString(), library.artifact());
      if (url != null && text == null) {
        text = versionFromPomProperties(loader, library);
      }
      LibraryVersion version = text == null ? null : LibraryVersion.parse(text);
      if (version != null) {
        versions.put(library.artifact(), version);
      }
    }
    return versions;
  }

  /**
   * Extracts the version from a resource URL such as {@code …/pekko-actor_2.13-1.2.1.jar!/org/…} or
   * {@code …/kryo-5.6.2.jar!/com/…}. Returns null if the URL does not refer to a JAR file that is
   * named after the artifact.
   */
  private static @Nullable String versionFromJarName(String url, String artifact) {
    int end = url.lastIndexOf(".jar!");
    int name = url.lastIndexOf('/', end) + 1;
    if (end < 0 || !url.startsWith(artifact, name)) {
      return null;
    }
    int suffix = name + artifact.length();
    int dash = url.startsWith("_", suffix) ? url.indexOf('-', suffix) : suffix;
    return url.startsWith("-", dash) && dash < end ? url.substring(dash + 1, end) : null;
  }

  private static @Nullable String versionFromPomProperties(ClassLoader loader, Library library) {
    String file =
        "META-INF/maven/" + library.group() + "/" + library.artifact() + "/pom.properties";
    try (@Nullable InputStream in = loader.getResourceAsStream(file)) {
      Properties properties = new Properties();
      if (in != null) {
        properties.load(in);
      }
      return properties.getProperty("version");
    } catch (IOException | IllegalArgumentException e) {
      return null;
    }
  }
}
