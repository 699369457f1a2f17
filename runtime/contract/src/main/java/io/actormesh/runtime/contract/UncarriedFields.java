package io.actormesh.runtime.contract;

import java.lang.annotation.Annotation;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The rules for a field whose type a contract cannot carry, but which Jackson never serializes: the
 * field has {@code JsonIgnore}, or its class has a {@code JsonValue}.
 *
 * <p>The rules inspect only the declared type of the field, not the fields of that type. A change
 * in another class therefore cannot stop a field from being sent and stored.
 */
final class UncarriedFields {

  private final Subtypes subtypes;
  private final Conversions conversions;

  UncarriedFields(Subtypes subtypes, Conversions conversions) {
    this.subtypes = subtypes;
    this.conversions = conversions;
  }

  /** Returns whether a field is left out like a transient one, as an ignored logger is. */
  boolean isOmitted(Type type, List<Annotation> annotations) {
    return conversions.builtIn()
        && Annotations.attribute(annotations, Annotations.JSON_IGNORE, "value")
            .filter(Boolean.TRUE::equals)
            .isPresent()
        && ((type.equals(Object.class) && conversions.of(Object.class).isEmpty())
            || isUnsupported(type));
  }

  /**
   * Returns the conversion of a class to its {@code JsonValue}. Returns empty if the class has
   * none, or can be carried as its fields, which is the format that nodes and databases rely on.
   */
  Optional<TypeConversion> jsonValueOf(Class<?> type) {
    if (!conversions.builtIn() || type.isEnum() || !PlainClasses.isSupported(type)) {
      return Optional.empty();
    }
    return KeyForms.ofJsonValue(type)
        .filter(form -> subtypes.of(type).equals(List.of(type)) && !hasSupportedFields(type))
        .map(form -> new TypeConversion(type, false, false, declared -> form));
  }

  private boolean hasSupportedFields(Class<?> type) {
    TypeLayout layout = TypeLayout.of(type, this);
    return layout.check("", new ContractFindings())
        && layout.properties().stream().map(Property::type).noneMatch(this::isUnsupported);
  }

  private boolean isUnsupported(Type declared) {
    Type type = TypeResolver.boundOf(declared);
    Class<?> raw = TypeResolver.rawOf(type);
    if (Containers.kindOf(raw).isPresent()) {
      return type instanceof ParameterizedType generic
          && Stream.of(generic.getActualTypeArguments()).anyMatch(this::isUnsupported);
    }
    // The raw type of a type variable is Object too.
    if (raw == Object.class
        || raw == ActorRef.class
        || StreamTypes.isSource(type)
        || Scalars.shapeOf(raw).isPresent()
        || conversions.of(raw).isPresent()) {
      return false;
    }
    return !PlainClasses.isSupported(raw) || subtypes.of(raw).isEmpty();
  }
}
