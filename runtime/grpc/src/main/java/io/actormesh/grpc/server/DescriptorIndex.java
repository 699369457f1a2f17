package io.actormesh.grpc.server;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.InvalidProtocolBufferException;
import io.actormesh.grpc.schema.ServiceSchema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The file descriptors of all served services, by file name and by symbol. Immutable. */
final class DescriptorIndex {

  private final Map<String, FileDescriptorProto> files = new HashMap<>();
  private final Map<String, String> fileOfSymbol = new HashMap<>();
  private final List<String> services = new ArrayList<>();

  DescriptorIndex(List<ServiceSchema<?>> schemas) {
    for (ServiceSchema<?> schema : schemas) {
      schema.fileDescriptors().values().forEach(bytes -> add(parse(bytes)));
      services.add(schema.fullName());
    }
    add(HealthService.descriptor());
    services.add(HealthService.NAME);
  }

  private static FileDescriptorProto parse(byte[] bytes) {
    try {
      return FileDescriptorProto.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("Invalid generated file descriptor", e);
    }
  }

  private void add(FileDescriptorProto file) {
    if (files.putIfAbsent(file.getName(), file) != null) {
      return;
    }
    String scope = file.getPackage().isEmpty() ? "" : file.getPackage() + ".";
    file.getMessageTypeList().forEach(message -> add(file, scope, message));
    file.getEnumTypeList()
        .forEach(type -> fileOfSymbol.put(scope + type.getName(), file.getName()));
    for (ServiceDescriptorProto service : file.getServiceList()) {
      String name = scope + service.getName();

      fileOfSymbol.put(name, file.getName());
      service
          .getMethodList()
          .forEach(method -> fileOfSymbol.put(name + "." + method.getName(), file.getName()));
    }
  }

  private void add(FileDescriptorProto file, String scope, DescriptorProto message) {
    String name = scope + message.getName();
    fileOfSymbol.put(name, file.getName());
    message.getNestedTypeList().forEach(nested -> add(file, name + ".", nested));
    message
        .getEnumTypeList()
        .forEach(type -> fileOfSymbol.put(name + "." + type.getName(), file.getName()));
  }

  List<String> services() {
    return services;
  }

  /** Returns the name of the file that declares a symbol, or null if the symbol is unknown. */
  @Nullable String fileOf(String symbol) {
    return fileOfSymbol.get(symbol);
  }

  /** Returns a file followed by its transitive imports, or an empty list if it is unknown. */
  List<ByteString> withImports(@Nullable String fileName) {
    Map<String, ByteString> found = new LinkedHashMap<>();
    collect(fileName, found);
    return List.copyOf(found.values());
  }

  private void collect(@Nullable String fileName, Map<String, ByteString> found) {
    FileDescriptorProto file = files.get(fileName);
    if (file != null && found.putIfAbsent(file.getName(), file.toByteString()) == null) {
      file.getDependencyList().forEach(imported -> collect(imported, found));
    }
  }
}
