package io.actormesh.test.runner;

import static io.actormesh.test.runner.TestClass.MODULE_JVM;
import static io.actormesh.test.runner.TestClass.OPTIMIZING_JVM;
import static io.actormesh.test.runner.TestClass.STARTS_JVMS;
import static io.actormesh.test.selection.TestSource.TEST_NAME;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.platform.commons.support.AnnotationSupport;

/** Finds the test classes of the modules, and assigns a JVM to each of them. */
final class TestDiscovery {

  private TestDiscovery() {}

  /**
   * Returns the selected classes, except for the abstract ones.
   *
   * @param selected the name of the module and of the class, separated by a slash, of each class
   * @param sharedDirectory the working directory of the JVMs that several modules share
   */
  static List<TestClass> find(List<TestModule> modules, Set<String> selected, Path sharedDirectory)
      throws IOException {
    Map<String, TestJvm> shared = new HashMap<>();
    modules.stream()
        .filter(module -> !module.sharedJvm().isEmpty())
        .collect(groupingBy(TestModule::sharedJvm))
        .forEach((name, group) -> shared.put(name, TestJvm.shared(name, sharedDirectory, group)));

    List<TestClass> classes = new ArrayList<>();
    for (TestModule module : modules) {
      TestJvm own = TestJvm.of(module);
      TestJvm usual = shared.getOrDefault(module.sharedJvm(), own);
      try (URLClassLoader loader = loaderOf(module)) {
        for (String name : classNames(module.testClasses())) {
          if (!selected.contains(module.name() + "/" + name)) {
            continue;
          }
          Class<?> type = load(name, loader);
          Set<String> tags = tagsOf(type);
          if (!Modifier.isAbstract(type.getModifiers())) {
            boolean shares = !tags.contains(STARTS_JVMS) && !tags.contains(MODULE_JVM);
            TestJvm jvm = tags.contains(OPTIMIZING_JVM) ? own.optimizing() : shares ? usual : own;
            classes.add(new TestClass(module, name, jvm, tags));
          }
        }
      }
    }
    return classes;
  }

  private static List<String> classNames(Path root) throws IOException {
    if (!Files.isDirectory(root)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(root)) {
      return files
          .filter(file -> file.toString().endsWith(".class"))
          .map(file -> root.relativize(file).toString().replace(File.separatorChar, '.'))
          .map(name -> name.substring(0, name.length() - ".class".length()))
          .filter(name -> TEST_NAME.matcher(name.substring(name.lastIndexOf('.') + 1)).matches())
          .sorted()
          .toList();
    }
  }

  private static URLClassLoader loaderOf(TestModule module) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (String entry : module.classPath()) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    return new URLClassLoader(urls.toArray(URL[]::new), Tag.class.getClassLoader());
  }

  private static Class<?> load(String name, ClassLoader loader) {
    try {
      return Class.forName(name, false, loader);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("Failed to load the test class " + name, e);
    }
  }

  private static Set<String> tagsOf(Class<?> type) {
    return AnnotationSupport.findRepeatableAnnotations(type, Tag.class).stream()
        .map(Tag::value)
        .collect(toSet());
  }
}
