package io.actormesh.grpc.schema;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodOptions;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.TimestampProto;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the descriptors that server reflection returns. They equal the output of protoc. */
final class FileDescriptors {
  private final ProtoFile file;
  private final ProtoComments comments;
  private final FileDescriptorProto.Builder descriptor = FileDescriptorProto.newBuilder();

  private FileDescriptors(ProtoFile file) {
    this.file = file;
    this.comments = new ProtoComments(file);
  }

  /** Returns the serialized descriptors of a file and its imports, by file name. */
  static Map<String, byte[]> of(ProtoFile file) {
    Map<String, byte[]> files = new LinkedHashMap<>();
    files.put(file.name(), new FileDescriptors(file).build().toByteArray());
    Stream.of(
            DurationProto.getDescriptor(),
            EmptyProto.getDescriptor(),
            TimestampProto.getDescriptor())
        .filter(imported -> file.imports().contains(imported.getName()))
        .forEach(imported -> files.put(imported.getName(), imported.toProto().toByteArray()));
    return Collections.unmodifiableMap(files);
  }

  private FileDescriptorProto build() {
    descriptor
        .setName(file.name())
        .setSyntax("proto3")
        .setPackage(file.packageName())
        .addAllDependency(file.imports());
    descriptor.getOptionsBuilder().setJavaMultipleFiles(true).setJavaPackage(file.javaPackage());
    addService();
    for (NamedType type : file.types()) {
      if (type instanceof MessageType message) {
        addMessage(message);
      } else {
        addEnum((EnumType) type);
      }
    }
    return descriptor.build();
  }

  private void addService() {
    int path = FileDescriptorProto.SERVICE_FIELD_NUMBER;
    comment(comments.ofService(), path, 0);
    ServiceDescriptorProto.Builder service =
        descriptor.addServiceBuilder().setName(file.serviceName());
    for (OperationSchema<?> method : file.methods()) {
      comment(
          comments.ofMethod(method),
          path,
          0,
          ServiceDescriptorProto.METHOD_FIELD_NUMBER,
          service.getMethodCount());
      MethodDescriptorProto.Builder rpc =
          service
              .addMethodBuilder()
              .setName(method.name())
              .setInputType("." + file.fullName(method.request()))
              .setOutputType("." + file.fullName(method.reply()));
      if (method.operation().streamsArgument()) {
        rpc.setClientStreaming(true);
      }
      if (method.operation().streamsReply()) {
        rpc.setServerStreaming(true);
      }
      if (method.operation().idempotent()) {
        rpc.getOptionsBuilder().setIdempotencyLevel(MethodOptions.IdempotencyLevel.IDEMPOTENT);
      }
    }
  }

  private void addMessage(MessageType type) {
    int path = FileDescriptorProto.MESSAGE_TYPE_FIELD_NUMBER;
    int index = descriptor.getMessageTypeCount();
    comment(comments.ofType(type), path, index);
    DescriptorProto.Builder message = descriptor.addMessageTypeBuilder().setName(type.name());
    if (type instanceof OneofType oneof) {
      message.addOneofDeclBuilder().setName(oneof.oneofName());
    }
    for (ProtoField field : file.fields(type)) {
      comment(
          comments.ofField(type, field),
          path,
          index,
          DescriptorProto.FIELD_FIELD_NUMBER,
          message.getFieldCount());
      message.addField(field(type, field, message));
    }
  }

  /** Returns a field, and adds the synthetic {@code oneof} or map entry that it needs. */
  private FieldDescriptorProto.Builder field(
      MessageType owner, ProtoField field, DescriptorProto.Builder message) {
    FieldDescriptorProto.Builder result =
        field(field.name(), field.number(), field.codec().type()).setJsonName(field.jsonName());
    if (owner instanceof OneofType) {
      result.setOneofIndex(0);
    } else if (ProtoFile.isOptional(owner, field)) {
      result.setProto3Optional(true).setOneofIndex(message.getOneofDeclCount());
      message.addOneofDeclBuilder().setName("_" + field.name());
    } else if (!(field.codec() instanceof SingularField)) {
      result.setLabel(FieldDescriptorProto.Label.LABEL_REPEATED);
    }
    if (field.codec() instanceof MapField map) {
      String entry = MapField.entryName(field.name());
      message
          .addNestedTypeBuilder()
          .setName(entry)
          .addField(field("key", MapField.KEY, map.key()))
          .addField(field("value", MapField.VALUE, map.type()))
          .getOptionsBuilder()
          .setMapEntry(true);
      result
          .setType(FieldDescriptorProto.Type.TYPE_MESSAGE)
          .setTypeName("." + file.fullName(owner) + "." + entry);
    }
    return result;
  }

  private FieldDescriptorProto.Builder field(String name, int number, ProtoType type) {
    FieldDescriptorProto.Builder field =
        FieldDescriptorProto.newBuilder()
            .setName(name)
            .setJsonName(name)
            .setNumber(number)
            .setLabel(FieldDescriptorProto.Label.LABEL_OPTIONAL);
    if (type instanceof ScalarType scalar) {
      return field.setType(FieldDescriptorProto.Type.valueOf("TYPE_" + scalar.kind().name()));
    }
    return field
        .setTypeName("." + file.fullName((NamedType) type))
        .setType(
            type instanceof EnumType
                ? FieldDescriptorProto.Type.TYPE_ENUM
                : FieldDescriptorProto.Type.TYPE_MESSAGE);
  }

  private void addEnum(EnumType type) {
    comment(
        comments.ofType(type),
        FileDescriptorProto.ENUM_TYPE_FIELD_NUMBER,
        descriptor.getEnumTypeCount());
    EnumDescriptorProto.Builder result = descriptor.addEnumTypeBuilder().setName(type.name());
    result.addValueBuilder().setName(type.unspecifiedName()).setNumber(0);
    for (int i = 0; i < type.valueNames().size(); i++) {
      result.addValueBuilder().setName(type.valueNames().get(i)).setNumber(type.number(i));
    }
  }

  /** Attaches a comment to a declaration. Some clients require a span, so an empty one is set. */
  private void comment(List<String> lines, Integer... path) {
    if (!lines.isEmpty()) {
      descriptor
          .getSourceCodeInfoBuilder()
          .addLocationBuilder()
          .addAllPath(List.of(path))
          .addAllSpan(List.of(0, 0, 0))
          .setLeadingComments(
              lines.stream().map(line -> " " + line + "\n").collect(Collectors.joining()));
    }
  }
}
