package io.actormesh.runtime.codec.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.SerializedString;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.jackson.JacksonValue;
import io.actormesh.runtime.codec.mapping.Inclusion;
import io.actormesh.runtime.codec.mapping.JsonField;
import io.actormesh.runtime.codec.mapping.ObjectMapping;
import io.actormesh.runtime.codec.value.AbsentValues;
import io.actormesh.runtime.contract.CompositeShape;
import java.io.IOException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Writes the fields of a record or class that a {@link JsonTarget} includes. Immutable. */
final class JsonFieldWriter {
  private final CompositeShape shape;
  private final Output[] outputs;

  /**
   * A field to write.
   *
   * @param direct whether the component is read directly, without a getter
   * @param omitsEmpty whether the default rule omits an empty {@code Optional} or collection
   * @param omits the rule for omitting a value, or null for the default rule
   */
  private record Output(
      JsonField field,
      SerializedString name,
      JacksonValue codec,
      boolean direct,
      boolean omitsEmpty,
      @Nullable Predicate<@Nullable Object> omits) {}

  JsonFieldWriter(ObjectMapping mapping, JsonValues codecs, JsonTarget target) {
    this.shape = mapping.shape();
    this.outputs =
        mapping.fields().stream()
            .filter(field -> isWritten(field, target))
            .map(field -> output(field, codecs, target))
            .toArray(Output[]::new);
  }

  private boolean isWritten(JsonField field, JsonTarget target) {
    return switch (target) {
      case REPLY -> field.inReplies();
      case REQUEST -> field.inRequests();
      case DIAGNOSTIC ->
          shape.rawType().isEnum()
              ? field.inReplies()
              : field.component() != JsonField.COMPUTED
                  && field.output() != JsonField.Output.SECRET;
    };
  }

  private Output output(JsonField field, JsonValues codecs, JsonTarget target) {
    boolean reply = target == JsonTarget.REPLY;
    JacksonValue codec = codecs.of(field.shape());
    return new Output(
        field,
        new SerializedString(target == JsonTarget.DIAGNOSTIC ? field.javaName() : field.name()),
        codec,
        !reply || field.getter() == null,
        codec.acceptsNull() || (target == JsonTarget.REQUEST && isEmptyIfMissing(field)),
        reply && !field.inclusion().equals(Inclusion.NON_ABSENT)
            ? field.inclusion().omits()
            : null);
  }

  /** Returns whether a request can omit an empty collection, which an older server may not know. */
  private boolean isEmptyIfMissing(JsonField field) {
    return AbsentValues.isContainer(shape, field.component())
        && !field.required()
        && !shape.components().get(field.component()).required()
        && !CompositeShape.isMissing(ExternalValues.missingValue(shape, field.component()));
  }

  void write(JsonGenerator out, Object object) throws IOException {
    out.writeStartObject();
    for (Output output : outputs) {
      try {
        JsonField field = output.field();
        writeField(
            out,
            output,
            output.direct() ? shape.value(object, field.component()) : field.value(shape, object));
      } catch (IOException | RuntimeException thrown) {
        throw FieldProblem.whileWriting(thrown).inField(output.name().getValue());
      }
    }
    out.writeEndObject();
  }

  private static void writeField(JsonGenerator out, Output output, @Nullable Object value)
      throws IOException {
    Predicate<@Nullable Object> omits = output.omits();
    boolean omitted =
        omits == null
            ? value == null || (output.omitsEmpty() && AbsentValues.isAbsent(value))
            : omits.test(value);
    if (omitted) {
      return;
    }
    out.writeFieldName(output.name());
    if (value == null) {
      out.writeNull();
    } else {
      output.codec().write(out, value);
    }
  }
}
