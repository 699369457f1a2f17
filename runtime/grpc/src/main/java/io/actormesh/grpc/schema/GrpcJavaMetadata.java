package io.actormesh.grpc.schema;

import static java.util.Objects.requireNonNull;

import io.grpc.Metadata;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Reads the metadata class of grpc-java, which is optional. */
public final class GrpcJavaMetadata {

  private GrpcJavaMetadata() {}

  /** Returns the entries as they appear in HTTP/2, with binary values in Base64. */
  public static List<Map.Entry<String, String>> fields(Metadata metadata) {
    List<Map.Entry<String, String>> fields = new ArrayList<>();
    for (String name : metadata.keys()) {
      if (name.endsWith(Metadata.BINARY_HEADER_SUFFIX)) {
        requireNonNull(metadata.getAll(Metadata.Key.of(name, Metadata.BINARY_BYTE_MARSHALLER)))
            .forEach(
                bytes -> fields.add(Map.entry(name, Base64.getEncoder().encodeToString(bytes))));
      } else if (!name.startsWith(":")) {
        requireNonNull(metadata.getAll(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER)))
            .forEach(value -> fields.add(Map.entry(name, value)));
      }
    }
    return fields;
  }
}
