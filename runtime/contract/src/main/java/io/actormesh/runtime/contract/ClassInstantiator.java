package io.actormesh.runtime.contract;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Creates instances of a plain class: calls its {@link Creator}, and then assigns the remaining
 * fields. This class is thread-safe.
 */
final class ClassInstantiator {

  private static final MethodType SETTER =
      MethodType.methodType(void.class, Object.class, Object.class);

  /**
   * The method handles that assign a field after construction.
   *
   * @param setter calls the setter, so that it can validate the value; the same as {@code direct}
   *     if there is no setter
   * @param direct writes the field
   */
  private record Assignment(int field, Field target, MethodHandle setter, MethodHandle direct) {}

  private final int fieldCount;
  private final int[] argumentFields;
  private final List<UnaryOperator<@Nullable Object>> adapters = new ArrayList<>();
  private final @Nullable KotlinArguments kotlin;
  private final MethodHandle creator; // (Object[] arguments) -> Object
  private final List<Assignment> assignments = new ArrayList<>();

  ClassInstantiator(Creator found, List<ClassField> fields) throws ReflectiveOperationException {
    this.fieldCount = fields.size();
    this.argumentFields = found.fields().stream().mapToInt(Integer::intValue).toArray();
    this.kotlin =
        PlainClasses.isKotlin(found.executable().getDeclaringClass())
            ? new KotlinArguments(found, fields)
            : null;
    for (int i = 0; i < argumentFields.length; i++) {
      adapters.add(adapter(found.parameters().get(i).getType(), fields.get(argumentFields[i])));
    }
    int arity = kotlin == null ? argumentFields.length : kotlin.count();
    this.creator =
        handleOf(kotlin == null ? found.executable() : kotlin.executable())
            .asType(MethodType.genericMethodType(arity))
            .asSpreader(Object[].class, arity);
    for (int i = 0; i < fields.size(); i++) {
      if (!found.fields().contains(i)) {
        assignments.add(assignmentOf(i, fields.get(i)));
      }
    }
  }

  /** Returns the function that converts the value of a field to the creator's argument. */
  private static UnaryOperator<@Nullable Object> adapter(Class<?> parameter, ClassField field) {
    Class<?> declared = field.field().getType();
    UnaryOperator<@Nullable Object> convert;
    if (declared == Optional.class && !parameter.isAssignableFrom(declared)) {
      convert = value -> value == null ? null : ((Optional<?>) value).orElse(null);
    } else if (parameter == Optional.class && !declared.isAssignableFrom(parameter)) {
      convert = Optional::ofNullable;
    } else {
      convert = value -> value;
    }
    Method initial = field.lombokDefault().orElse(null);
    return initial == null
        ? convert
        : value ->
            convert.apply(
                value == CompositeShape.INITIAL_VALUE ? Invoker.call(initial, null) : value);
  }

  private static MethodHandle handleOf(Executable executable) throws ReflectiveOperationException {
    executable.setAccessible(true);
    MethodHandle handle =
        (executable instanceof Constructor<?> constructor
                ? MethodHandles.lookup().unreflectConstructor(constructor)
                : MethodHandles.lookup().unreflect((Method) executable))
            .asFixedArity();
    return Creator.takesEnclosingInstance(executable)
        ? InnerClasses.withoutEnclosingInstance(handle)
        : handle;
  }

  private static Assignment assignmentOf(int index, ClassField field)
      throws IllegalAccessException {
    field.field().setAccessible(true);
    MethodHandle direct = MethodHandles.lookup().unreflectSetter(field.field()).asType(SETTER);
    Method setter = field.setter();
    if (setter == null) {
      return new Assignment(index, field.field(), direct, direct);
    }
    setter.setAccessible(true);
    return new Assignment(
        index,
        field.field(),
        MethodHandles.lookup().unreflect(setter).asFixedArity().asType(SETTER),
        direct);
  }

  /** Returns a handle that takes one {@code Object} for each field and returns the new instance. */
  MethodHandle asHandle() throws ReflectiveOperationException {
    return MethodHandles.lookup()
        .bind(this, "create", MethodType.methodType(Object.class, Object[].class))
        .asCollector(Object[].class, fieldCount);
  }

  Object create(@Nullable Object[] values) throws Throwable {
    @Nullable Object[] arguments = kotlin == null ? arguments(values) : kotlin.from(values);
    Object instance = (Object) creator.invokeExact(arguments);
    for (Assignment assignment : assignments) {
      Object value = values[assignment.field()];
      // A setter may reject null, even though the field was null in the original.
      if (value == null) {
        assignment.direct().invokeExact(instance, value);
      } else if (value != CompositeShape.INITIAL_VALUE) {
        assignment
            .setter()
            .invokeExact(instance, sortedLike(assignment.target().get(instance), value));
      }
    }
    return instance;
  }

  private @Nullable Object[] arguments(@Nullable Object[] values) {
    @Nullable Object[] arguments = new @Nullable Object[argumentFields.length];
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = adapters.get(i).apply(values[argumentFields[i]]);
    }
    return arguments;
  }

  /** Keeps a field sorted if its initializer is a sorted collection. */
  @SuppressWarnings("unchecked") // Both collections have the element type of the field.
  private static Object sortedLike(@Nullable Object initial, Object value) {
    if (initial instanceof TreeSet<?> set && value instanceof Set<?> items) {
      Set<Object> sorted = new TreeSet<>((Comparator<Object>) set.comparator());
      sorted.addAll(items);
      return sorted;
    }
    if (initial instanceof TreeMap<?, ?> map && value instanceof Map<?, ?> entries) {
      Map<Object, Object> sorted = new TreeMap<>((Comparator<Object>) map.comparator());
      sorted.putAll(entries);
      return sorted;
    }
    return value;
  }
}
