package io.actormesh.runtime.codec.json;

/** The input of HTTP clients that is accepted although it does not match the declared types. */
public enum InputRules {
  STRICT,
  /** A value may have another spelling or JSON type if it converts exactly. */
  CONVERTING,
  /** Values are converted, and unknown fields are skipped. */
  IGNORING;

  boolean converts() {
    return this != STRICT;
  }
}
