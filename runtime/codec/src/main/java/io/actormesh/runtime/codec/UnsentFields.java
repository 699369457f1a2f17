package io.actormesh.runtime.codec;

import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.Shapes;
import io.actormesh.runtime.contract.UnionShape;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds the fields that lose their values in serialization, such as transient fields. */
public final class UnsentFields {

  /** The names of the fields that are not components and are neither null nor zero. */
  private final Set<String> assigned = new TreeSet<>();

  private UnsentFields() {}

  /**
   * Returns the names of the fields that have a value in the original but none in its decoded copy.
   * A field that a constructor initializes, such as a logger, has a value in both.
   */
  public static Set<String> lostIn(Shape shape, Object original, Object decoded) {
    Set<String> lost = assignedIn(shape, original);
    lost.removeAll(assignedIn(shape, decoded));
    return lost;
  }

  private static Set<String> assignedIn(Shape shape, Object value) {
    UnsentFields search = new UnsentFields();
    search.visit(shape, value);
    return search.assigned;
  }

  private void visit(Shape shape, @Nullable Object value) {
    if (shape instanceof CompositeShape composite && value != null && !Shapes.isFile(shape)) {
      visitComposite(composite, composite.instanceToWrite(value));
    } else if (shape instanceof UnionShape union && value != null) {
      union.members().stream()
          .filter(member -> member.shape().rawType() == value.getClass())
          .forEach(member -> visit(member.shape(), value));
    } else if (shape instanceof Shape.Maybe maybe && value instanceof Optional<?> optional) {
      visit(maybe.value(), optional.orElse(null));
    } else if (shape instanceof Shape.Items items && value instanceof Collection<?> all) {
      all.forEach(item -> visit(items.element(), item));
    } else if (shape instanceof Shape.Entries entries && value instanceof Map<?, ?> all) {
      all.values().forEach(item -> visit(entries.value(), item));
    }
  }

  private void visitComposite(CompositeShape shape, Object value) {
    for (int i = 0; i < shape.components().size(); i++) {
      visit(shape.components().get(i).shape(), shape.value(value, i));
    }
    if (shape.isWrapper() || shape.rawType().isEnum()) {
      return;
    }
    for (Class<?> type = value.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())
            && !field.isSynthetic()
            && shape.components().stream().noneMatch(each -> each.name().equals(field.getName()))
            && isAssigned(field, value)) {
          assigned.add(shape + "." + field.getName());
        }
      }
    }
  }

  private static boolean isAssigned(Field field, Object owner) {
    Object zero = Array.get(Array.newInstance(field.getType(), 1), 0);
    try {
      return field.trySetAccessible() && !Objects.equals(zero, field.get(owner));
    } catch (IllegalAccessException e) {
      return false;
    }
  }
}
