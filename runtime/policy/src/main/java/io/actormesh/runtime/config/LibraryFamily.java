package io.actormesh.runtime.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A group of libraries whose versions must be compatible with each other.
 *
 * @param alignment how closely the versions of the libraries must match
 * @param fix the advice that is shown to the user if the versions are incompatible
 */
record LibraryFamily(
    List<Library> libraries, Alignment alignment, List<VersionConflict> conflicts, String fix) {

  /** The part of the version that must be identical across all libraries of a family. */
  enum Alignment {
    EXACT,
    MAJOR_MINOR,
    NONE
  }

  /** Returns one message for each incompatibility among the given versions. */
  List<String> findProblems(Map<String, LibraryVersion> versions) {
    List<String> problems = new ArrayList<>();
    Map<String, List<String>> byVersion = groupByVersion(versions);
    if (alignment != Alignment.NONE && byVersion.size() > 1) {
      problems.add("Mismatched library versions: " + describe(byVersion, versions));
    }
    for (VersionConflict conflict : conflicts) {
      String problem = conflict.check(versions);
      if (problem != null) {
        problems.add(problem);
      }
    }
    return problems;
  }

  private Map<String, List<String>> groupByVersion(Map<String, LibraryVersion> versions) {
    Map<String, List<String>> artifacts = new TreeMap<>();
    for (Library library : libraries) {
      LibraryVersion version = versions.get(library.artifact());
      if (version != null) {
        String key =
            alignment == Alignment.EXACT
                ? version.text()
                : Integer.toString(version.major())
                    .concat(".")
                    .concat(Integer.toString(version.minor()));
        List<String> group = artifacts.get(key);
        if (group == null) {
          group = new ArrayList<>();
          artifacts.put(key, group);
        }
        group.add(library.artifact());
      }
    }
    return artifacts;
  }

  private static String describe(
      Map<String, List<String>> byVersion, Map<String, LibraryVersion> versions) {
    List<String> groups = new ArrayList<>();
    for (List<String> group : byVersion.values()) {
      groups.add(String.join(", ", group) + " " + versions.get(group.get(0)));
    }
    return String.join("; ", groups);
  }
}
