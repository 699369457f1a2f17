package io.actormesh.runtime.config;

import org.apache.pekko.util.Version;

/** Validates application versions against the format that Pekko can compare. */
final class Versions {

  private Versions() {}

  static boolean isValid(String text) {
    try {
      return !text.isBlank() && new Version(text).parse().version().equals(text);
    } catch (IllegalArgumentException invalid) {
      return false;
    }
  }
}
