package io.actormesh.runtime.contract;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A Protocol Buffers message whose fields are read by number, without a schema. */
final class ProtobufMessage {

  private final Map<Integer, List<Integer>> varints = new HashMap<>();
  private final Map<Integer, List<ByteBuffer>> delimited = new HashMap<>();

  /** Parses the remaining bytes of the buffer. Fixed-width fields are skipped. */
  ProtobufMessage(ByteBuffer in) {
    while (in.hasRemaining()) {
      int tag = readVarint(in);
      switch (tag & 7) {
        case 0 -> varints.computeIfAbsent(tag >>> 3, key -> new ArrayList<>()).add(readVarint(in));
        case 1 -> in.position(in.position() + Long.BYTES);
        case 2 ->
            delimited.computeIfAbsent(tag >>> 3, key -> new ArrayList<>()).add(readDelimited(in));
        case 5 -> in.position(in.position() + Integer.BYTES);
        default -> throw new IllegalArgumentException("Unsupported wire type " + (tag & 7));
      }
    }
  }

  /** Skips a message that has a length prefix. */
  static void skipDelimited(ByteBuffer in) {
    int length = readVarint(in);
    in.position(in.position() + length);
  }

  private static ByteBuffer readDelimited(ByteBuffer in) {
    int length = readVarint(in);
    ByteBuffer content = in.slice(in.position(), length);
    in.position(in.position() + length);
    return content;
  }

  private static int readVarint(ByteBuffer in) {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = in.get();
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return (int) value;
      }
    }
  }

  Optional<Integer> integer(int field) {
    return integers(field).stream().findFirst();
  }

  /** Returns the values of a repeated integer field, which may be packed. */
  List<Integer> integers(int field) {
    List<Integer> values = new ArrayList<>(varints.getOrDefault(field, List.of()));
    for (ByteBuffer packed : contents(field)) {
      while (packed.hasRemaining()) {
        values.add(readVarint(packed));
      }
    }
    return values;
  }

  Optional<ProtobufMessage> message(int field) {
    return messages(field).stream().findFirst();
  }

  List<ProtobufMessage> messages(int field) {
    return contents(field).stream().map(ProtobufMessage::new).toList();
  }

  private List<ByteBuffer> contents(int field) {
    return delimited.getOrDefault(field, List.of()).stream().map(ByteBuffer::duplicate).toList();
  }
}
