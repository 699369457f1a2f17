package io.actormesh.runtime.contract;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The constructor or factory method that creates instances of a plain class.
 *
 * @param parameters the parameters, except for the enclosing instance of an inner class
 * @param fields for each parameter, the index of the field that it sets
 */
record Creator(Executable executable, List<Parameter> parameters, List<Integer> fields) {

  /**
   * Returns the constructor or factory method that is annotated with {@code JsonCreator}. If there
   * is none, returns the constructor with the most parameters. Only candidates whose parameters all
   * correspond to fields are considered.
   */
  static Optional<Creator> find(Class<?> type, List<ClassField> fields) {
    List<Executable> constructors = List.<Executable>of(type.getDeclaredConstructors());
    Stream<Method> factories =
        Stream.of(type.getDeclaredMethods())
            .filter(
                method ->
                    Modifier.isStatic(method.getModifiers()) && method.getReturnType() == type);
    List<Executable> annotated =
        Stream.concat(constructors.stream(), factories).filter(Creator::isAnnotated).toList();
    return (annotated.isEmpty() ? constructors : annotated)
        .stream()
            .filter(executable -> !executable.isSynthetic())
            .flatMap(executable -> match(executable, fields).stream())
            // Reflection returns the constructors in no fixed order, so the signature breaks ties.
            .max(
                Comparator.<Creator>comparingInt(creator -> creator.fields.size())
                    .thenComparing(creator -> creator.executable.toString()));
  }

  private static boolean isAnnotated(Executable executable) {
    return Annotations.attribute(Annotations.of(executable), Annotations.JSON_CREATOR, "mode")
        .filter(mode -> !mode.toString().equals("DISABLED"))
        .isPresent();
  }

  private static Optional<Creator> match(Executable executable, List<ClassField> fields) {
    List<Parameter> all = List.of(executable.getParameters());
    List<Parameter> parameters =
        takesEnclosingInstance(executable) ? all.subList(1, all.size()) : all;
    return new ParameterMatcher(executable, parameters, fields)
        .match()
        .map(indexes -> new Creator(executable, parameters, indexes));
  }

  static boolean takesEnclosingInstance(Executable executable) {
    return executable instanceof Constructor<?>
        && PlainClasses.isInner(executable.getDeclaringClass());
  }

  /** Returns the parameter that sets the field with the given index, or null if there is none. */
  @Nullable Parameter parameterOf(int field) {
    int position = fields.indexOf(field);
    return position < 0 ? null : parameters.get(position);
  }
}
