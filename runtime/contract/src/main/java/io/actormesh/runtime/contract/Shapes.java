package io.actormesh.runtime.contract;

import java.lang.reflect.Type;
import java.time.Instant;
import java.time.LocalDate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.jetbrains.annotations.ApiStatus;

/**
 * Utility methods that search the parts of a shape.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class Shapes {

  private Shapes() {}

  /** Returns whether a value of the shape can contain an {@code ActorRef}. */
  public static boolean hasReference(Shape shape) {
    return parts(shape).stream().anyMatch(Shape.Reference.class::isInstance);
  }

  /** Returns whether the shape is that of a {@link FormFile}. */
  public static boolean isFile(Shape shape) {
    return shape.rawType() == FormFile.class
        && shape instanceof CompositeShape wrapper
        && wrapper.isWrapper()
        && wrapper.components().get(0).shape().rawType() == FileForms.FileData.class;
  }

  /** Returns whether a value of the shape can contain a {@link FormFile}. */
  public static boolean hasFile(Shape shape) {
    return parts(shape).stream().anyMatch(Shapes::isFile);
  }

  /**
   * Returns whether a decoded value can differ from the original in its classes. That holds for a
   * list, a set, a map, and a converted time, such as a {@code Timestamp} in a {@code Date} field.
   */
  public static boolean changesClass(Shape shape) {
    return parts(shape).stream()
        .anyMatch(
            part ->
                part instanceof Shape.Items
                    || part instanceof Shape.Entries
                    || (part instanceof CompositeShape composite && convertsTime(composite)));
  }

  private static boolean convertsTime(CompositeShape shape) {
    return IntStream.range(0, shape.components().size())
        .filter(shape::isConverted)
        .mapToObj(component -> parts(shape.components().get(component).shape()))
        .flatMap(Set::stream)
        .anyMatch(part -> part.rawType() == Instant.class || part.rawType() == LocalDate.class);
  }

  /**
   * Returns the shape and the shapes of everything that its values can contain. The messages that a
   * reference accepts are not included.
   */
  public static Set<Shape> parts(Shape shape) {
    Set<Shape> found = new LinkedHashSet<>();
    collect(shape, found);
    return found;
  }

  /**
   * Returns the shape of a type that is not part of a contract, such as the result of a getter, or
   * empty if that type is unsupported or needs a conversion. Such getters are omitted from JSON,
   * where they could reveal data.
   */
  public static Optional<Shape> of(Type type) {
    ContractFindings findings = new ContractFindings();
    ShapeReader reader =
        new ShapeReader(new Subtypes(List.of(), List.of(), false), Conversions.NONE, findings);
    Optional<Shape> shape = reader.read(type, Map.of(), type.getTypeName());
    reader.checkRecursion();
    return findings.isEmpty() ? shape : Optional.empty();
  }

  /** Returns the canonical schema text of a shape, which is equal for equal structures. */
  public static String schema(Shape shape) {
    return SchemaText.of(shape);
  }

  private static void collect(Shape shape, Set<Shape> found) {
    if (!found.add(shape)) {
      return;
    }
    if (shape instanceof CompositeShape composite) {
      composite.components().forEach(component -> collect(component.shape(), found));
    } else if (shape instanceof UnionShape union) {
      union.members().forEach(member -> collect(member.shape(), found));
    } else if (shape instanceof Shape.Maybe maybe) {
      collect(maybe.value(), found);
    } else if (shape instanceof Shape.Items items) {
      collect(items.element(), found);
    } else if (shape instanceof Shape.Entries entries) {
      collect(entries.key(), found);
      collect(entries.value(), found);
    }
  }

  /** Returns the actor references in the fields of a message that has no shape. */
  public static Stream<ActorRef<Object>> referencesIn(Object message) {
    return ClassField.allOf(message.getClass()).stream()
        .map(ClassField::field)
        .filter(field -> field.getType() == ActorRef.class && field.trySetAccessible())
        .map(field -> (ActorRef<?>) Invoker.call(field, message))
        .filter(ref -> ref != null && !PlaceholderRef.INSTANCE.equals(ref))
        .map(ActorRef::unsafeUpcast);
  }
}
