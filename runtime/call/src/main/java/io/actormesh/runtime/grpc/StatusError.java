package io.actormesh.runtime.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/**
 * An error reply that carries a gRPC status.
 *
 * <p>Error replies are text on links, between clusters and in stored idempotency keys, so the
 * status travels as a prefix. {@link #textOf} ensures that the text of any other error does not
 * have that prefix.
 */
public final class StatusError extends RuntimeException {

  private static final long serialVersionUID = 1L;
  private static final String PREFIX = "[grpc-status ";

  /** Precedes the description of a status that has trailers. They are encoded like a query. */
  private static final String TRAILERS = "[grpc-trailers ";

  /** The trailers that a forwarded error may have, but that the ingress sets itself. */
  private static final Set<String> OWN_TRAILERS =
      Set.of("date", "traceparent", "tracestate", "x-request-id");

  /** The size that a link carries whole. By default, gRPC clients accept only 8 KiB of trailers. */
  private static final int MAX_TEXT_BYTES = 12_000;

  /** The conversions of exceptions that optional modules define. */
  private static final Map<Class<?>, Function<Throwable, StatusError>> CONVERSIONS =
      new ConcurrentHashMap<>();

  private final GrpcStatus status;
  private final String description;
  private final List<Map.Entry<String, String>> trailers;

  public StatusError(GrpcStatus status, String description) {
    this(status, description, List.of());
  }

  /** Creates an error with the trailers that are {@linkplain GrpcHeaders#isMetadata metadata}. */
  public StatusError(
      GrpcStatus status, String description, List<Map.Entry<String, String>> trailers) {
    super(null, null, false, false);
    this.status = status;
    List<Map.Entry<String, String>> metadata =
        trailers.stream()
            .filter(
                each ->
                    GrpcHeaders.isMetadata(each.getKey(), each.getValue())
                        && !OWN_TRAILERS.contains(each.getKey()))
            .toList();
    boolean fits =
        metadata.isEmpty()
            || encode(metadata).length() + 3L * description.length() <= MAX_TEXT_BYTES;
    this.description =
        fits
            ? description
            : description
                + " (The trailers were omitted, because the status exceeds "
                + MAX_TEXT_BYTES
                + " bytes.)";
    this.trailers = fits ? metadata : List.of();
  }

  @Override
  public String getMessage() {
    // Without the empty list, a description could supply trailers.
    String encoded =
        trailers.isEmpty() && !description.startsWith(TRAILERS) ? "" : encode(trailers);
    return PREFIX + status + "] " + encoded + description;
  }

  private static String encode(List<Map.Entry<String, String>> trailers) {
    return trailers.stream()
        .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue(), UTF_8))
        .collect(Collectors.joining("&", TRAILERS, "] "));
  }

  public static <E extends Throwable> void register(
      Class<E> type, Function<E, StatusError> conversion) {
    CONVERSIONS.put(type, error -> conversion.apply(type.cast(error)));
  }

  /** Returns the status that an exception carries, or null if it has none. */
  public static @Nullable StatusError of(Throwable error) {
    if (error instanceof StatusError own) {
      return own;
    }
    if (error instanceof MeshFailure failure) {
      return of(failure.code(), failure.detail().message());
    }
    Function<Throwable, StatusError> conversion = CONVERSIONS.get(error.getClass());
    return conversion == null ? null : conversion.apply(error);
  }

  /** Returns the status in the message of a failed call, or null if it has none. */
  public static @Nullable StatusError of(FailureCode code, String message) {
    StatusError chosen = parse(message);
    if (chosen == null) {
      return null;
    }
    boolean serverError = chosen.status.isServerError();
    return code == (serverError ? FailureCode.SERVICE_FAILED : FailureCode.REJECTED)
        ? chosen
        : null;
  }

  /** Returns the status with which a text starts, or null if it has none. */
  public static @Nullable StatusError parse(String message) {
    if (message.startsWith(PREFIX)) {
      for (GrpcStatus status : GrpcStatus.values()) {
        String prefix = PREFIX + status + "] ";
        if (status != GrpcStatus.OK && message.startsWith(prefix)) {
          return parse(status, message.substring(prefix.length()));
        }
      }
    }
    return null;
  }

  private static StatusError parse(GrpcStatus status, String text) {
    int end = text.startsWith(TRAILERS) ? text.indexOf("] ") : -1;
    if (end < 0) {
      return new StatusError(status, text);
    }
    try {
      List<Map.Entry<String, String>> trailers =
          Stream.of(text.substring(TRAILERS.length(), end).split("&", -1))
              .map(pair -> pair.split("=", 2))
              .filter(pair -> pair.length == 2)
              .map(pair -> Map.entry(pair[0], URLDecoder.decode(pair[1], UTF_8)))
              .toList();
      return new StatusError(status, text.substring(end + 2), trailers);
    } catch (IllegalArgumentException malformed) {
      return new StatusError(status, text);
    }
  }

  /** Returns the text that the caller receives for an error reply. */
  public static String textOf(Throwable error) {
    StatusError chosen = of(error);
    String text =
        requireNonNullElse(
            (chosen == null ? error : chosen).getMessage(), error.getClass().getName());
    return chosen == null && text.startsWith(PREFIX) ? " " + text : text;
  }

  /** Restores an error reply from the result of {@link #textOf}. */
  public static <T> StatusReply<T> toReply(String text) {
    StatusError chosen = of(FailureCode.REJECTED, text);
    return chosen == null ? StatusReply.error(text) : StatusReply.error(chosen);
  }

  public GrpcStatus status() {
    return status;
  }

  public String description() {
    return description;
  }

  public List<Map.Entry<String, String>> trailers() {
    return trailers;
  }
}
