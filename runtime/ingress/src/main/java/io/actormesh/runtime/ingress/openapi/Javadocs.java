package io.actormesh.runtime.ingress.openapi;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads Javadoc stored by {@code JavadocProcessor}. Not thread-safe. */
public final class Javadocs {
  /**
   * The resource directory of the Javadoc files. There is one file for each top-level class and its
   * nested types, named after the class plus {@link #SUFFIX}.
   */
  public static final String FOLDER = "META-INF/actormesh/docs/";

  public static final String SUFFIX = ".properties";

  private static final Logger LOG = LoggerFactory.getLogger(Javadocs.class);

  private final Map<Class<?>, Properties> byTopLevel = new HashMap<>();

  /** Returns the Javadoc of a type. */
  public Optional<String> of(Class<?> type) {
    return text(type, type.getName());
  }

  /** Returns the Javadoc of a record component, or of a field that a class declares or inherits. */
  public Optional<String> of(Class<?> type, String component) {
    Class<?> parent = type.getSuperclass();
    return text(type, type.getName() + "#" + component)
        .or(() -> parent == null ? Optional.empty() : of(parent, component));
  }

  private Optional<String> text(Class<?> type, String key) {
    Class<?> topLevel = type;
    while (topLevel.getEnclosingClass() != null) {
      topLevel = topLevel.getEnclosingClass();
    }
    return Optional.ofNullable(
        byTopLevel.computeIfAbsent(topLevel, Javadocs::load).getProperty(key));
  }

  private static Properties load(Class<?> topLevel) {
    Properties texts = new Properties();
    ClassLoader loader = topLevel.getClassLoader();
    if (loader == null) {
      return texts;
    }
    try (InputStream file = loader.getResourceAsStream(FOLDER + topLevel.getName() + SUFFIX)) {
      if (file != null) {
        texts.load(new InputStreamReader(file, StandardCharsets.UTF_8));
      }
    } catch (IOException | IllegalArgumentException e) {
      LOG.warn(
          "Failed to read the Javadoc of {}; omitting its descriptions from the OpenAPI document",
          topLevel,
          e);
    }
    return texts;
  }
}
