package io.actormesh.runtime.codec.value;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.mapping.JsonField;
import io.actormesh.runtime.codec.mapping.ObjectMapping;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shapes;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the values of ignored and write-only fields out of the errors of the link and storage
 * codecs. These errors are logged, and HTTP clients receive them in problem documents.
 */
public final class SecretFields {
  private SecretFields() {}

  /** Prepends the name of a component to the path, after removing anything about a secret value. */
  public static FieldProblem inComponent(
      FieldProblem problem, CompositeShape shape, int component) {
    JsonField field = ObjectMapping.of(shape).components().get(component);
    return (isSecret(field) ? problem.redacted() : problem).inField(field.javaName());
  }

  /**
   * Converts a constructor's exception. Its message is omitted if it could quote a secret. It
   * rarely names the field that another release has left out, so the fields without a value are
   * listed.
   */
  public static FieldProblem rejectedBy(
      CompositeShape shape, RuntimeException cause, @Nullable Object[] arguments) {
    FieldProblem problem = rejectedBy(shape, cause);
    List<String> empty =
        IntStream.range(0, arguments.length)
            .filter(i -> AbsentValues.isDefault(shape.components().get(i).shape(), arguments[i]))
            .mapToObj(i -> shape.components().get(i).name())
            .toList();
    return empty.isEmpty() || shape.isWrapper()
        ? problem
        : FieldProblem.unreadable(
            problem.problem() + " (missing, zero or empty: " + Expected.names(empty) + ")");
  }

  /** Converts a constructor's exception. Its message is omitted if it could quote a secret. */
  static FieldProblem rejectedBy(CompositeShape shape, RuntimeException cause) {
    boolean hasSecret =
        Shapes.parts(shape).stream()
            .anyMatch(
                part ->
                    part instanceof CompositeShape composite
                        && ObjectMapping.of(composite).components().stream()
                            .anyMatch(SecretFields::isSecret));
    return hasSecret
        ? FieldProblem.unreadable(
            "rejected by "
                + shape
                + ": "
                + cause.getClass().getName()
                + " (the message is not shown, because it could contain a field that JSON omits)")
        : FieldProblem.rejectedBy(shape, cause);
  }

  private static boolean isSecret(JsonField field) {
    return field.output() == JsonField.Output.SECRET;
  }
}
