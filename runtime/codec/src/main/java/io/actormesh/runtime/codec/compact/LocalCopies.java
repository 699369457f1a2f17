package io.actormesh.runtime.codec.compact;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.SecretFields;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.Shapes;
import io.actormesh.runtime.contract.UnionShape;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/**
 * Creates functions that copy the collections and dates in a value that is passed within a node. As
 * after decoding, the receiver then owns mutable collections, so it behaves the same wherever the
 * sender runs. Values that can contain neither are not copied.
 */
public final class LocalCopies {

  private static final UnaryOperator<Object> UNCHANGED = UnaryOperator.identity();
  private static final int MAX_UNROLLED_FIELDS = 32;

  private final Map<Shape, UnaryOperator<Object>> structures = new HashMap<>();

  private final Predicate<Shape> needsCopy;

  private LocalCopies(Predicate<Shape> needsCopy) {
    this.needsCopy = needsCopy;
  }

  /** Returns a thread-safe function that copies a reply or a stream element of the shape. */
  public static UnaryOperator<Object> of(Shape shape) {
    return of(shape, Shapes::changesClass);
  }

  /**
   * Returns a function like {@link #of}, which also copies arrays and classes other than records.
   */
  public static UnaryOperator<Object> ofMutable(Shape shape) {
    return of(shape, whole -> Shapes.parts(whole).stream().anyMatch(LocalCopies::isMutable));
  }

  private static boolean isMutable(Shape part) {
    return part instanceof CompositeShape composite
        ? composite.isPlainClass()
            || composite.isWrapper()
            || IntStream.range(0, composite.components().size()).anyMatch(composite::isConverted)
        : part instanceof Shape.Items || part instanceof Shape.Entries || part.rawType().isArray();
  }

  private static UnaryOperator<Object> of(Shape shape, Predicate<Shape> needsCopy) {
    UnaryOperator<Object> copier = new LocalCopies(needsCopy).copier(shape);
    return UNCHANGED.equals(copier) ? copier : value -> copyNamingField(value, copier);
  }

  /** Returns a thread-safe function that copies the elements of a stream. */
  public static UnaryOperator<Source<Object, NotUsed>> ofStream(Optional<Shape> element) {
    if (element.filter(Shapes::changesClass).isEmpty()) {
      return UnaryOperator.identity();
    }
    UnaryOperator<Object> copier = of(element.get());
    return source -> source.map(copier::apply);
  }

  /**
   * Returns a thread-safe function that copies the field values of a message, or empty if messages
   * of the shape need no copy.
   */
  public static Optional<Function<Object, @Nullable Object[]>> ofFields(CompositeShape message) {
    if (!Shapes.changesClass(message)) {
      return Optional.empty();
    }
    CompositeCopier copier = new CompositeCopier(message);
    copier.init(new LocalCopies(Shapes::changesClass));
    Function<Object, @Nullable Object[]> fields = copier::fields;
    return Optional.of(value -> copyNamingField(value, fields));
  }

  private static <T> T copyNamingField(Object value, Function<Object, T> copier) {
    try {
      return copier.apply(value);
    } catch (FieldProblem problem) {
      throw problem.toCodecException();
    }
  }

  // A value of an unexpected class is passed on unchanged, so that the host's type check reports
  // it.
  private UnaryOperator<Object> copier(Shape shape) {
    if (!needsCopy.test(shape)) {
      return UNCHANGED;
    }
    if (shape instanceof Shape.Scalar) {
      return LocalCopies::copyArray;
    }
    if (shape instanceof Shape.Maybe maybe) {
      UnaryOperator<Object> content = copier(maybe.value());
      return value -> value instanceof Optional<?> optional ? optional.map(content) : value;
    }
    if (shape instanceof Shape.Items items) {
      UnaryOperator<Object> element = copier(items.element());
      boolean unique = items.rawType() == Set.class;
      return value -> value instanceof Collection<?> all ? copyItems(all, unique, element) : value;
    }
    if (shape instanceof Shape.Entries entries) {
      UnaryOperator<Object> entry = copier(entries.value());
      return value -> value instanceof Map<?, ?> all ? copyEntries(all, entry) : value;
    }
    UnaryOperator<Object> cached = structures.get(shape);
    if (cached != null) {
      return cached;
    }
    return shape instanceof UnionShape union ? union(union) : composite((CompositeShape) shape);
  }

