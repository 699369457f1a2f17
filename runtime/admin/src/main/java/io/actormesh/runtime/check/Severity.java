package io.actormesh.runtime.check;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** The severity of a finding, from most to least severe. */
public enum Severity {
  /** The problem causes calls to fail, or will do so soon. */
  ERROR,
  /** The problem needs attention. */
  WARNING,
  /** The condition is temporary or may be intended. */
  INFO;

  @JsonValue
  String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
