package io.actormesh.grpc.server;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import io.actormesh.runtime.grpc.GrpcMessage;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads and writes the small messages of the built-in services without generated classes. */
final class Protobuf {

  private static final int MAX_FIELD_NUMBER = 15;

  private Protobuf() {}

  /** Returns the length-delimited fields with the numbers 1 to 15, and skips all others. */
  static Map<Integer, ByteString> read(GrpcMessage message) {
    CodedInputStream input =
        CodedInputStream.newInstance(message.bytes(), message.offset(), message.length());
    Map<Integer, ByteString> fields = new HashMap<>();
    try {
      for (int tag = input.readTag(); tag != 0; tag = input.readTag()) {
        int number = WireFormat.getTagFieldNumber(tag);
        if (number <= MAX_FIELD_NUMBER
            && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
          fields.put(number, input.readBytes());
        } else {
          input.skipField(tag);
        }
      }
    } catch (IOException invalid) {
      throw Problems.badRequest("The request is not a valid protobuf message.");
    }
    return fields;
  }

  /** Returns an encoded field. A message is the concatenation of its fields. */
  static ByteString field(int number, ByteString value) {
    return encode(number, UnknownFieldSet.Field.newBuilder().addLengthDelimited(value));
  }

  static ByteString field(int number, String value) {
    return field(number, ByteString.copyFromUtf8(value));
  }

  static ByteString field(int number, int value) {
    return encode(number, UnknownFieldSet.Field.newBuilder().addVarint(value));
  }

  static ByteString repeated(int number, List<ByteString> values) {
    return ByteString.copyFrom(values.stream().map(value -> field(number, value)).toList());
  }

  private static ByteString encode(int number, UnknownFieldSet.Field.Builder field) {
    return UnknownFieldSet.newBuilder().addField(number, field.build()).build().toByteString();
  }

  /** Returns an uncompressed message with its gRPC prefix. */
  static byte[] frame(ByteString message) {
    byte[] frame = new byte[GrpcMessage.PREFIX_LENGTH + message.size()];
    message.copyTo(frame, GrpcMessage.PREFIX_LENGTH);
    return GrpcMessage.frame(frame);
  }
}
