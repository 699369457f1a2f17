package io.actormesh.validation;

import io.actormesh.runtime.codec.mapping.DeclaredConstraint;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/** The values of a {@link Trial}: containers with one element, and null for every other type. */
final class TrialValues {

  private static final Map<Type, Object> PRIMITIVE_OPTIONALS =
      Map.of(
          OptionalInt.class, OptionalInt.empty(),
          OptionalLong.class, OptionalLong.empty(),
          OptionalDouble.class, OptionalDouble.empty());

  private TrialValues() {}

  /**
   * Returns a value in which the provider reaches each type argument of the annotated member. The
   * provider selects value extractors by the declared type, so a JDK collection can replace any
   * subtype.
   */
  static @Nullable Object of(DeclaredConstraint declared) {
    if (declared.source() instanceof Field field) {
      return ofType(field.getGenericType());
    }
    return declared.source() instanceof Method getter
        ? ofType(getter.getGenericReturnType())
        : null;
  }

  private static @Nullable Object ofType(Type type) {
    if (type instanceof WildcardType wildcard) {
      return ofType(wildcard.getUpperBounds()[0]);
    }
    if (!(type instanceof ParameterizedType generic)
        || generic.getActualTypeArguments().length == 0) {
      return PRIMITIVE_OPTIONALS.get(type);
    }
    Class<?> raw = (Class<?>) generic.getRawType();
    Type[] arguments = generic.getActualTypeArguments();
    Object first = ofType(arguments[0]);
    if (raw == Optional.class) {
      return Optional.ofNullable(first);
    }
    if (raw == Source.class) {
      return SourceExtractor.holding(first);
    }
    if (Map.class.isAssignableFrom(raw)) {
      return Collections.singletonMap(first, ofType(arguments[arguments.length - 1]));
    }
    if (List.class.isAssignableFrom(raw)) {
      return Collections.singletonList(first);
    }
    return Iterable.class.isAssignableFrom(raw) ? Collections.singleton(first) : null;
  }
}
