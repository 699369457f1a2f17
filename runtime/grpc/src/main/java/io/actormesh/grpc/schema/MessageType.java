package io.actormesh.grpc.schema;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.actormesh.runtime.codec.FieldProblem;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A protobuf message. Its decoding state is an array with the state of each field, which an {@link
 * Assembler} converts to the Java value.
 */
class MessageType extends NamedType {
  /** The maximum nesting depth of a request, which is also the default of protobuf's parsers. */
  static final int MAX_DEPTH = 100;

  /** Creates the Java value of a message, using {@link #value} to convert the field states. */
  interface Assembler {
    Object assemble(MessageType message, @Nullable Object[] states);
  }

  private ProtoField[] fields = {};

  /** The sorted numbers of the input fields, and the position of each in {@link #fields}. */
  private int[] numbers = {};

  private int[] positions = {};
  private @Nullable Assembler assembler;
  private IntPredicate skippable = number -> true;

  MessageType(TypeLabel label) {
    super(label);
  }

  /**
   * Sets the fields. This is separate from the constructor because a type can be recursive. Must be
   * called once before first use.
   */
  final void define(List<ProtoField> declared, Assembler valueAssembler) {
    define(declared, Map.of(), valueAssembler);
  }

  /**
   * Sets fields that requests can also set by other numbers.
   *
   * @param aliases the position of a field for each additional number
   */
  final void define(
      List<ProtoField> declared, Map<Integer, Integer> aliases, Assembler valueAssembler) {
    Map<Integer, Integer> byNumber = new TreeMap<>();
    for (int i = 0; i < declared.size(); i++) {
      Integer other = byNumber.put(declared.get(i).number(), i);
      if (other != null) {
        throw FieldNumbers.collision(
            label().name(), declared.get(other).javaName(), declared.get(i).javaName());
      }
    }
    aliases.forEach(byNumber::putIfAbsent);
    byNumber.values().removeIf(position -> !declared.get(position).input());
    numbers = byNumber.keySet().stream().mapToInt(Integer::intValue).toArray();
    positions = byNumber.values().stream().mapToInt(Integer::intValue).toArray();
    fields = UniqueNames.ofFields(declared).toArray(ProtoField[]::new);
    assembler = valueAssembler;
  }

  /** Makes a request fail if it has a field that is neither an input field nor skippable. */
  final void skipOnly(IntPredicate numbers) {
    skippable = numbers;
  }

  final List<ProtoField> fields() {
    return List.of(fields);
  }

  @Override
  final int wireType() {
    return WireFormat.WIRETYPE_LENGTH_DELIMITED;
  }

  /** Decodes a message that has no length prefix. */
  final Object decode(byte[] bytes, int offset, int length) {
    try {
      return build(mergeFields(CodedInputStream.newInstance(bytes, offset, length), null, 1));
    } catch (IOException | RuntimeException thrown) {
      throw ProtoInput.whileReading(thrown).toCodecException();
    }
  }

  /** Encodes a message without a length prefix, after {@code headroom} zero bytes. */
  final byte[] encode(Object value, int headroom) {
    try {
      ProtoWriter out = new ProtoWriter(headroom);
      writeFields(out, value);
      return out.toByteArray();
    } catch (RuntimeException thrown) {
      throw FieldProblem.whileWriting(thrown).toCodecException();
    }
  }

  @Override
  final Object merge(CodedInputStream in, @Nullable Object state, int depth) throws IOException {
    if (depth >= MAX_DEPTH) {
      throw FieldProblem.unreadable("nested deeper than " + MAX_DEPTH + " levels");
    }
    int outerLimit = in.pushLimit(in.readRawVarint32());
    Object merged = mergeFields(in, state, depth + 1);
    in.popLimit(outerLimit);
    return merged;
  }

  private Object mergeFields(CodedInputStream in, @Nullable Object state, int depth)
      throws IOException {
    @Nullable Object[] states = states(state);
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      int found = Arrays.binarySearch(numbers, WireFormat.getTagFieldNumber(tag));
      if (found < 0) {
        ProtoInput.skip(in, tag);
        if (!skippable.test(WireFormat.getTagFieldNumber(tag))) {
          throw unknownField(WireFormat.getTagFieldNumber(tag));
        }
        continue;
      }
      int i = positions[found];
      try {
        beforeMerge(states, i);
        states[i] = fields[i].codec().merge(in, tag, states[i], depth);
      } catch (IOException | RuntimeException thrown) {
        throw ProtoInput.whileReading(thrown).inField(fields[i].name());
      }
    }
    return states;
  }

  private FieldProblem unknownField(int number) {
    return FieldProblem.unreadable(
        "unknown field number "
            + number
            + " in "
            + label().name()
            + " (expected: only the fields of the server's .proto file). If its value may be dropped,"
            + " name the field in @JsonIgnoreProperties on the Java type");
  }

  /** Called before each occurrence of the field at the given position is read. */
  void beforeMerge(@Nullable Object[] states, int field) {}

  private @Nullable Object[] states(@Nullable Object state) {
    return state == null ? new Object[fields.length] : (Object[]) state;
  }

  @Override
  final Object build(@Nullable Object state) {
    return requireNonNull(assembler).assemble(this, states(state));
  }

  /** Returns the Java value of the field at the given position. */
  final Object value(@Nullable Object[] states, int field) {
    try {
      return fields[field].codec().build(states[field]);
    } catch (RuntimeException thrown) {
      throw ProtoInput.whileReading(thrown).inField(fields[field].name());
    }
  }

  @Override
  final void write(ProtoWriter out, Object value) {
    int start = out.begin();
    writeFields(out, value);
    out.end(start);
  }

  void writeFields(ProtoWriter out, Object value) {
    for (int i = 0; i < fields.length; i++) {
      writeField(out, value, i);
    }
  }

  final void writeField(ProtoWriter out, Object message, int position) {
    ProtoField field = fields[position];
    Function<Object, @Nullable Object> getter = field.getter();
    try {
      Object value = getter == null ? null : getter.apply(message);
      if (value != null) {
        field.codec().write(out, field.number(), value);
      }
    } catch (RuntimeException thrown) {
      throw FieldProblem.whileWriting(thrown).inField(field.name());
    }
  }
}
