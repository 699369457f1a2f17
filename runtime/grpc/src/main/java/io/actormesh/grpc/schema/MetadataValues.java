package io.actormesh.grpc.schema;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.json.ExternalValues;
import io.actormesh.runtime.contract.CompositeShape;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the message components that routes bind to a header or a cookie. */
final class MetadataValues {

  private MetadataValues() {}

  /**
   * Returns the value of a component.
   *
   * @param metadata the values of the bound entries, by component name
   * @throws FieldProblem if the entry is invalid, or is required and missing
   */
  static @Nullable Object read(
      CompositeShape message, int index, Map<String, List<String>> metadata) {
    CompositeShape.Component component = message.components().get(index);
    List<String> values = metadata.get(component.name());
    try {
      if (values == null && component.required()) {
        throw FieldProblem.unreadable("the metadata entry is missing");
      }
      return values == null
          ? ExternalValues.missingValue(message, index)
          : ExternalValues.headerValue(component.shape(), values, "metadata entry");
    } catch (FieldProblem problem) {
      throw problem.inField(component.name());
    }
  }
}
