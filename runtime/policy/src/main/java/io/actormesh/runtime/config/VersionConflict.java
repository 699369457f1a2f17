package io.actormesh.runtime.config;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A known incompatibility between the versions of two libraries.
 *
 * @param artifact the library that must be at version {@code minimum} or later
 * @param dependent the library that imposes the requirement from its version {@code since} onward,
 *     or an empty string if Actormesh itself imposes it
 */
record VersionConflict(String artifact, String minimum, String dependent, String since) {

  /** Returns a description of the conflict, or null if the given versions are not affected. */
  @Nullable String check(Map<String, LibraryVersion> versions) {
    LibraryVersion version = versions.get(artifact);
    if (version == null || !version.isBefore(LibraryVersion.of(minimum))) {
      return null;
    }
    if (dependent.isEmpty()) {
      return artifact + " " + version + " is too old: " + minimum + " or later is required";
    }
    LibraryVersion dependentVersion = versions.get(dependent);
    return dependentVersion == null || dependentVersion.isBefore(LibraryVersion.of(since))
        ? null
        : artifact + " " + version + " is too old for " + dependent + " " + dependentVersion;
  }
}
