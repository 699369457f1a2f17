package io.actormesh.runtime.contract;

import java.lang.annotation.Annotation;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Determines which field each parameter of a constructor sets. A parameter is matched by name. If
 * it has no name, it is matched by type, but only if the type is unambiguous. The order alone is
 * never trusted, because it could silently swap two values.
 */
final class ParameterMatcher {

  private static final String CONSTRUCTOR_PROPERTIES = "java.beans.ConstructorProperties";

  private final Executable executable;
  private final List<Parameter> parameters;
  private final List<KotlinVariable> kotlin;
  private final List<ClassField> fields;

  /**
   * Whether a named parameter may be a subtype of its field, or differ by boxing or an Optional.
   */
  private final boolean lenient;

  ParameterMatcher(
      Executable executable,
      List<Parameter> parameters,
      List<KotlinVariable> kotlin,
      List<ClassField> fields,
      boolean lenient) {
    this.lenient = lenient;
    this.kotlin = kotlin;
    this.executable = executable;
    this.parameters = parameters;
    this.fields = fields;
  }

  /**
   * Returns the field index for each parameter, or empty unless every parameter matches a different
   * field.
   */
  Optional<List<Integer>> match() {
    List<Integer> named = IntStream.range(0, parameters.size()).mapToObj(this::byName).toList();
    List<Integer> matched =
        IntStream.range(0, parameters.size())
            .mapToObj(i -> named.get(i) >= 0 ? named.get(i) : byType(parameters.get(i), named))
            .toList();
    return matched.contains(-1) || Set.copyOf(matched).size() < matched.size()
        ? Optional.empty()
        : Optional.of(matched);
  }

  private int byName(int position) {
    Parameter parameter = parameters.get(position);
    for (String name : namesOf(position)) {
      int found =
          onlyField(
              i -> (accepts(parameter, i) || adapts(parameter, i)) && hasName(fields.get(i), name));
      if (found >= 0) {
        return found;
      }
    }
    return -1;
  }

  private int byType(Parameter parameter, List<Integer> taken) {
    // A named parameter that matches no field, such as fahrenheit for a field celsius, probably
    // does not hold the field's value.
    return parameter.isNamePresent() || !kotlin.isEmpty()
        ? -1
        : onlyField(
            i -> !taken.contains(i) && accepts(parameter, i) && hasSameArguments(parameter, i));
  }

  private int onlyField(IntPredicate condition) {
    int[] found = IntStream.range(0, fields.size()).filter(condition).toArray();
    return found.length == 1 ? found[0] : -1;
  }

  private boolean accepts(Parameter parameter, int field) {
    return parameter.getType().isAssignableFrom(fields.get(field).field().getType());
  }

  private boolean adapts(Parameter parameter, int index) {
    var field = fields.get(index).field();
    return lenient
        && (field.getType().isAssignableFrom(parameter.getType())
            || content(parameter.getParameterizedType()) == content(field.getGenericType()));
  }

  private static Class<?> content(Type type) {
    Type inner =
        type instanceof ParameterizedType generic && generic.getRawType() == Optional.class
            ? generic.getActualTypeArguments()[0]
            : type;
    return MethodType.methodType(TypeResolver.rawOf(inner)).wrap().returnType();
  }

  private boolean hasSameArguments(Parameter parameter, int field) {
    return !(parameter.getParameterizedType() instanceof ParameterizedType declared)
        || !(fields.get(field).field().getGenericType() instanceof ParameterizedType actual)
        || erasedArguments(declared).equals(erasedArguments(actual));
  }

  private static List<Class<?>> erasedArguments(ParameterizedType type) {
    return Stream.of(type.getActualTypeArguments())
        .<Class<?>>map(argument -> TypeResolver.rawOf(TypeResolver.boundOf(argument)))
        .toList();
  }

  private static boolean hasName(ClassField field, String name) {
    return field.name().equals(name) || jsonName(field.annotations()).equals(Optional.of(name));
  }

  private static Optional<String> jsonName(List<Annotation> annotations) {
    return Annotations.attribute(annotations, Annotations.JSON_PROPERTY, "value")
        .map(String.class::cast)
        .filter(name -> !name.isEmpty());
  }

  private List<String> namesOf(int position) {
    Parameter parameter = parameters.get(position);
    List<String> names = new ArrayList<>();
    if (parameter.isNamePresent()) {
      names.add(parameter.getName());
    }
    jsonName(Annotations.of(parameter)).ifPresent(names::add);
    Annotations.attribute(Annotations.of(executable), CONSTRUCTOR_PROPERTIES, "value")
        .map(String[].class::cast)
        .filter(all -> all.length == parameters.size())
        .ifPresent(all -> names.add(all[position]));
    if (!kotlin.isEmpty()) {
      names.add(kotlin.get(position).name());
    }
    return names;
  }
}
