package io.actormesh.runtime.codec.kryo;

import io.actormesh.runtime.codec.ReferenceText;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.Shapes;
import io.actormesh.runtime.contract.UnionShape;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Creates the Kryo serializer for a shape. The result is cached for records and sealed interfaces.
 */
final class KryoValues {
  private final Map<Shape, KryoValue> cache = new HashMap<>();

  private final ReferenceText references;

  KryoValues(ReferenceText references) {
    this.references = references;
  }

  KryoValue of(Shape shape) {
    if (shape instanceof Shape.Scalar scalar) {
      return KryoScalars.of(scalar);
    }
    if (shape instanceof Shape.Constants constants) {
      return new KryoEnum(constants);
    }
    if (shape instanceof Shape.Maybe maybe) {
      return new KryoOptional(of(maybe.value()));
    }
    if (shape instanceof Shape.Items items) {
      return new KryoCollection(items, of(items.element()));
    }
    if (shape instanceof Shape.Entries entries) {
      return new KryoMap(of(entries.key()), of(entries.value()));
    }
    if (Shapes.isFile(shape)) {
      return new KryoFile(references.files());
    }
    if (shape instanceof Shape.Reference reference) {
      return new KryoReference(reference, references);
    }
    if (shape instanceof UnionShape union) {
      return union(union);
    }
    return shape instanceof CompositeShape composite
        ? record(composite)
        : new KryoEmptyReply((Shape.Nothing) shape);
  }

  KryoRecord record(CompositeShape shape) {
    @Nullable KryoValue cached = cache.get(shape);
    if (cached != null) {
      return (KryoRecord) cached;
    }
    KryoRecord value =
        KryoNestedOptional.hasNestedOptional(shape)
            ? new KryoNestedOptional(shape)
            : new KryoRecord(shape);
    cache.put(shape, value);
    value.init(shape.components().stream().map(component -> of(component.shape())).toList());
    return value;
  }

  private KryoValue union(UnionShape shape) {
    @Nullable KryoValue cached = cache.get(shape);
    if (cached != null) {
      return cached;
    }
    KryoUnion value = new KryoUnion(shape);
    cache.put(shape, value);
    value.init(shape.members().stream().map(member -> record(member.shape())).toList());
    return value;
  }
}
