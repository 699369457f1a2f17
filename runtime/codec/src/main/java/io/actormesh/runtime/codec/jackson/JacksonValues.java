package io.actormesh.runtime.codec.jackson;

import io.actormesh.runtime.codec.ReferenceText;
import io.actormesh.runtime.codec.value.JacksonFormat;
import io.actormesh.runtime.codec.value.MapKeyText;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.Shapes;
import io.actormesh.runtime.contract.UnionShape;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Creates the CBOR encoder and decoder for a shape. The result is cached for records and sealed
 * interfaces.
 */
public final class JacksonValues {
  private final JacksonFormat format;
  private final ReferenceText references;
  private final Map<Shape, JacksonValue> cache = new HashMap<>();

  public JacksonValues(JacksonFormat format) {
    this(format, ReferenceText.UNSUPPORTED);
  }

  JacksonValues(JacksonFormat format, ReferenceText references) {
    this.format = format;
    this.references = references;
  }

  public JacksonValue of(Shape shape) {
    JacksonValue value = create(shape);
    return format == JacksonFormat.STORED && !(shape instanceof Shape.Maybe)
        ? new StoredValue(shape, value)
        : value;
  }

  private JacksonValue create(Shape shape) {
    if (shape instanceof Shape.Scalar scalar) {
      return JacksonScalars.of(scalar, format);
    }
    if (shape instanceof Shape.Constants constants) {
      return new JacksonEnum(constants, format);
    }
    if (shape instanceof Shape.Maybe maybe) {
      return new JacksonOptional(of(maybe.value()));
    }
    if (shape instanceof Shape.Items items) {
      return new JacksonCollection(items, of(items.element()), format);
    }
    if (shape instanceof Shape.Entries entries) {
      return new JacksonMap(MapKeyText.of(entries.key(), format), of(entries.value()), format);
    }
    if (Shapes.isFile(shape)) {
      return new JacksonFile(references.files(), format);
    }
    if (shape instanceof Shape.Reference reference) {
      return new JacksonReference(reference, references, format);
    }
    if (shape instanceof UnionShape union) {
      return union(union);
    }
    return shape instanceof CompositeShape composite
        ? record(composite)
        : new JacksonEmptyReply((Shape.Nothing) shape, format);
  }

  JacksonRecord record(CompositeShape shape) {
    @Nullable JacksonValue cached = cache.get(shape);
    if (cached != null) {
      return (JacksonRecord) cached;
    }
    JacksonRecord value = new JacksonRecord(shape, format);
    cache.put(shape, value);
    value.init(shape.components().stream().map(component -> of(component.shape())).toList());
    return value;
  }

  private JacksonValue union(UnionShape shape) {
    @Nullable JacksonValue cached = cache.get(shape);
    if (cached != null) {
      return cached;
    }
    JacksonUnion value = new JacksonUnion(shape);
    cache.put(shape, value);
    value.init(
        shape.members().stream().<JacksonValue>map(member -> record(member.shape())).toList(),
        format);
    return value;
  }
}
