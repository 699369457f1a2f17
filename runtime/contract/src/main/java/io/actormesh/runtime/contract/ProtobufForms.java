package io.actormesh.runtime.contract;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.protobuf.util.JsonFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The conversion of generated Protocol Buffers messages, which keep their own binary format. */
final class ProtobufForms {

  static final TypeConversion BYTES =
      TypeConversion.of(
          ByteString.class, byte[].class, ByteString::toByteArray, ByteString::copyFrom);

  /**
   * Each level takes two bytes, so a shorter message is within the parser's limit of 100 levels.
   */
  private static final int MIN_BYTES_OF_DEEP_MESSAGE = 200;

  private final MessageLite prototype;
  private final boolean recursive;

  private ProtobufForms(MessageLite prototype) {
    this.prototype = prototype;
    this.recursive =
        !(prototype instanceof Message full)
            || hasCycle(full.getDescriptorForType(), new HashSet<>(), new HashSet<>());
  }

  static TypeConversion ofMessage(Class<?> type) {
    return new TypeConversion(
        type,
        false,
        false,
        declared -> {
          var forms =
              new ProtobufForms(
                  (MessageLite)
                      Invoker.call(Invoker.method(type, "getDefaultInstance").orElseThrow(), null));
          return new CarriedForm(byte[].class, forms::encode, forms::decode, forms.json());
        });
  }

  private static boolean hasCycle(Descriptor type, Set<Descriptor> path, Set<Descriptor> seen) {
    if (!seen.add(type)) {
      return path.contains(type);
    }
    path.add(type);
    boolean found =
        type.getFields().stream()
            .filter(field -> field.getJavaType() == JavaType.MESSAGE)
            .anyMatch(field -> hasCycle(field.getMessageType(), path, seen));
    path.remove(type);
    return found;
  }

  private Object encode(Object value) {
    MessageLite message = (MessageLite) value;
    byte[] bytes = new byte[message.getSerializedSize()];
    CodedOutputStream out = CodedOutputStream.newInstance(bytes);
    // Idempotency keys compare the bytes, so the order of map entries must not matter.
    out.useDeterministicSerialization();
    try {
      message.writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (recursive && bytes.length >= MIN_BYTES_OF_DEEP_MESSAGE) {
      // Only the parser limits the depth, and a stored event must be readable.
      var unused = decode(bytes);
    }
    return bytes;
  }

  private Object decode(Object bytes) {
    try {
      return prototype.getParserForType().parseFrom((byte[]) bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private @Nullable JsonForm json() {
    if (!(prototype instanceof Message full)) {
      return null;
    }
    return ProtobufForms.class.getResource("/com/google/protobuf/util/JsonFormat.class") == null
        ? new JsonForm.Unavailable(
            "the JSON of a Protocol Buffers message requires protobuf-java-util",
            "add the dependency com.google.protobuf:protobuf-java-util")
        : new Json(full);
  }

  private static final class Json implements JsonForm {
    private final Message prototype;
    private final JsonFormat.TypeRegistry types;

    Json(Message prototype) {
      this.prototype = prototype;
      this.types =
          JsonFormat.TypeRegistry.newBuilder().add(prototype.getDescriptorForType()).build();
    }

    @Override
    public String write(Object value) throws IOException {
      return JsonFormat.printer()
          .usingTypeRegistry(types)
          .omittingInsignificantWhitespace()
          .print((Message) value);
    }

    @Override
    public Object read(String json) throws IOException {
      Message.Builder builder = prototype.newBuilderForType();
      JsonFormat.parser().usingTypeRegistry(types).merge(json, builder);
      return builder.build();
    }
  }
}
