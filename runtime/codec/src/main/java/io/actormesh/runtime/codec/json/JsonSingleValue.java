package io.actormesh.runtime.codec.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.jackson.JacksonValue;
import io.actormesh.runtime.codec.mapping.Conversion;
import io.actormesh.runtime.codec.mapping.ValueMapping;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.UnionShape;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Encodes a record or class that has a {@code JsonValue} or a delegating {@code JsonCreator}. */
final class JsonSingleValue extends JacksonValue {
  private final CompositeShape shape;
  private final ValueMapping mapping;
  private final JsonObject object;

  /** Whether a request may contain the components of a record in place of the single value. */
  private final boolean acceptsObject;

  private boolean writesObject;
  private @Nullable JacksonValue written;
  private @Nullable JacksonValue read;

  JsonSingleValue(CompositeShape shape, ValueMapping mapping, JsonObject object) {
    this.shape = shape;
    this.mapping = mapping;
    this.object = object;
    this.acceptsObject =
        shape.rawType().isRecord()
            && !shape.isWrapper()
            && mapping.creator().filter(creator -> isObject(creator.shape())).isEmpty();
  }

  private static boolean isObject(Shape value) {
    return value instanceof Shape.Maybe maybe
        ? isObject(maybe.value())
        : value instanceof Shape.Entries
            || value instanceof UnionShape
            || (value instanceof CompositeShape composite
                && !ValueMapping.of(composite).annotated());
  }

  /** Creates the codecs of the value. Must be called once before first use. */
  void init(JsonValues codecs, JsonTarget target) {
    writesObject =
        !mapping.annotated() || (target == JsonTarget.REQUEST && mapping.creator().isEmpty());
    written = mapping.value().map(value -> codecs.of(value.shape())).orElse(null);
    read = mapping.creator().map(creator -> codecs.of(creator.shape())).orElse(null);
  }

  @Override
  public void write(JsonGenerator out, Object value) throws IOException {
    if (writesObject) {
      object.write(out, value);
      return;
    }
    // If the type of the value is not supported, the fields are still not revealed.
    JacksonValue codec = written;
    Object content = codec == null ? null : mapping.value().orElseThrow().function().apply(value);
    if (codec == null || content == null) {
      out.writeNull();
    } else {
      codec.write(out, content);
    }
  }

  @Override
  public Object read(JsonParser in) throws IOException {
    JacksonValue codec = read;
    return codec == null || (acceptsObject && in.currentToken() == JsonToken.START_OBJECT)
        ? object.read(in)
        : create(shape, mapping.creator().orElseThrow(), codec.read(in));
  }

  /** Calls a creator, and converts its exception or a null result to a decoding error. */
  static Object create(CompositeShape shape, Conversion creator, Object content) {
    Object created;
    try {
      created = creator.function().apply(content);
    } catch (RuntimeException e) {
      throw FieldProblem.rejectedBy(shape, e);
    }
    if (created == null) {
      throw FieldProblem.unreadable("rejected by " + shape + ": its creator returned null");
    }
    return created;
  }
}
