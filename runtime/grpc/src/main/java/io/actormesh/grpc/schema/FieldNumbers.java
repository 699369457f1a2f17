package io.actormesh.grpc.schema;

import io.actormesh.runtime.contract.WireNames;
import java.util.Locale;

/**
 * Derives the numbers of fields and enum values from their names, so that all versions of a
 * contract agree on them. The derivation must never change, because clients compile the numbers in.
 */
final class FieldNumbers {
  private static final int FIRST_RESERVED = 19_000;
  private static final int LAST_RESERVED = 19_999;
  private static final int SHIFT = 20_000;

  private FieldNumbers() {}

  static int of(String name) {
    return ofTag(WireNames.tag(name));
  }

  /** Returns the upper 29 bits of a tag, moved out of the ranges that protobuf reserves. */
  static int ofTag(int tag) {
    int number = tag >>> 3;
    boolean reserved = number == 0 || (number >= FIRST_RESERVED && number <= LAST_RESERVED);
    return reserved ? number + SHIFT : number;
  }

  /** Returns the exception for two names of one type that have the same number. */
  static IllegalArgumentException collision(String type, String first, String second) {
    return new IllegalArgumentException(
        String.format(
            Locale.ROOT,
            "Cannot map %s to Protocol Buffers: '%s' and '%s' hash to the same number. Rename one"
                + " of them.",
            type,
            first,
            second));
  }
}
