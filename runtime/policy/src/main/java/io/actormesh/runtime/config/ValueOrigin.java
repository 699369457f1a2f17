package io.actormesh.runtime.config;

import static java.util.Objects.requireNonNull;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValue;
import java.util.Collections;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Describes where a configuration value was set.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class ValueOrigin {

  private static final Pattern LINE_NUMBERS = Pattern.compile(": \\d+(-\\d+)?$");

  private ValueOrigin() {}

  /**
   * Returns a short description of an origin, such as {@code application.conf:12} or {@code
   * -Dactormesh.node.zone}.
   */
  static String describe(ConfigOrigin origin, String path) {
    if (origin.description().startsWith("system properties")) {
      return "-D" + path;
    }
    String source = sourceName(origin.resource(), origin.filename(), origin.description());
    return origin.lineNumber() < 0 ? source : source + ":" + origin.lineNumber();
  }

  /** Describes the origin of a value. For a section, uses its alphabetically first value. */
  static String describeFirst(ConfigValue value, String path) {
    // The origin of a section that is merged from several files would list every file.
    if (value instanceof ConfigObject object && !object.isEmpty()) {
      String name = Collections.min(object.keySet());
      return describeFirst(
          requireNonNull(object.get(name)), path + "." + ConfigSection.quoted(name));
    }
    return describe(value.origin(), path);
  }

  /**
   * Returns whether the value, including all nested values, comes from a {@code reference.conf}.
   */
  public static boolean isReference(ConfigValue value) {
    if (value instanceof ConfigObject object && !object.isEmpty()) {
      return object.values().stream().allMatch(ValueOrigin::isReference);
    }
    return "reference.conf".equals(value.origin().resource());
  }

  private static String sourceName(
      @Nullable String resource, @Nullable String file, String description) {
    if (resource != null) {
      return resource;
    }
    return file != null ? file : LINE_NUMBERS.matcher(description).replaceFirst("");
  }
}
