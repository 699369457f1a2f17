package io.actormesh.grpc.schema;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.TextFormat;
import com.google.protobuf.TimestampProto;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.ExposedService;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A client that knows a service only from its descriptors, and uses protobuf's own codec. */
final class SchemaClient<C> {
  final ServiceSchema<C> schema;
  private final FileDescriptor file;

  SchemaClient(ExposedService<C> service) {
    this(ServiceSchema.of(service));
  }

  SchemaClient(ServiceSchema<C> schema) {
    this.schema = schema;
    try {
      this.file =
          FileDescriptor.buildFrom(
              FileDescriptorProto.parseFrom(schema.fileDescriptors().get(schema.fileName())),
              new FileDescriptor[] {
                DurationProto.getDescriptor(),
                EmptyProto.getDescriptor(),
                TimestampProto.getDescriptor()
              });
    } catch (IOException | DescriptorValidationException e) {
      throw new AssertionError(schema.protoText(), e);
    }
  }

  static <C> SchemaClient<C> of(String name, Class<C> protocol) {
    return new SchemaClient<>(ExposedService.of(ServiceContract.of(name, protocol)));
  }

  MethodSchema<C> method(String name) {
    return schema.methods().stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  List<String> fieldNames(String message) {
    return file.findMessageTypeByName(message).getFields().stream()
        .map(FieldDescriptor::getName)
        .toList();
  }

  Descriptor requestType(String method) {
    return file.getServices().get(0).findMethodByName(method).getInputType();
  }

  /** Encodes a request that is given in protobuf's text format. */
  byte[] encode(String method, String text) {
    DynamicMessage.Builder builder = DynamicMessage.newBuilder(requestType(method));
    try {
      TextFormat.merge(text, builder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return builder.build().toByteArray();
  }

  /** Decodes the concatenation of messages, from the middle of a larger array. */
  C decode(String method, byte[]... parts) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.write(0xff);
    Stream.of(parts).forEach(bytes::writeBytes);
    bytes.write(0xff);
    return method(method).decodeRequest(bytes.toByteArray(), 1, bytes.size() - 2, Map.of());
  }

  /** Decodes a request that consists of the given parts in the text format. */
  C request(String method, String... parts) {
    return decode(
        method, Stream.of(parts).map(part -> encode(method, part)).toArray(byte[][]::new));
  }

  DynamicMessage parseReply(String method, byte[] bytes) {
    try {
      return DynamicMessage.parseFrom(
          file.getServices().get(0).findMethodByName(method).getOutputType(), bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Encodes a reply, and returns the text format of what protobuf parses. */
  String reply(String method, @Nullable Object reply) {
    return text(parseReply(method, method(method).encodeReply(reply, 0)));
  }

  static String text(DynamicMessage message) {
    return TextFormat.printer().printToString(message).replaceAll("\\s+", " ").strip();
  }
}
