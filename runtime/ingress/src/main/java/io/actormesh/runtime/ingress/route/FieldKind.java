package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.codec.json.JsonText;
import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.contract.Shape;

/** The representation of a message component in a form. */
public enum FieldKind {
  /** A scalar or a collection of scalars, which binds like a query parameter. */
  TEXT,
  /** The contents of a file. */
  BYTES,
  /** A {@link FormFile} or a collection of them. */
  FILE,
  /** Any other value, which is sent as JSON text. */
  JSON;

  public static FieldKind of(Shape shape) {
    Shape element = element(shape);
    if (element.rawType() == FormFile.class) {
      return FILE;
    }
    if (JsonText.carried(element).rawType() == byte[].class) {
      return BYTES;
    }
    return JsonText.canParse(element) ? TEXT : JSON;
  }

  public boolean isFile() {
    return this == BYTES || this == FILE;
  }

  /** Returns whether the shape is a collection or an {@code Optional} of one. */
  public static boolean isRepeated(Shape shape) {
    return shape instanceof Shape.Maybe maybe
        ? isRepeated(maybe.value())
        : shape instanceof Shape.Items;
  }

  /** Returns the shape of one field or part of a component. */
  public static Shape element(Shape shape) {
    if (shape instanceof Shape.Maybe maybe) {
      return element(maybe.value());
    }
    return shape instanceof Shape.Items items ? items.element() : shape;
  }
}
