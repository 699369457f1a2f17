package io.actormesh.runtime.contract;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The constructor or factory method that creates instances of a plain class.
 *
 * @param parameters the parameters, except for the enclosing instance of an inner class and the
 *     marker of a synthetic Kotlin constructor
 * @param kotlin the same parameters as Kotlin declares them, or an empty list
 * @param fields for each parameter, the index of the field that it sets
 */
record Creator(
    Executable executable,
    List<Parameter> parameters,
    List<KotlinVariable> kotlin,
    List<Integer> fields) {

  private static final String KOTLIN_MARKER = "kotlin.jvm.internal.DefaultConstructorMarker";

  /**
   * Returns the constructor or factory method that is annotated with {@code JsonCreator}. If there
   * is none, returns the constructor with the most parameters. Only candidates whose parameters all
   * correspond to fields are considered.
   */
  static Optional<Creator> find(Class<?> type, List<ClassField> fields) {
    return find(type, fields, false).or(() -> find(type, fields, true));
  }

  private static Optional<Creator> find(Class<?> type, List<ClassField> fields, boolean lenient) {
    List<Executable> constructors = List.<Executable>of(type.getDeclaredConstructors());
    Stream<Method> factories =
        Stream.of(type.getDeclaredMethods())
            .filter(
                method ->
                    Modifier.isStatic(method.getModifiers()) && method.getReturnType() == type);
    List<Executable> annotated =
        Stream.concat(constructors.stream(), factories)
            .filter(Creator::isAnnotated)
            .filter(each -> !isDelegating(each))
            .toList();
    return (annotated.isEmpty() ? constructors : annotated)
        .stream()
            .filter(Creator::isDeclared)
            .flatMap(executable -> match(executable, fields, lenient).stream())
            // Reflection returns the constructors in no fixed order, so the signature breaks ties.
            .max(
                Comparator.<Creator>comparingInt(creator -> creator.fields.size())
                    .thenComparing(creator -> creator.kotlin.size())
                    .thenComparing(creator -> creator.executable.toString()));
  }

  /**
   * Returns whether the constructor or method is declared in the source code. The synthetic flag
   * alone is not sufficient, because Kotlin also sets it on constructors that belong to a value
   * class or have a value class parameter.
   */
  private static boolean isDeclared(Executable executable) {
    return !executable.isSynthetic()
        || KotlinClass.isValueClass(executable.getDeclaringClass())
        || !KotlinClass.parametersOf(executable).isEmpty();
  }

  private static boolean isAnnotated(Executable executable) {
    return Annotations.attribute(Annotations.of(executable), Annotations.JSON_CREATOR, "mode")
        .filter(mode -> !mode.toString().equals("DISABLED"))
        .isPresent();
  }

  /** Returns whether a creator, such as {@code parse(String)}, takes a JSON value, not a field. */
  private static boolean isDelegating(Executable executable) {
    if (executable.getParameterCount() != 1) {
      return false;
    }
    return Annotations.attribute(Annotations.of(executable), Annotations.JSON_CREATOR, "mode")
            .filter(mode -> mode.toString().equals("DELEGATING"))
            .isPresent()
        || Stream.of(executable.getDeclaringClass().getMethods())
            .anyMatch(
                method -> Annotations.contain(Annotations.of(method), Annotations.JSON_VALUE));
  }

  private static Optional<Creator> match(
      Executable executable, List<ClassField> fields, boolean lenient) {
    List<Parameter> parameters =
        Stream.of(executable.getParameters())
            .skip(takesEnclosingInstance(executable) ? 1 : 0)
            .filter(parameter -> !isMarker(parameter.getType()))
            .toList();
    List<KotlinVariable> declared = KotlinClass.parametersOf(executable);
    List<KotlinVariable> kotlin = declared.size() == parameters.size() ? declared : List.of();
    return new ParameterMatcher(executable, parameters, kotlin, fields, lenient)
        .match()
        .map(indexes -> new Creator(executable, parameters, kotlin, indexes));
  }

  private static boolean isMarker(Class<?> type) {
    return type.getName().equals(KOTLIN_MARKER);
  }

  static boolean takesEnclosingInstance(Executable executable) {
    return executable instanceof Constructor<?>
        && PlainClasses.isInner(executable.getDeclaringClass());
  }

  /** Returns whether the application has chosen this creator with {@code JsonCreator}. */
  boolean isExplicit() {
    return isAnnotated(executable);
  }

  /** Returns the parameter that sets the field with the given index, or null if there is none. */
  @Nullable Parameter parameterOf(int field) {
    int position = fields.indexOf(field);
    return position < 0 ? null : parameters.get(position);
  }

  /** Returns the Kotlin parameter that sets a field, or else the field's Kotlin property. */
  Optional<KotlinVariable> kotlinVariableOf(int index, ClassField field) {
    int position = fields.indexOf(index);
    return position < 0 || kotlin.isEmpty()
        ? KotlinClass.propertyOf(field.field())
        : Optional.of(kotlin.get(position));
  }

  /**
   * Returns the synthetic constructor that evaluates Kotlin's default arguments. Its additional
   * parameters are the bit masks of the omitted arguments, and a marker.
   */
  Optional<Executable> withDefaults() {
    if (kotlin.stream().noneMatch(KotlinVariable::hasDefault)) {
      return Optional.empty();
    }
    List<Class<?>> expected = withoutMarker(executable);
    expected.addAll(Collections.nCopies(maskCount(), int.class));
    return Stream.<Executable>of(executable.getDeclaringClass().getDeclaredConstructors())
        .filter(each -> each.getParameterCount() == expected.size() + 1)
        .filter(each -> withoutMarker(each).equals(expected))
        .findFirst();
  }

  int maskCount() {
    return (parameters.size() + Integer.SIZE - 1) / Integer.SIZE;
  }

  private static List<Class<?>> withoutMarker(Executable executable) {
    List<Class<?>> types = new ArrayList<>(List.of(executable.getParameterTypes()));
    types.removeIf(Creator::isMarker);
    return types;
  }
}
