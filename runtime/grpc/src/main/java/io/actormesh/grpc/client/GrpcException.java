package io.actormesh.grpc.client;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.grpc.GrpcStatus;
import io.actormesh.runtime.grpc.StatusError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The failure of a call that an external gRPC service ended with a status other than {@code OK}.
 * The service may have processed the request. A call without a status, such as a call that found no
 * endpoint, fails with a {@link io.actormesh.runtime.failure.MeshFailure} instead.
 *
 * <p>A service that replies with this exception in {@code StatusReply.error} gives its own gRPC
 * clients the same status.
 */
public final class GrpcException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  static {
    StatusError.register(
        GrpcException.class,
        error -> new StatusError(GrpcStatus.valueOf(error.code.name()), error.description));
  }

  private final GrpcCode code;
  private final String description;
  private final TreeMap<String, String> trailers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  GrpcException(
      String call,
      GrpcCode code,
      String description,
      Iterable<Map.Entry<String, String>> trailers) {
    super(
        call + " failed with " + code + (description.isEmpty() ? "" : ": " + description),
        null,
        false,
        false);
    this.code = code;
    this.description = description;
    trailers.forEach(trailer -> this.trailers.putIfAbsent(trailer.getKey(), trailer.getValue()));
  }

  /**
   * Creates the error with which a service chooses its status, as in {@code
   * StatusReply.error(GrpcException.of(GrpcCode.NOT_FOUND, "No such order"))}.
   */
  public static GrpcException of(GrpcCode code, String description) {
    return new GrpcException(
        "The call",
        requireNonNull(code, "code"),
        requireNonNull(description, "description"),
        List.of());
  }

  /** Returns the status code. */
  public GrpcCode code() {
    return code;
  }

  /** Returns the status message, or an empty string if the service sent none. */
  public String description() {
    return description;
  }

  /**
   * Returns the first value of a trailer. The value of a binary trailer, such as {@code
   * grpc-status-details-bin}, is encoded in Base64.
   */
  public Optional<String> trailer(String name) {
    return Optional.ofNullable(trailers.get(name));
  }
}
