package io.actormesh.runtime.codec.kryo;

import static java.util.Objects.requireNonNull;

import com.esotericsoftware.kryo.io.Input;
import com.fasterxml.jackson.core.JsonToken;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.jackson.CborCodec;
import io.actormesh.runtime.codec.jackson.CborTree;
import io.actormesh.runtime.contract.SchemaGap;
import io.actormesh.runtime.contract.SchemaNode;
import io.actormesh.runtime.contract.WireNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the parts of a Kryo payload that a {@link SchemaGap} concerns, by the sender's schema and
 * in the form of a {@link CborTree}. Every other value is reduced to whether all its bytes are
 * zero, as they are for zero, false and an empty collection.
 */
public final class KryoTree {

  private final Input in;
  private int depth;

  private KryoTree(byte[] bytes) {
    this.in = new Input(bytes);
  }

  public static Object read(SchemaGap gap, byte[] bytes) {
    return new KryoTree(bytes).read(gap.type(), gap);
  }

  private Object read(SchemaNode type, @Nullable SchemaGap gap) {
    if (++depth > CborCodec.MAX_NESTING) {
      throw FieldProblem.unreadable("nested deeper than " + CborCodec.MAX_NESTING + " levels");
    }
    Object value =
        switch (type.kind()) {
          case SchemaNode.RECORD -> readRecord(type, gap);
          case SchemaNode.UNION -> readUnion(type, gap);
          case SchemaNode.ENUM -> KryoText.read(in);
          case SchemaNode.OPTIONAL ->
              in.readBoolean() ? readPart(type, gap, SchemaNode.FIRST) : JsonToken.VALUE_NULL;
          case "list", "set", "map" -> readCollection(type, gap);
          default -> skipScalar(type.kind());
        };
    depth--;
    return value;
  }

  private Object readPart(SchemaNode type, @Nullable SchemaGap gap, String name) {
    return read(requireNonNull(type.parts().get(name)), gap == null ? null : gap.in(name));
  }

  private Object readRecord(SchemaNode type, @Nullable SchemaGap gap) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (int remaining = in.readByte() & 0xff; remaining > 0; remaining--) {
      int header = in.readInt();
      KryoFieldFormat format = KryoFieldFormat.of(header);
      String name = nameOf(type, header & ~KryoFieldFormat.MASK);
      SchemaGap inner = gap == null || name == null ? null : gap.in(name);
      Object value = inner == null ? skip(format) : readField(format, inner);
      if (name != null) {
        fields.put(name, value);
      }
    }
    return new CborTree.Fields(fields);
  }

  private Object readField(KryoFieldFormat format, SchemaGap gap) {
    // An explicit null is an empty chunk, or a varint in the place of a chunk.
    if (format == KryoFieldFormat.VARINT) {
      return skip(format);
    }
    return format == KryoFieldFormat.CHUNK && KryoBounds.readLength(in) == 0
        ? JsonToken.VALUE_NULL
        : read(gap.type(), gap);
  }

  private Object readUnion(SchemaNode type, @Nullable SchemaGap gap) {
    String name = nameOf(type, in.readInt());
    if (name == null) {
      throw FieldProblem.unreadable("malformed: unknown record type ID");
    }
    return new CborTree.Fields(Map.of(name, readPart(type, gap, name)));
  }

  private Object readCollection(SchemaNode type, @Nullable SchemaGap gap) {
    int header = in.readVarInt(true);
    boolean nullable = header < -1;
    int count = KryoBounds.requireCount(in, nullable ? ~header : header, 1);
    boolean isMap = type.kind().equals("map");
    Map<String, Object> entries = new LinkedHashMap<>();
    List<Object> elements = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Object key = isMap ? readPart(type, gap, SchemaNode.FIRST) : i;
      Object value =
          nullable && !in.readBoolean()
              ? JsonToken.VALUE_NULL
              : readPart(type, gap, isMap ? SchemaNode.SECOND : SchemaNode.FIRST);
      if (isMap) {
        entries.put(key instanceof String constant ? constant : Integer.toString(i), value);
      } else {
        elements.add(value);
      }
    }
    return isMap ? new CborTree.Fields(entries) : new CborTree.Elements(elements);
  }

  private Object skipScalar(String kind) {
    if (kind.endsWith("-array") && !kind.equals("byte-array") && !kind.equals("char-array")) {
      for (int remaining = KryoBounds.readCount(in, 1); remaining > 0; remaining--) {
        var unused = skipScalar(kind.substring(0, kind.indexOf('-')));
      }
      return true;
    }
    return skip(
        switch (kind) {
          case "boolean", "byte", "short", "int", "long", "char", "year" -> KryoFieldFormat.VARINT;
          case "float" -> KryoFieldFormat.FOUR_BYTES;
          case "double" -> KryoFieldFormat.EIGHT_BYTES;
          case "instant", "duration" -> KryoFieldFormat.TWELVE_BYTES;
          case "uuid" -> KryoFieldFormat.SIXTEEN_BYTES;
          default -> KryoFieldFormat.COUNTED;
        });
  }

  /** Skips a value, and returns whether any of its bytes is not zero. */
  private Boolean skip(KryoFieldFormat format) {
    int start = in.position() + (format == KryoFieldFormat.CHUNK ? Integer.BYTES : 0);
    format.skip(in);
    for (int i = start; i < in.position(); i++) {
      if (in.getBuffer()[i] != 0) {
        return true;
      }
    }
    return false;
  }

  private static @Nullable String nameOf(SchemaNode type, int tag) {
    return type.parts().keySet().stream()
        .filter(name -> WireNames.tag(name) == tag)
        .findFirst()
        .orElse(null);
  }
}
