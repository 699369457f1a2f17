package io.actormesh.runtime.config;

import org.apache.pekko.util.Version;

/** Validates application versions against the format that Pekko can compare. */
final class Versions {

  private Versions() {}

  static boolean isValid(String text) {
    try {
      // Pekko parses a version when it is first compared.
      int unused = new Version(text).compareTo(Version.Zero());
      return !text.isBlank();
    } catch (IllegalArgumentException invalid) {
      return false;
    }
  }
}
