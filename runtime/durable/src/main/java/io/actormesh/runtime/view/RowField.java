package io.actormesh.runtime.view;

import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.state.view.ColumnType;
import io.actormesh.runtime.state.view.ViewTable.Column;
import java.lang.invoke.MethodType;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A component of a row type and its column.
 *
 * @param valueClass the class of the component's values, boxed and without {@code Optional}
 * @param json the encoder of a nested value, or null if the value is a scalar
 * @param elements the field for the elements of a list or set of scalars, or null
 */
record RowField(
    Column column, Class<?> valueClass, @Nullable StoredCodec json, @Nullable RowField elements) {

  static RowField of(Component component) {
    return of(component, component.shape(), false);
  }

  private static RowField of(Component component, Shape declared, boolean element) {
    Shape shape = declared;
    while (shape instanceof Shape.Maybe maybe) {
      shape = maybe.value();
    }
    ColumnType type = ColumnValues.typeOf(shape);
    String name =
        component.name().replaceAll("(?<=[a-z0-9])(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
    return new RowField(
        new Column(component.name(), name, type, element),
        MethodType.methodType(shape.rawType()).wrap().returnType(),
        type == ColumnType.JSON ? new StoredCodec(shape) : null,
        !element
                && shape instanceof Shape.Items items
                && ColumnValues.typeOf(items.element()).indexable()
            ? of(component, items.element(), true)
            : null);
  }

  /** Returns the content of an {@code Optional}, or any other value unchanged. */
  static @Nullable Object unwrap(@Nullable Object value) {
    return value instanceof Optional<?> optional ? unwrap(optional.orElse(null)) : value;
  }

  /**
   * Returns the column value for a value of the component.
   *
   * @throws IllegalArgumentException if a database cannot store the value
   */
  @Nullable Object toColumn(@Nullable Object component) {
    Object value = unwrap(component);
    if (value == null) {
      return null;
    }
    Object content = json == null ? value : json.toJson(value);
    try {
      Object converted = ColumnValues.convert(column.type(), content);
      return column.element()
          ? IndexedText.fitElement(ColumnValues.canonical(converted))
          : converted;
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "The field "
              + column.field()
              + " "
              + e.getMessage()
              + ". Change the fold to replace such values");
    }
  }
}
