package io.actormesh.grpc.proto;

import static java.util.Objects.requireNonNullElse;

import io.actormesh.grpc.schema.GrpcJavaMetadata;
import io.actormesh.runtime.grpc.GrpcStatus;
import io.actormesh.runtime.grpc.StatusError;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lets a service choose its status with the exceptions of grpc-java, which is optional. */
final class GrpcJavaStatuses {
  private GrpcJavaStatuses() {}

  static void register() {
    StatusError.register(
        StatusException.class, error -> convert(error.getStatus(), error.getTrailers()));
    StatusError.register(
        StatusRuntimeException.class, error -> convert(error.getStatus(), error.getTrailers()));
  }

  private static StatusError convert(Status status, @Nullable Metadata trailers) {
    return new StatusError(
        status.isOk() ? GrpcStatus.UNKNOWN : GrpcStatus.valueOf(status.getCode().name()),
        requireNonNullElse(status.getDescription(), ""),
        trailers == null ? List.of() : GrpcJavaMetadata.fields(trailers));
  }
}
