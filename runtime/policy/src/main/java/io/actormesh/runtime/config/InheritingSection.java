package io.actormesh.runtime.config;

import io.actormesh.runtime.tls.ClientFiles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A section with a name of the user's choice, whose missing keys come from the section {@code
 * default}.
 */
record InheritingSection(StrictConfig own, StrictConfig defaults) {

  static final String DEFAULT = "default";

  /** Returns the section that has the value of a key. */
  StrictConfig of(String key) {
    own.declare(key);
    return own.has(key) ? own : defaults;
  }

  int integer(String key, int min, int max) {
    return of(key).integer(key, min, max);
  }

  Duration duration(String key, Duration min, Duration max) {
    return of(key).duration(key, min, max);
  }

  String string(String key, TextRule rule) {
    return of(key).string(key, rule);
  }

  Optional<String> optionalString(String key, TextRule rule) {
    return of(key).optionalString(key, rule);
  }

  /** Reads the path of a certificate or key. */
  Optional<String> file(String key) {
    return Protection.read(of(key), key, TextRule.PATH);
  }

  List<String> stringList(String key, TextRule rule) {
    return of(key).stringList(key, rule);
  }

  /** Reads the optional client certificate and the trusted CAs. */
  ClientFiles clientFiles(Duration minReloadInterval) {
    return new ClientFiles(
        CertificateKeys.credentials(
            file("certificate-file"), file("key-file"), file("authority-file")),
        duration("reload-interval", minReloadInterval, Duration.ofDays(1)));
  }
}
