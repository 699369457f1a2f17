package io.actormesh.runtime.codec.wire;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.ElementCodec;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.UnknownValue;
import io.actormesh.runtime.codec.jackson.CborTree;
import io.actormesh.runtime.codec.kryo.KryoTree;
import io.actormesh.runtime.contract.RequestGaps;
import io.actormesh.runtime.contract.SchemaGap;
import io.actormesh.runtime.contract.SchemaNode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds a value that this node does not know in the encoded requests of a caller that does not
 * check them itself; see {@link RequestGaps}. It runs no application code, so a host can use it
 * before it accepts a call. The caller's initial values are unknown here, so a field has no value
 * if it is missing, zero, false or an empty collection. Thread-safe.
 */
public final class IncomingValues {

  private static final Set<String> ZERO_KINDS =
      Set.of("boolean", "byte", "short", "int", "long", "float", "double", "char");
  private static final Set<String> COLLECTION_KINDS = Set.of("list", "set", "map");
  private static final Set<Object> EMPTY_VALUES =
      Set.of(
          false, 0L, 0f, 0d, "\0", new CborTree.Elements(List.of()), new CborTree.Fields(Map.of()));

  private final RequestGaps gaps;
  private final boolean kryo;

  private IncomingValues(RequestGaps gaps, boolean kryo) {
    this.gaps = gaps;
    this.kryo = kryo;
  }

  /** Returns the check for a caller's schema of an operation, or null if it needs none. */
  public static @Nullable IncomingValues of(String callerSchema, String localSchema, String codec) {
    RequestGaps gaps = RequestGaps.unchecked(callerSchema, localSchema);
    return gaps.isEmpty() ? null : new IncomingValues(gaps, codec.equals("kryo"));
  }

  /** Returns the reason to reject an encoded message, if there is one. */
  public Optional<String> findProblem(byte[] message) {
    return findProblem(gaps.message(), message, "The request");
  }

  /** Returns a codec that refuses to decode a stream element with an unknown value. */
  public ElementCodec checking(ElementCodec codec) {
    if (gaps.elements() == null) {
      return codec;
    }
    return new ElementCodec() {
      @Override
      public ByteBuf encode(Object element, ByteBufAllocator allocator, int maxBytes) {
        return codec.encode(element, allocator, maxBytes);
      }

      @Override
      public Object decode(ByteBuf bytes) {
        Optional<String> problem =
            findProblem(gaps.elements(), ByteBufUtil.getBytes(bytes), "An element");
        if (problem.isPresent()) {
          throw new CodecException(CodecException.Problem.NOT_READABLE, problem.get());
        }
        return codec.decode(bytes);
      }
    };
  }

  private Optional<String> findProblem(@Nullable SchemaGap gap, byte[] bytes, String request) {
    if (gap == null) {
      return Optional.empty();
    }
    try {
      Object tree = kryo ? KryoTree.read(gap, bytes) : CborTree.read(bytes);
      return Optional.ofNullable(find(gap, tree)).map(each -> each.describe(request, "the host"));
    } catch (IOException | RuntimeException thrown) {
      return Optional.of(
          request + " is not readable: " + FieldProblem.whileReading(thrown).problem());
    }
  }

  private static @Nullable UnknownValue find(@Nullable SchemaGap gap, Object node) {
    if (gap == null) {
      return null;
    }
    String kind = gap.type().kind();
    if (kind.equals(SchemaNode.OPTIONAL)) {
      return find(gap.in(SchemaNode.FIRST), node);
    }
    if (node instanceof CborTree.Elements elements) {
      return inElements(gap.in(SchemaNode.FIRST), elements.all());
    }
    if (!(node instanceof CborTree.Fields fields)) {
      return node instanceof String constant && gap.lacked().contains(constant)
          ? UnknownValue.named(constant)
          : null;
    }
    if (kind.equals("map")) {
      UnknownValue key = inElements(gap.in(SchemaNode.FIRST), fields.byName().keySet());
      return key != null ? key : inElements(gap.in(SchemaNode.SECOND), fields.byName().values());
    }
    return inFields(gap, fields.byName());
  }

  private static @Nullable UnknownValue inElements(
      @Nullable SchemaGap gap, Collection<?> elements) {
    return elements.stream()
        .map(element -> find(gap, element))
        .filter(Objects::nonNull)
        .findFirst()
        .map(UnknownValue::inElement)
        .orElse(null);
  }

  /** Searches the fields of a record, or the only field of a union. */
  private static @Nullable UnknownValue inFields(SchemaGap gap, Map<String, Object> fields) {
    for (Map.Entry<String, Object> field : fields.entrySet()) {
      String name = field.getKey();
      if (!gap.lacked().contains(name)) {
        UnknownValue unknown = find(gap.in(name), field.getValue());
        if (unknown != null) {
          return unknown.inField(name);
        }
      } else if (gap.type().kind().equals(SchemaNode.UNION)) {
        return UnknownValue.named(name);
      } else if (!isEmpty(Objects.requireNonNull(gap.type().parts().get(name)), field.getValue())) {
        return UnknownValue.field(name);
      }
    }
    return null;
  }

  private static boolean isEmpty(SchemaNode type, Object value) {
    return (ZERO_KINDS.contains(type.kind()) || COLLECTION_KINDS.contains(type.kind()))
        && EMPTY_VALUES.contains(value);
  }
}
