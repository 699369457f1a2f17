package io.actormesh.runtime.codec.jackson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.FieldNote;
import io.actormesh.runtime.contract.Shape;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Reads a stored value that may have been written as another type. The value is converted if that
 * loses nothing, and is rejected otherwise.
 */
final class StoredValue extends JacksonValue {
  private final Shape shape;
  private final JacksonValue value;
  private final @Nullable StoredTag tag;
  private final @Nullable ScalarChanges scalar;

  StoredValue(Shape shape, JacksonValue value) {
    this.shape = shape;
    this.value = value;
    this.tag = StoredTag.of(shape);
    this.scalar = TypeChanges.isSimple(shape) ? new ScalarChanges(shape, value) : null;
  }

  @Override
  public void write(JsonGenerator out, Object object) throws IOException {
    if (tag != null) {
      ((CBORGenerator) out).writeTag(tag.number());
    }
    value.write(out, object);
  }

  @Override
  public boolean acceptsNull() {
    return value.acceptsNull();
  }

  @Override
  public Object read(JsonParser in) throws IOException {
    boolean isObject = in.currentToken() == JsonToken.START_OBJECT;
    if (!isObject && value instanceof JacksonRecord record && TypeChanges.wrapped(shape) != null) {
      return record.readWrapped(in);
    }
    StoredTag found = StoredTag.of(in);
    if (found != null && found != tag) {
      if (scalar == null || found == StoredTag.UNION) {
        throw FieldProblem.unreadable(
            "expected " + shape.rawType().getSimpleName() + ", found " + found.description());
      }
      return scalar.parse(found.readText(in), found.description());
    }
    if (scalar == null) {
      return value.read(in);
    }
    return isObject ? readUnwrapped(in) : scalar.read(in);
  }

  /** Reads the only field of a record. The note proves that the object is not a map. */
  private Object readUnwrapped(JsonParser in) throws IOException {
    if (FieldNote.NAME.equals(in.nextFieldName())
        && !JacksonRecord.readNote(in).omitsAny(omitted -> true)
        && in.nextFieldName() != null
        && in.nextToken() != JsonToken.START_OBJECT) {
      Object only = read(in);
      if (in.nextToken() == JsonToken.END_OBJECT) {
        return only;
      }
    }
    throw FieldProblem.unreadable(
        "expected " + shape.rawType().getSimpleName() + ", found an object");
  }
}
