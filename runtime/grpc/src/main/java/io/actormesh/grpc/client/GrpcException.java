package io.actormesh.grpc.client;

import static java.util.Objects.requireNonNull;

import io.actormesh.grpc.metadata.GrpcMetadata;
import io.actormesh.runtime.grpc.GrpcHeaders;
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
 *
 * <p>Those clients also receive the description and the error details. HTTP clients get the route's
 * {@code errorStatus}, and Java callers get {@code Rejected}, with the code at the start of the
 * message.
 *
 * <p>The server errors {@code UNAVAILABLE}, {@code DEADLINE_EXCEEDED}, {@code INTERNAL}, {@code
 * UNKNOWN}, {@code UNIMPLEMENTED} and {@code DATA_LOSS} differ. Java callers get {@code
 * ServiceFailed}. HTTP clients get 503 for the first, 504 for the second and otherwise 500, without
 * the description, which is logged. The description is also withheld from gRPC clients if it starts
 * with an error code of the mesh or the name of an exception class.
 *
 * <p>To send error details or other trailers, reply with {@link #of(GrpcCode, String,
 * GrpcMetadata)} or grpc-java's {@code StatusProto.toStatusException(status)}. The trailers and the
 * description share a limit of 12,000 bytes. The trailers count in URL-encoded form, and each
 * character of the description counts as three bytes. Above the limit, the trailers are omitted,
 * and the description says so.
 */
public final class GrpcException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  static {
    StatusError.register(
        GrpcException.class,
        error ->
            new StatusError(
                GrpcStatus.valueOf(error.code.name()),
                error.description,
                error.forwardedTrailers()));
  }

  private final GrpcCode code;
  private final String description;
  private final TreeMap<String, String> trailers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  private final TreeMap<String, List<String>> chosenTrailers;

  GrpcException(
      String call,
      GrpcCode code,
      String description,
      Iterable<Map.Entry<String, String>> trailers) {
    this(call, code, description, trailers, GrpcMetadata.empty());
  }

  private GrpcException(
      String call,
      GrpcCode code,
      String description,
      Iterable<Map.Entry<String, String>> trailers,
      GrpcMetadata chosenTrailers) {
    super(
        call + " failed with " + code + (description.isEmpty() ? "" : ": " + description),
        null,
        false,
        false);
    this.code = code;
    this.chosenTrailers = new TreeMap<>(chosenTrailers.entries());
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

  /**
   * Creates an error that also has trailers. For error details, add a serialized {@code
   * google.rpc.Status} as {@code grpc-status-details-bin}.
   */
  public static GrpcException of(GrpcCode code, String description, GrpcMetadata trailers) {
    return new GrpcException(
        "The call",
        requireNonNull(code, "code"),
        requireNonNull(description, "description"),
        trailers.fields(),
        trailers);
  }

  /**
   * Returns the service's own trailers. Of another service's, only the details belong to the
   * status.
   */
  private List<Map.Entry<String, String>> forwardedTrailers() {
    return !chosenTrailers.isEmpty()
        ? new GrpcMetadata(chosenTrailers).fields()
        : trailer(GrpcHeaders.STATUS_DETAILS)
            .map(details -> Map.entry(GrpcHeaders.STATUS_DETAILS, details))
            .stream()
            .toList();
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
