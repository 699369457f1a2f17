package io.actormesh.runtime.codec.jackson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.AbsentValues;
import io.actormesh.runtime.codec.value.JacksonFormat;
import io.actormesh.runtime.contract.Aliases;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.Shapes;
import java.io.IOException;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Encodes lists and sets as arrays. */
public final class JacksonCollection extends JacksonValue {
  private static final Logger LOG = LoggerFactory.getLogger(JacksonCollection.class);

  private final AtomicBoolean duplicateLogged = new AtomicBoolean();
  private final boolean unique;

  /** Whether the element type drops fields on purpose, which can make elements equal. */
  private final boolean dropsFields;

  private final JacksonValue element;
  private final JacksonFormat format;

  public JacksonCollection(Shape.Items shape, JacksonValue element, JacksonFormat format) {
    this.unique = shape.rawType() == Set.class;
    this.dropsFields =
        unique
            && Shapes.parts(shape.element()).stream()
                .anyMatch(
                    part ->
                        part instanceof CompositeShape type
                            && (Aliases.ignoresUnknown(type)
                                || !Aliases.removedFields(type).isEmpty()));
    this.element = element;
    this.format = format;
  }

  @Override
  public void write(JsonGenerator out, Object value) throws IOException {
    int index = 0;
    out.writeStartArray();
    for (Object item : (Collection<?>) value) {
      try {
        element.writeElement(out, item);
      } catch (IOException | RuntimeException thrown) {
        throw FieldProblem.whileWriting(thrown).atIndex(index);
      }
      index++;
    }
    out.writeEndArray();
  }

  @Override
  public Object read(JsonParser in) throws IOException {
    expect(in, JsonToken.START_ARRAY, "an array");
    Collection<Object> items = AbsentValues.newCollection(unique);
    for (int index = 0; in.nextToken() != JsonToken.END_ARRAY; index++) {
      readInto(items, in, index);
    }
    return items;
  }

  private void onDuplicate(JsonParser in) {
    if (format == JacksonFormat.JSON) {
      throw FieldProblem.unreadable("duplicate element in a set");
    }
    if (format == JacksonFormat.STORED && !dropsFields) {
      throw FieldProblem.unreadable(
          "duplicate element in a set, which another release has stored as a list, or with"
              + " elements that have more fields. Declare it as a List");
    }
    if (duplicateLogged.compareAndSet(false, true)) {
      JsonStreamContext field = in.getParsingContext().getParent();
      LOG.warn(
          "Dropped a duplicate from the set {}, which another release has written as a list, or"
              + " with elements that have more fields. If duplicates matter, declare it as a List."
              + " Further occurrences are not logged.",
          FieldProblem.quote(String.valueOf(field.getCurrentName())));
    }
  }

  private void readInto(Collection<Object> items, JsonParser in, int index) {
    try {
      if (in.currentToken() == null) {
        throw unexpected(in, "an element");
      }
      if (!items.add(element.readElement(in, format))) {
        onDuplicate(in);
      }
    } catch (IOException | RuntimeException thrown) {
      throw FieldProblem.whileReading(thrown).atIndex(index);
    }
  }
}
