package io.actormesh.grpc.schema;

import io.actormesh.runtime.contract.ProtoNumber;
import io.actormesh.runtime.contract.WireNames;
import java.lang.annotation.Annotation;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Derives the numbers of fields and enum values from their names, so that all versions of a
 * contract agree on them. The derivation must never change, because clients compile the numbers in.
 */
final class FieldNumbers {
  private static final int FIRST_RESERVED = 19_000;
  private static final int LAST_RESERVED = 19_999;
  private static final int SHIFT = 20_000;

  private static final int MAX = (1 << 29) - 1;

  private final Set<String> warnings = new LinkedHashSet<>();

  /**
   * Returns the number of an element: the one in its {@link ProtoNumber}, or else the derived one.
   *
   * @param former the numbers of its former names
   */
  int choose(String element, List<Annotation> annotations, int derived, List<Integer> former) {
    for (Annotation annotation : annotations) {
      if (annotation instanceof ProtoNumber declared) {
        int number = declared.value();
        if (number < 1 || number > MAX || (number >= FIRST_RESERVED && number <= LAST_RESERVED)) {
          throw new IllegalArgumentException(
              "@ProtoNumber of "
                  + element
                  + ": "
                  + number
                  + " (expected: 1 to "
                  + MAX
                  + ", except 19000 to 19999)");
        }
        return number;
      }
    }
    if (!former.isEmpty()) {
      warnings.add(
          String.format(
              Locale.ROOT,
              "%s was renamed, so clients that were generated before the rename cannot read it. Add"
                  + " @ProtoNumber(%d) to restore its former number, or @ProtoNumber(%d) to keep"
                  + " the current one.",
              element,
              former.get(0),
              derived));
    }
    return derived;
  }

  /** Returns a warning for each renamed element whose number has changed. */
  List<String> warnings() {
    return List.copyOf(warnings);
  }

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
            "Cannot map %s to Protocol Buffers: '%s' and '%s' have the same number. Rename one"
                + " of them, or give it another @ProtoNumber.",
            type,
            first,
            second));
  }
}
