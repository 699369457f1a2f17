package io.actormesh.runtime.codec.wire;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.ElementCodec;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.UnknownValue;
import io.actormesh.runtime.codec.jackson.CborCodec;
import io.actormesh.runtime.codec.value.AbsentValues;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.SchemaGap;
import io.actormesh.runtime.contract.SchemaNode;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.UnionShape;
import io.actormesh.runtime.contract.UnknownSubclasses;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds a value in a caller's message that a host does not know. A field has no value if it is
 * null, an empty {@code Optional}, or equal to the default of a missing field.
 */
public final class OutgoingValues {

  private OutgoingValues() {}

  /**
   * Returns the first unknown value, or null if there is none.
   *
   * @throws CodecException if the value cannot be serialized
   */
  public static @Nullable UnknownValue findUnknown(SchemaGap gap, Shape shape, Object value) {
    try {
      return find(gap, shape, value, 0);
    } catch (RuntimeException thrown) {
      throw FieldProblem.whileWriting(thrown).toCodecException();
    }
  }

  /** Returns a codec that refuses to encode a stream element with an unknown value. */
  public static ElementCodec checking(SchemaGap gap, Shape shape, ElementCodec codec) {
    return new ElementCodec() {
      @Override
      public ByteBuf encode(Object element, ByteBufAllocator allocator, int maxBytes) {
        UnknownValue unknown = findUnknown(gap, shape, element);
        if (unknown != null) {
          throw new CodecException(
              CodecException.Problem.NOT_SERIALIZABLE, unknown.describe("An element", "the host"));
        }
        return codec.encode(element, allocator, maxBytes);
      }

      @Override
      public Object decode(ByteBuf bytes) {
        return codec.decode(bytes);
      }
    };
  }

  private static @Nullable UnknownValue find(
      @Nullable SchemaGap gap, Shape shape, @Nullable Object value, int depth) {
    if (gap == null || value == null) {
      return null;
    }
    if (depth > CborCodec.MAX_NESTING) {
      throw FieldProblem.unwritable("nested deeper than " + CborCodec.MAX_NESTING + " levels");
    }
    if (shape instanceof Shape.Maybe maybe) {
      boolean wrapped = gap.type().kind().equals(SchemaNode.OPTIONAL);
      SchemaGap inner = wrapped ? gap.in(SchemaNode.FIRST) : gap;
      return find(inner, maybe.value(), ((Optional<?>) value).orElse(null), depth);
    }
    if (shape instanceof Shape.Items items) {
      return inElements(gap.in(SchemaNode.FIRST), items.element(), (Collection<?>) value, depth);
    }
    if (shape instanceof Shape.Entries entries) {
      Map<?, ?> map = (Map<?, ?>) value;
      UnknownValue key = inElements(gap.in(SchemaNode.FIRST), entries.key(), map.keySet(), depth);
      return key != null
          ? key
          : inElements(gap.in(SchemaNode.SECOND), entries.value(), map.values(), depth);
    }
    if (shape instanceof UnionShape union) {
      return inUnion(gap, union, value, depth);
    }
    if (shape instanceof CompositeShape record) {
      return inRecord(gap, record, record.instanceToWrite(value), depth);
    }
    return value instanceof Enum<?> constant && gap.lacked().contains(constant.name())
        ? UnknownValue.named(constant.name())
        : null;
  }

  private static @Nullable UnknownValue inElements(
      @Nullable SchemaGap gap, Shape shape, Collection<?> elements, int depth) {
    if (gap != null) {
      for (Object element : elements) {
        UnknownValue unknown = find(gap, shape, element, depth + 1);
        if (unknown != null) {
          return unknown.inElement();
        }
      }
    }
    return null;
  }

  private static @Nullable UnknownValue inUnion(
      SchemaGap gap, UnionShape union, Object value, int depth) {
    Class<?> type = value instanceof Enum<?> each ? each.getDeclaringClass() : value.getClass();
    for (UnionShape.Member member : union.members()) {
      if (member.shape().rawType() == type) {
        if (gap.lacked().contains(member.name())) {
          return UnknownValue.named(member.name());
        }
        UnknownValue unknown = find(gap.in(member.name()), member.shape(), value, depth + 1);
        return unknown == null ? null : unknown.inField(member.name());
      }
    }
    // Without a replacement, the encoder rejects the value.
    return UnknownSubclasses.replace(
            value, known -> union.members().stream().anyMatch(m -> m.shape().rawType() == known))
        .map(replacement -> find(gap, union, replacement, depth + 1))
        .orElse(null);
  }

  private static @Nullable UnknownValue inRecord(
      SchemaGap gap, CompositeShape shape, Object record, int depth) {
    for (int i = 0; i < shape.components().size(); i++) {
      CompositeShape.Component field = shape.components().get(i);
      SchemaGap inner = gap.in(field.name());
      if (inner != null) {
        UnknownValue unknown = find(inner, field.shape(), shape.value(record, i), depth + 1);
        if (unknown != null) {
          return unknown.inField(field.name());
        }
      } else if (gap.lacked().contains(field.name()) && hasValue(gap, shape, record, i)) {
        return UnknownValue.field(field.name());
      }
    }
    return null;
  }

  private static boolean hasValue(SchemaGap gap, CompositeShape shape, Object record, int field) {
    Object value = shape.value(record, field);
    if (value == null || value.equals(Optional.empty())) {
      return false;
    }
    @Nullable Object[] received = new @Nullable Object[shape.components().size()];
    for (int i = 0; i < received.length; i++) {
      CompositeShape.Component component = shape.components().get(i);
      received[i] =
          gap.lacked().contains(component.name())
              ? shape.initialOr(i, AbsentValues.defaultValue(component.shape()))
              : shape.value(record, i);
    }
    try {
      return !Objects.deepEquals(value, shape.value(shape.restoreLike(record, received), field));
    } catch (RuntimeException rejectedByConstructor) {
      return true;
    }
  }
}
