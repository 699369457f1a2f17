package io.actormesh.runtime.config;

import org.jspecify.annotations.Nullable;

/**
 * The version of a library, such as {@code 2.20} or {@code 4.2.18.Final}. Only the major and minor
 * numbers are used for ordering, because patch releases do not change the API.
 */
record LibraryVersion(int major, int minor, String text) {

  /**
   * Parses a version, or returns null if the text does not start with a major and a minor number.
   */
  static @Nullable LibraryVersion parse(String text) {
    String[] parts = text.split("\\.", 3);
    try {
      return parts.length < 2
          ? null
          : new LibraryVersion(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), text);
    } catch (NumberFormatException e) {
      return null;
    }
  }

  /** Parses a version that is hard-coded in a rule and must therefore be valid. */
  static LibraryVersion of(String text) {
    LibraryVersion version = parse(text);
    if (version == null) {
      throw new IllegalArgumentException("text: " + text + " (expected: major.minor)");
    }
    return version;
  }

  boolean isBefore(LibraryVersion other) {
    return major < other.major || (major == other.major && minor < other.minor);
  }

  @Override
  public String toString() {
    return text;
  }
}
