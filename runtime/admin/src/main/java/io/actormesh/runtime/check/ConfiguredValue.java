package io.actormesh.runtime.check;

/**
 * The value of a setting, as nodes exchange it.
 *
 * @param hash identifies the complete value
 * @param text the value, which is cut if it is long
 */
public record ConfiguredValue(int hash, String text) {

  /** The value of a setting that a node does not configure. */
  static final ConfiguredValue DEFAULT = new ConfiguredValue(0, "(default)");

  /** Returns a value whose text has at most the given length, plus an ellipsis. */
  public static ConfiguredValue of(String text, int maxLength) {
    return new ConfiguredValue(
        text.hashCode(), text.length() > maxLength ? text.substring(0, maxLength) + "…" : text);
  }
}
