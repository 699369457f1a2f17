package io.actormesh.meshctl;

import java.util.Optional;
import java.util.stream.Stream;

/** The format of a policy settings file. */
enum SettingsFormat {
  HOCON("application/hocon", "conf|hocon"),
  JSON("application/hocon", "json"),
  YAML("application/yaml", "yaml|yml");

  private final String mediaType;
  private final String extensionPattern;

  SettingsFormat(String mediaType, String extensionPattern) {
    this.mediaType = mediaType;
    this.extensionPattern = extensionPattern;
  }

  /** Returns the format that the extension of a file denotes, or empty if it denotes none. */
  static Optional<SettingsFormat> ofFile(String name) {
    return Stream.of(values())
        .filter(format -> name.matches("(?i).*\\.(" + format.extensionPattern + ")"))
        .findFirst();
  }

  /** Returns the media type of the request. HOCON is a superset of JSON. */
  String mediaType() {
    return mediaType;
  }
}
