package io.actormesh.grpc.client;

import io.actormesh.grpc.schema.GrpcJavaMetadata;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.grpc.GrpcStatus;
import io.actormesh.runtime.grpc.StatusError;
import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Converts metadata and failures between grpc-java and the mesh. */
final class StubValues {
  private StubValues() {}

  /** Returns the application's entries. The transport sets those that gRPC reserves. */
  static Map<String, List<String>> entries(Metadata metadata) {
    Map<String, List<String>> entries = new TreeMap<>();
    for (Map.Entry<String, String> field : GrpcJavaMetadata.fields(metadata)) {
      if (!field.getKey().startsWith("grpc-")) {
        entries.computeIfAbsent(field.getKey(), name -> new ArrayList<>()).add(field.getValue());
      }
    }
    return entries;
  }

  /** Returns received headers or trailers, without the status and the entries that gRPC forbids. */
  static Metadata metadata(HttpHeaders headers) {
    Metadata metadata = new Metadata();
    for (Map.Entry<String, String> header : headers) {
      String name = header.getKey();
      try {
        if (name.endsWith(Metadata.BINARY_HEADER_SUFFIX)) {
          for (String part : header.getValue().split(",", -1)) {
            metadata.put(binary(name), Base64.getDecoder().decode(part.strip()));
          }
        } else if (!name.equals("grpc-status") && !name.equals("grpc-message")) {
          metadata.put(text(name), header.getValue());
        }
      } catch (IllegalArgumentException invalid) {
        // A proxy can add headers that are valid only in HTTP.
      }
    }
    return metadata;
  }

  static Status status(Throwable thrown) {
    Throwable failure = StageFailures.unwrap(thrown);
    StatusError chosen = StatusError.of(failure);
    if (chosen != null) {
      return Status.fromCodeValue(chosen.status().number()).withDescription(chosen.description());
    }
    if (failure instanceof MeshFailure mesh) {
      return Status.fromCodeValue(GrpcStatus.of(mesh.code()).number())
          .withDescription(mesh.detail().message())
          .withCause(mesh);
    }
    boolean invalid =
        failure instanceof CodecException codec
            && codec.problem() == CodecException.Problem.NOT_READABLE;
    return (invalid ? Status.INVALID_ARGUMENT : Status.INTERNAL)
        .withDescription(failure.getMessage())
        .withCause(failure);
  }

  private static Metadata.Key<String> text(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  private static Metadata.Key<byte[]> binary(String name) {
    return Metadata.Key.of(name, Metadata.BINARY_BYTE_MARSHALLER);
  }
}
