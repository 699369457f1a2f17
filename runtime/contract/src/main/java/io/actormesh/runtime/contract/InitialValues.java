package io.actormesh.runtime.contract;

import io.actormesh.runtime.contract.CompositeShape.Missing;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Gives a field that the writer's version of a class lacks the value that Jackson would leave in
 * it: that of its initializer, its Kotlin default argument or its builder. Thread-safe.
 */
final class InitialValues {
  private final Field[] fields;
  private final List<Declaration> declarations;
  private final boolean usesBuilder;

  /**
   * The constructor without parameters, if Jackson would prefer it. A parameter of the creator
   * overwrites the initializer, whose value is therefore read from a new instance.
   */
  private final @Nullable Constructor<?> prototypes;

  InitialValues(
      Field[] fields,
      List<Property> properties,
      Optional<Creator> creator,
      @Nullable Constructor<?> withoutArguments) {
    this.fields = fields;
    this.declarations = properties.stream().map(Property::declaration).toList();
    this.usesBuilder = creator.isEmpty();
    this.prototypes = creator.filter(Creator::isExplicit).isPresent() ? null : withoutArguments;
  }

  /** Returns the creator's argument for a field that has no value in the input. */
  @Nullable Object argument(int field, Missing missing) {
    if (!missing.unknownToWriter()) {
      return missing.value();
    }
    Declaration declaration = declarations.get(field);
    if (usesBuilder || declaration.assigned() || declaration.hasDefault()) {
      return CompositeShape.INITIAL_VALUE;
    }
    try {
      Object initial = prototypes == null ? null : fields[field].get(prototypes.newInstance());
      return initial == null ? missing.value() : initial;
    } catch (ReflectiveOperationException unusable) {
      // Some classes declare this constructor only to forbid its use.
      return missing.value();
    }
  }

  /** Sets a collection or an optional that has no initializer to its empty value. */
  void complete(Object instance, int field, Missing missing) throws IllegalAccessException {
    if (missing.unknownToWriter()
        && missing.value() != null
        && !declarations.get(field).hasDefault()
        && fields[field].get(instance) == null) {
      fields[field].set(instance, missing.value());
    }
  }
}
