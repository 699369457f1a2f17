package io.actormesh.runtime.node.assembly;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.regex.Pattern;

/**
 * Loads the classes that only a database server or a second node would exercise. They are not
 * initialized, so none of their code runs.
 */
final class TrainingClasses {

  /** One class of each jar that is searched. */
  private static final List<String> ANCHORS =
      List.of(
          "org/postgresql/Driver.class",
          "io/actormesh/state/PrintTables.class",
          "io/actormesh/membership/arbiter/ArbiterStore.class");

  private static final Pattern SELECTED =
      Pattern.compile(
          "(org/postgresql/(?!osgi|sspi|gss|xa|xml|ds|translation)|io/actormesh/(state|membership)/)"
              + "[\\w/$]+\\.class");

  private TrainingClasses() {}

  static void load() throws IOException {
    ClassLoader loader = TrainingClasses.class.getClassLoader();
    for (String anchor : ANCHORS) {
      URL url = loader.getResource(anchor);
      if (url != null && url.openConnection() instanceof JarURLConnection jar) {
        for (JarEntry entry : Collections.list(jar.getJarFile().entries())) {
          if (SELECTED.matcher(entry.getName()).matches()) {
            load(entry.getName().replace(".class", "").replace('/', '.'), loader);
          }
        }
      }
    }
  }

  private static void load(String name, ClassLoader loader) {
    try {
      var unused = Class.forName(name, false, loader);
    } catch (ClassNotFoundException | LinkageError ignored) {
      // The class needs an optional library, so a node cannot load it either.
    }
  }
}
