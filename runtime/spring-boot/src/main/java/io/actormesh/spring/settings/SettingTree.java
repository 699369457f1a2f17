package io.actormesh.spring.settings;

import com.typesafe.config.Config;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A position in the tree of all settings. The tree consists of the libraries' defaults and of the
 * sections whose keys the user chooses.
 *
 * @param defaults the value of this position in {@code reference.conf}, or null if it has none
 */
record SettingTree(List<Object> path, Kind kind, @Nullable Object defaults) {

  static final String MESH = "actormesh";

  /** The sections of {@code actormesh} that have a {@code default} for each name. */
  private static final Set<String> WITH_DEFAULT = Set.of("services", "external", "remote-clusters");

  /** The sections whose keys are names, and whose values are the user's text. */
  private static final Set<String> TEXT_MAPS =
      Set.of(
          "labels",
          "headers",
          "resource",
          "when",
          "split",
          "query",
          "set",
          "add",
          "required-claims");

  /** The fields of list elements that consist of several words. They have no defaults. */
  private static final List<String> FIELDS =
      List.of(
          "grpc-service",
          "strip-prefix",
          "grpc-method",
          "request-headers",
          "response-headers",
          "exposed-headers",
          "max-body",
          "max-age",
          "certificate-file",
          "key-file",
          "preserve-host",
          "verify-authorization",
          "idle-timeout",
          "in-flight");

  /** The meaning of the keys at a position. */
  enum Kind {
    /** The defaults define the keys. */
    SECTION,
    /** The keys are names, and each has the same section. */
    NAMED_SECTIONS,
    /** The keys are names, and each has fields. */
    NAMED_FIELDS,
    /** The keys are the fields of a list element or of a named entry. */
    FIELDS,
    /** The keys are names, and each has a map of text. */
    NAMED_TEXT,
    /** The keys and values are the user's text. */
    TEXT
  }

  static SettingTree of(Config reference) {
    return new SettingTree(List.of(), Kind.SECTION, reference.root().unwrapped());
  }

  /** Returns a name without the case and the separators, which Spring's relaxed binding ignores. */
  static String letters(String name) {
    return name.replaceAll("[\\W_]", "").toLowerCase(Locale.ROOT);
  }

  /** Returns the predefined key at this position that a name refers to. */
  Optional<String> knownKey(String name) {
    List<String> keys = new ArrayList<>();
    if (kind == Kind.FIELDS) {
      keys.addAll(FIELDS);
    } else if (kind == Kind.SECTION && defaults instanceof Map<?, ?> section) {
      section.keySet().forEach(key -> keys.add(key.toString()));
    }
    if (isService()) {
      keys.add("operations");
    }
    return keys.contains(name)
        ? Optional.of(name)
        : keys.stream().filter(key -> letters(key).equals(letters(name))).findFirst();
  }

  /** Returns the position of a key, which must have its canonical spelling. */
  SettingTree child(String key) {
    List<Object> next = append(key);
    Object value = defaults instanceof Map<?, ?> section ? section.get(key) : null;
    return switch (kind) {
      case NAMED_SECTIONS -> new SettingTree(next, Kind.SECTION, defaults);
      case NAMED_FIELDS -> new SettingTree(next, Kind.FIELDS, null);
      case NAMED_TEXT, TEXT -> new SettingTree(next, Kind.TEXT, null);
      case FIELDS ->
          TEXT_MAPS.contains(key)
              ? new SettingTree(next, Kind.TEXT, Map.of())
              : new SettingTree(next, Kind.FIELDS, null);
      case SECTION -> sectionChild(next, key, value);
    };
  }

  private SettingTree sectionChild(List<Object> next, String key, @Nullable Object value) {
    if (isService() && key.equals("operations")) {
      return new SettingTree(next, Kind.NAMED_SECTIONS, defaults);
    }
    if (!next.get(0).equals(MESH) || !(value instanceof Map<?, ?> section)) {
      return new SettingTree(next, Kind.SECTION, value);
    }
    if (next.size() == 2 && WITH_DEFAULT.contains(key)) {
      return new SettingTree(next, Kind.NAMED_SECTIONS, section.get("default"));
    }
    if (!section.isEmpty()) {
      return new SettingTree(next, Kind.SECTION, section);
    }
    Kind names =
        TEXT_MAPS.contains(key)
            ? Kind.TEXT
            : key.equals("groups") ? Kind.NAMED_TEXT : Kind.NAMED_FIELDS;
    return new SettingTree(next, names, section);
  }

  /** Returns the position of a list element. */
  SettingTree element(int index) {
    boolean fields = kind != Kind.TEXT && path.get(0).equals(MESH);
    return new SettingTree(append(index), fields ? Kind.FIELDS : Kind.TEXT, null);
  }

  Setting toSetting() {
    return new Setting(path, defaults, kind == Kind.TEXT);
  }

  private boolean isService() {
    return kind == Kind.SECTION
        && path.size() == 3
        && path.subList(0, 2).equals(List.of(MESH, "services"));
  }

  private List<Object> append(Object step) {
    List<Object> next = new ArrayList<>(path);
    next.add(step);
    return List.copyOf(next);
  }
}
