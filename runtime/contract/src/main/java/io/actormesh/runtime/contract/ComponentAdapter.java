package io.actormesh.runtime.contract;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The conversion between the value of a component and its carried form. Codecs see only the form,
 * so a converted collection or optional value behaves like a {@code List} or an {@code Optional}.
 */
record ComponentAdapter(Shape form, UnaryOperator<Object> to, UnaryOperator<Object> from) {

  private static final UnaryOperator<Object> SAME = UnaryOperator.identity();

  /** Returns the adapter that replaces the converted types in a shape with their forms. */
  static ComponentAdapter of(Shape shape) {
    if (shape instanceof CompositeShape composite
        && composite.isWrapper()
        && composite.jsonForm().isEmpty()
        && !Shapes.isFile(composite)) {
      return composite.wrapped();
    }
    if (shape instanceof Shape.Maybe maybe) {
      ComponentAdapter value = of(maybe.value());
      // Unless it is declared, a nested Optional cannot distinguish its two empty values.
      boolean nests = value.form instanceof Shape.Maybe && !(maybe.value() instanceof Shape.Maybe);
      if (value.converts() && !nests) {
        return new ComponentAdapter(
            new Shape.Maybe(value.form),
            it -> ((Optional<?>) it).map(value.to),
            it -> ((Optional<?>) it).map(value.from));
      }
    } else if (shape instanceof Shape.Items items) {
      ComponentAdapter element = of(items.element());
      if (element.converts()) {
        return new ComponentAdapter(
            new Shape.Items(items.rawType(), element.form),
            all -> mapItems(items, (Collection<?>) all, element.to),
            all -> mapItems(items, (Collection<?>) all, element.from));
      }
    } else if (shape instanceof Shape.Entries entries) {
      ComponentAdapter key = of(entries.key());
      ComponentAdapter value = of(entries.value());
      if (key.converts() || value.converts()) {
        return new ComponentAdapter(
            new Shape.Entries(key.form, value.form),
            all -> mapEntries((Map<?, ?>) all, key.to, value.to),
            all -> mapEntries((Map<?, ?>) all, key.from, value.from));
      }
    }
    return new ComponentAdapter(shape, SAME, SAME);
  }

  boolean converts() {
    return !SAME.equals(to);
  }

  /** Returns the adapter of a type whose carried form has this adapter. */
  ComponentAdapter after(CarriedForm outer) {
    return new ComponentAdapter(
        form,
        value -> to.apply(nonNull(outer.to().apply(value))),
        value -> nonNull(outer.from().apply(from.apply(value))));
  }

  /** Converts an argument of {@link CompositeShape#create} or {@link CompositeShape#restore}. */
  @Nullable Object argument(@Nullable Object value) {
    if (value instanceof CompositeShape.Missing missing) {
      return new CompositeShape.Missing(argument(missing.value()), missing.unknownToWriter());
    }
    return value == CompositeShape.INITIAL_VALUE ? value : apply(from, value);
  }

  private static Object nonNull(@Nullable Object converted) {
    if (converted == null) {
      throw new IllegalArgumentException("the type conversion returned null");
    }
    return converted;
  }

  private static @Nullable Object apply(UnaryOperator<Object> function, @Nullable Object value) {
    return value == null ? null : function.apply(value);
  }

  private static Object mapItems(
      Shape.Items shape, Collection<?> items, UnaryOperator<Object> function) {
    Collection<@Nullable Object> mapped =
        shape.rawType() == Set.class ? new LinkedHashSet<>() : new ArrayList<>(items.size());
    for (Object item : items) {
      if (!mapped.add(apply(function, item))) {
        throw new IllegalArgumentException(
            "two elements of a set are equal after their conversion");
      }
    }
    return mapped;
  }

  private static Object mapEntries(
      Map<?, ?> entries, UnaryOperator<Object> keys, UnaryOperator<Object> values) {
    Map<@Nullable Object, @Nullable Object> mapped = new LinkedHashMap<>();
    entries.forEach((key, value) -> mapped.put(apply(keys, key), apply(values, value)));
    if (mapped.size() < entries.size()) {
      throw new IllegalArgumentException("two keys of a map are equal after their conversion");
    }
    return mapped;
  }
}
