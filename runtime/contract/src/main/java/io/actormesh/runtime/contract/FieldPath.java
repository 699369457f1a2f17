package io.actormesh.runtime.contract;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A path to a field of a message, such as {@code customer.id}. Instances are immutable. Reading a
 * value does not allocate, except to box a primitive.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class FieldPath {

  private final CompositeShape[] records;
  private final int[] components;

  /** The getters that continue the path inside a Protocol Buffers message. */
  private final Method[] getters;

  private FieldPath(CompositeShape[] records, int[] components, Method... getters) {
    this.getters = getters;
    this.records = records;
    this.components = components;
  }

  /**
   * Resolves a dot-separated path against a message shape. Returns empty unless the path leads to
   * an enum or a scalar other than an array.
   */
  public static Optional<FieldPath> of(CompositeShape message, String path) {
    String[] names = path.split("\\.", -1);
    CompositeShape[] records = new CompositeShape[names.length];
    int[] components = new int[names.length];
    Shape current = message;
    for (int i = 0; i < names.length; i++) {
      if (Conversions.isProtobufMessage(current.rawType())) {
        int length = i;
        return protobufGetters(current.rawType(), List.of(names).subList(i, names.length))
            .map(getters -> new FieldPath(Arrays.copyOf(records, length), components, getters));
      }
      int index = current instanceof CompositeShape record ? indexOf(record, names[i]) : -1;
      if (index < 0) {
        return Optional.empty();
      }
      records[i] = (CompositeShape) current;
      components[i] = index;
      current = unwrapOptional(records[i].components().get(index).shape());
    }
    return isSingleValue(current)
        ? Optional.of(new FieldPath(records, components))
        : Optional.empty();
  }

  /** Returns the value at this path, or null if the value or any enclosing record is absent. */
  public @Nullable Object value(Object message) {
    Object current = message;
    for (int i = 0; i < records.length && current != null; i++) {
      current = records[i].value(current, components[i]);
      while (current instanceof Optional<?> optional) {
        current = optional.orElse(null);
      }
    }
    for (int i = 0; i < getters.length && current != null; i++) {
      current = Invoker.call(getters[i], current);
    }
    return current;
  }

  /** Resolves field names in either spelling, such as {@code user_id} or {@code userId}. */
  private static Optional<Method[]> protobufGetters(Class<?> message, List<String> names) {
    List<Method> found = new ArrayList<>();
    Class<?> type = message;
    for (String name : names) {
      Optional<Method> getter =
          Stream.of(type.getDeclaredMethods())
              .filter(
                  each ->
                      each.getParameterCount() == 0
                          && each.getName().equalsIgnoreCase("get" + name.replace("_", "")))
              .findFirst();
      if (getter.isEmpty()) {
        return Optional.empty();
      }
      found.add(getter.get());
      type = getter.get().getReturnType();
    }
    return Scalars.isMapKey(type) ? Optional.of(found.toArray(Method[]::new)) : Optional.empty();
  }

  private static int indexOf(CompositeShape record, String name) {
    for (int i = 0; i < record.components().size(); i++) {
      if (record.components().get(i).name().equals(name)) {
        return i;
      }
    }
    return -1;
  }

  private static Shape unwrapOptional(Shape shape) {
    return shape instanceof Shape.Maybe optional ? unwrapOptional(optional.value()) : shape;
  }

  private static boolean isSingleValue(Shape shape) {
    return shape instanceof Shape.Constants
        || (shape instanceof Shape.Scalar scalar && !scalar.rawType().isArray());
  }
}
