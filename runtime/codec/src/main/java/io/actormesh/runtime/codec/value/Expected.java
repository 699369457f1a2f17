package io.actormesh.runtime.codec.value;

import io.actormesh.runtime.contract.Shape;
import java.util.List;

/** Describes expected values for use in error messages. */
public final class Expected {
  /** The maximum number of names to list, so that a large enum does not flood the message. */
  private static final int MAX_NAMES = 20;

  private Expected() {}

  /**
   * Describes the text form of a scalar, for example {@code instant, such as 2023-11-14T22:13:21Z}.
   */
  public static String text(Shape.Scalar scalar) {
    return scalar.name() + ", such as " + MapKeyText.write(new SampleValues(1).value(scalar));
  }

  /** Describes the constants of an enum, for example {@code one of [RED, GREEN]}. */
  public static String constant(Shape.Constants shape) {
    return "one of [" + names(shape.constants().stream().map(Enum::name).toList()) + "]";
  }

  /** Joins the first {@link #MAX_NAMES} names and appends the number of omitted names. */
  public static String names(List<String> all) {
    return all.size() <= MAX_NAMES
        ? String.join(", ", all)
        : String.join(", ", all.subList(0, MAX_NAMES))
            + " and "
            + (all.size() - MAX_NAMES)
            + " more";
  }
}
