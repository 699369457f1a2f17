package io.actormesh.grpc.server;

import io.actormesh.runtime.grpc.GrpcStatus;

/** Ends a call with a status that corresponds to no error code of the mesh. */
final class GrpcStatusException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final GrpcStatus status;

  GrpcStatusException(GrpcStatus status, String message) {
    super(message, null, false, false);
    this.status = status;
  }

  GrpcStatus status() {
    return status;
  }
}
