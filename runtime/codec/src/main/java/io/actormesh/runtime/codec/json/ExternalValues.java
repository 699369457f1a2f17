package io.actormesh.runtime.codec.json;

import io.actormesh.runtime.codec.mapping.Conversion;
import io.actormesh.runtime.codec.value.AbsentValues;
import io.actormesh.runtime.codec.value.Expected;
import io.actormesh.runtime.codec.value.MapKeyText;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The rules of the JSON codec that other formats for external clients share: text forms, defaults
 * and creators. Invalid values are reported with a {@code FieldProblem}.
 */
public final class ExternalValues {
  private ExternalValues() {}

  /** Returns the parser of a value's text form, or empty if the shape has no text form. */
  public static Optional<Function<String, Object>> parser(Shape shape) {
    return JsonText.parser(shape).map(parser -> parser::read);
  }

  /** Returns the function that writes the text form of a scalar or an enum constant. */
  public static Function<Object, String> formatter(Shape shape) {
    return shape instanceof Shape.Constants constants
        ? new JsonEnum(constants)::text
        : MapKeyText::write;
  }

  /** Returns the value to pass to {@link CompositeShape#create} for an omitted component. */
  public static @Nullable Object missingValue(CompositeShape owner, int component) {
    return owner.declaration(component).assigned()
        ? CompositeShape.INITIAL_VALUE
        : AbsentValues.missingValue(owner, component, true);
  }

  /** Calls a delegating creator, and converts its exception or a null result to an error. */
  public static Object create(CompositeShape shape, Conversion creator, Object content) {
    return JsonSingleValue.create(shape, creator, content);
  }

  /** Lists the valid names for an error message, and abbreviates a long list. */
  public static String oneOf(List<String> names) {
    return "one of [" + Expected.names(names) + "]";
  }

  /**
   * Parses the values of a header that is bound to a component.
   *
   * @param label the name of the header in error messages
   */
  public static Object headerValue(Shape shape, List<String> values, String label) {
    return JsonParameters.headerValue(
        shape, JsonParameters.parserFor(shape, false).orElseThrow(), values, label);
  }
}
