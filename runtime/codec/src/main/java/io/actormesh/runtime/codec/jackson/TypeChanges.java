package io.actormesh.runtime.codec.jackson;

import io.actormesh.runtime.codec.value.AbsentValues;
import io.actormesh.runtime.codec.value.ContractSelfCheck;
import io.actormesh.runtime.codec.value.SampleValues;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Predicts from the types alone whether {@code StoredCodec} reads every value that an earlier
 * version of the application can have stored. Scalars are identified by their schema names.
 */
public final class TypeChanges {
  /** The integer types, each of which can hold all values of the preceding ones. */
  static final List<String> INTEGERS = List.of("byte", "short", "int", "long", "big-integer");

  private static final Map<String, Set<String>> WIDER =
      Map.of(
          "byte", Set.of("float", "double", "big-decimal"),
          "short", Set.of("float", "double", "big-decimal"),
          "int", Set.of("double", "big-decimal"),
          "long", Set.of("big-decimal"),
          "big-integer", Set.of("big-decimal"),
          "float", Set.of("double"),
          "offset-date-time", Set.of("zoned-date-time"),
          "zone-offset", Set.of("zone-id"));

  /** The types that version 1 of the stored format has as bytes or arrays without a tag. */
  private static final Set<String> BINARY = Set.of("uuid", "instant", "duration");

  private TypeChanges() {}

  /** Returns whether every stored value of one scalar type can be read as another. */
  public static boolean isLossless(String from, String to) {
    return from.equals(to)
        || (INTEGERS.contains(from) && INTEGERS.indexOf(from) < INTEGERS.indexOf(to))
        || WIDER.getOrDefault(from, Set.of()).contains(to)
        || (to.equals("string") && !BINARY.contains(from) && !from.endsWith("-array"));
  }

  /** Returns the only field of a record or class, if that field can replace the whole object. */
  public static @Nullable Shape wrapped(Shape shape) {
    return shape instanceof CompositeShape composite
            && composite.components().size() == 1
            && isSimple(composite.components().get(0).shape())
        ? composite.components().get(0).shape()
        : null;
  }

  static boolean isSimple(Shape shape) {
    return shape instanceof Shape.Scalar || shape instanceof Shape.Constants;
  }

  /**
   * Returns whether a type accepts the defaults of the added components. Returns true if the type
   * rejects the sample values anyway.
   */
  public static boolean acceptsDefaults(CompositeShape shape, Predicate<Integer> isAdded) {
    return ContractSelfCheck.trySample(() -> new SampleValues(1).fields(shape))
        .filter(values -> ContractSelfCheck.trySample(() -> shape.restore(values)).isPresent())
        .map(
            values -> {
              for (int i = 0; i < values.length; i++) {
                if (isAdded.test(i)) {
                  Shape added = shape.components().get(i).shape();
                  values[i] = shape.initialOr(i, AbsentValues.defaultValue(added));
                }
              }
              return ContractSelfCheck.trySample(() -> shape.restore(values)).isPresent();
            })
        .orElse(true);
  }
}
