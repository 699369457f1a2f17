package io.actormesh.runtime.codec.compact;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.FileAddresses;
import io.actormesh.runtime.codec.ReferenceText;
import io.actormesh.runtime.codec.value.FileBytes;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.Shapes;
import io.actormesh.runtime.contract.UnionShape;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;

/** Creates the positional codec for a shape. The result is cached for records and unions. */
final class CompactValues {

  private final ReferenceText references;
  private final Map<CompositeShape, CompactRecord> records = new HashMap<>();
  private final Map<UnionShape, CompactUnion> unions = new HashMap<>();

  CompactValues(ReferenceText references) {
    this.references = references;
  }

  CompactValue of(Shape shape) {
    if (shape instanceof Shape.Scalar scalar) {
      return CompactScalars.of(scalar);
    }
    if (shape instanceof Shape.Constants constants) {
      return new CompactEnum(constants);
    }
    if (shape instanceof Shape.Maybe maybe) {
      return new CompactOptional(of(maybe.value()));
    }
    if (shape instanceof Shape.Items items) {
      return new CompactCollection(items, of(items.element()));
    }
    if (shape instanceof Shape.Entries entries) {
      return new CompactMap(entries, of(entries.key()), of(entries.value()));
    }
    if (Shapes.isFile(shape)) {
      return file(references.files());
    }
    if (shape instanceof Shape.Reference reference) {
      return reference(reference);
    }
    if (shape instanceof UnionShape union) {
      return union(union);
    }
    return shape instanceof CompositeShape composite
        ? record(composite)
        : new EmptyReply((Shape.Nothing) shape);
  }

  CompactRecord record(CompositeShape shape) {
    CompactRecord codec = records.get(shape);
    if (codec == null) {
      codec = new CompactRecord(shape);
      records.put(shape, codec);
      codec.init(shape.components().stream().map(component -> of(component.shape())).toList());
    }
    return codec;
  }

  private CompactValue union(UnionShape shape) {
    CompactUnion codec = unions.get(shape);
    if (codec == null) {
      codec = new CompactUnion(shape);
      unions.put(shape, codec);
      codec.init(this::record);
    }
    return codec;
  }

  private static CompactValue file(FileAddresses addresses) {
    return CompactValue.of(
        FormFile.class,
        (out, file) -> out.writeBytes(FileBytes.encode(file, addresses)),
        in -> FileBytes.decode(in.readBytes(), addresses));
  }

  private CompactValue reference(Shape.Reference shape) {
    ReferenceText text = references;
    text.prepare(shape);
    return CompactValue.of(
        Object.class,
        (out, value) -> out.text.write(text.write(shape, (ActorRef<?>) value)),
        in -> text.read(shape, in.text.read()));
  }

  /** Encodes {@code Done} and {@code NotUsed} as one byte. */
  private static final class EmptyReply implements CompactValue {

    private final Shape.Nothing shape;

    EmptyReply(Shape.Nothing shape) {
      this.shape = shape;
    }

    @Override
    public void write(CompactOutput out, Object value) {
      if (!shape.rawType().isInstance(value)) {
        throw FieldProblem.unwritable("expected " + shape.rawType().getSimpleName());
      }
      out.writeByte(0);
    }

    @Override
    public Object read(CompactInput in) {
      var unused = in.readIndex(1);
      return shape.instance();
    }

    @Override
    public boolean isNullable() {
      return false;
    }
  }
}
