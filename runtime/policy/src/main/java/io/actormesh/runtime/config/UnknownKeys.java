package io.actormesh.runtime.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reports keys that no reader has declared, and suggests the intended keys. */
final class UnknownKeys {

  private final List<String> knownPaths = new ArrayList<>();

  private UnknownKeys(ConfigSection root) {
    collect(root);
  }

  static void reject(ConfigSection root) {
    new UnknownKeys(root).search(root);
  }

  private void collect(ConfigSection section) {
    section.declared().forEach(name -> knownPaths.add(section.path(name)));
    section.children().values().forEach(this::collect);
  }

  private void search(ConfigSection section) {
    for (String name : section.names()) {
      if (!section.declared().contains(name) && !section.isReference(name)) {
        section.rejectName(name, "unknown key", suggestFix(section, name));
      }
    }
    section.children().values().forEach(this::search);
  }

  private String suggestFix(ConfigSection section, String name) {
    return nearest(section, name)
        .map(suggestion -> "Did you mean " + suggestion + "?")
        .orElseGet(
            () ->
                "Remove it. Valid keys in this section: " + String.join(", ", section.declared()));
  }

  /**
   * Returns a similar key in the same section or, failing that, the only key with the same name in
   * another section.
   */
  private Optional<String> nearest(ConfigSection section, String name) {
    Optional<String> suggestion = NearestKey.of(name, section.declared()).map(section::path);
    if (suggestion.isPresent()) {
      return suggestion;
    }
    List<String> elsewhere = knownPaths.stream().filter(p -> p.endsWith("." + name)).toList();
    return elsewhere.size() == 1 ? Optional.of(elsewhere.get(0)) : Optional.empty();
  }
}