  private static Object copyArray(Object array) {
    int length = Array.getLength(array);
    Object copy = Array.newInstance(array.getClass().getComponentType(), length);
    System.arraycopy(array, 0, copy, 0, length);
    return copy;
  }

  private static Object copyItems(
      Collection<?> items, boolean unique, UnaryOperator<Object> element) {
    if (UNCHANGED.equals(element)) {
      return unique ? new LinkedHashSet<>(items) : new ArrayList<>(items);
    }
    Collection<@Nullable Object> copy =
        unique ? new LinkedHashSet<>() : new ArrayList<>(items.size());
    items.forEach(item -> copy.add(copyNullable(item, element)));
    return copy;
  }

  private static Object copyEntries(Map<?, ?> entries, UnaryOperator<Object> copier) {
    Map<Object, @Nullable Object> copy = new LinkedHashMap<>(entries);
    if (!UNCHANGED.equals(copier)) {
      copy.replaceAll((key, value) -> copyNullable(value, copier));
    }
    return copy;
  }

  private static @Nullable Object copyNullable(
      @Nullable Object value, UnaryOperator<Object> copier) {
    return value == null ? null : copier.apply(value);
  }

  // The copiers of unions and composites are cached before they are complete, because the types can
  // be recursive.
  private UnaryOperator<Object> union(UnionShape shape) {
    Map<Class<?>, UnaryOperator<Object>> byClass = new HashMap<>();
    UnaryOperator<Object> copier =
        value -> byClass.getOrDefault(value.getClass(), UNCHANGED).apply(value);
    structures.put(shape, copier);
    shape
        .members()
        .forEach(member -> byClass.put(member.shape().rawType(), copier(member.shape())));
    return copier;
  }

  private UnaryOperator<Object> composite(CompositeShape shape) {
    CompositeCopier copier = new CompositeCopier(shape);
    structures.put(shape, copier);
    copier.init(this);
    return copier;
  }

  private static final class CompositeCopier implements UnaryOperator<Object> {

    private final CompositeShape shape;
    private List<UnaryOperator<Object>> components = List.of();

    // Threads may race to write these two fields, which at worst unrolls the loop twice.
    private int uses;
    private @Nullable UnrolledCopier unrolled;

    CompositeCopier(CompositeShape shape) {
      this.shape = shape;
    }

    void init(LocalCopies copies) {
      components = shape.components().stream().map(each -> copies.copier(each.shape())).toList();
    }

    @Override
    public Object apply(Object value) {
      boolean expected =
          value.getClass() == shape.rawType()
              || (shape.isWrapper() && shape.rawType().isInstance(value));
      if (!expected) {
        return value;
      }
      UnrolledCopier fast = unrolled;
      if (fast != null) {
        return fast.copy(value);
      }
      if (components.size() <= MAX_UNROLLED_FIELDS && ++uses >= CompactRecord.UNROLL_AFTER) {
        unrolled = UnrolledCopier.of(shape, components);
      }
      return shape.restore(fields(value));
    }

    @Nullable Object[] fields(Object value) {
      @Nullable Object[] fields = new @Nullable Object[components.size()];
      for (int i = 0; i < fields.length; i++) {
        try {
          fields[i] = copyNullable(shape.value(value, i), components.get(i));
        } catch (RuntimeException thrown) {
          throw SecretFields.inComponent(FieldProblem.whileWriting(thrown), shape, i);
        }
      }
      return fields;
    }
  }
}
