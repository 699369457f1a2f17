package io.actormesh.grpc.schema;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.actormesh.runtime.codec.FieldProblem;
import java.io.IOException;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A repeated field. Numbers are written packed, and are accepted both packed and unpacked.
 *
 * @param container {@code List.class}, {@code Set.class} or the class of a primitive array
 */
record RepeatedField(ProtoType type, Class<?> container) implements FieldCodec {

  private boolean isPacked() {
    return type.wireType() != WireFormat.WIRETYPE_LENGTH_DELIMITED;
  }

  @Override
  public Object merge(CodedInputStream in, int tag, @Nullable Object state, int depth)
      throws IOException {
    Collection<Object> elements = elements(state);
    try {
      if (isPacked() && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
        int outerLimit = in.pushLimit(in.readRawVarint32());
        while (!in.isAtEnd()) {
          add(elements, in, depth);
        }
        in.popLimit(outerLimit);
      } else {
        type.checkWireType(tag);
        add(elements, in, depth);
      }
    } catch (IOException | RuntimeException thrown) {
      throw ProtoInput.whileReading(thrown).atIndex(elements.size());
    }
    return elements;
  }

  private void add(Collection<Object> elements, CodedInputStream in, int depth) throws IOException {
    if (!elements.add(type.build(type.merge(in, null, depth)))) {
      throw FieldProblem.unreadable("duplicate element in a set");
    }
  }

  @SuppressWarnings("unchecked") // Every state was created by this method.
  private Collection<Object> elements(@Nullable Object state) {
    if (state != null) {
      return (Collection<Object>) state;
    }
    return container == Set.class ? new LinkedHashSet<>() : new ArrayList<>();
  }

  @Override
  public Object build(@Nullable Object state) {
    Collection<Object> elements = elements(state);
    if (!container.isArray()) {
      return elements;
    }
    Object array = Array.newInstance(container.getComponentType(), elements.size());
    int index = 0;
    for (Object element : elements) {
      Array.set(array, index++, element);
    }
    return array;
  }

  @Override
  public void write(ProtoWriter out, int number, Object value) {
    Collection<?> elements =
        container.isArray()
            ? IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i)).toList()
            : (Collection<?>) value;
    if (elements.isEmpty()) {
      return;
    }
    if (isPacked()) {
      out.tag(number, WireFormat.WIRETYPE_LENGTH_DELIMITED);
      int start = out.begin();
      writeElements(out, number, elements);
      out.end(start);
    } else {
      writeElements(out, number, elements);
    }
  }

  private void writeElements(ProtoWriter out, int number, Collection<?> elements) {
    boolean packed = isPacked();
    int index = 0;
    for (Object element : elements) {
      try {
        if (packed && element != null) {
          type.write(out, element);
        } else {
          type.writeElement(out, number, element);
        }
      } catch (RuntimeException thrown) {
        throw FieldProblem.whileWriting(thrown).atIndex(index);
      }
      index++;
    }
  }
}
