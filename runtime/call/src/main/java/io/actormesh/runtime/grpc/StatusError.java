package io.actormesh.runtime.grpc;

import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/**
 * An error reply that carries a gRPC status.
 *
 * <p>Error replies are text on links, between clusters and in stored idempotency keys, so the
 * status travels as a prefix that nodes of every release pass on. {@link #textOf} ensures that the
 * text of any other error does not have that prefix.
 */
public final class StatusError extends RuntimeException {

  private static final long serialVersionUID = 1L;
  private static final String PREFIX = "[grpc-status ";

  /** The conversions of exceptions that optional modules define. */
  private static final Map<Class<?>, Function<Throwable, StatusError>> CONVERSIONS =
      new ConcurrentHashMap<>();

  private final GrpcStatus status;
  private final String description;

  public StatusError(GrpcStatus status, String description) {
    super(PREFIX + status + "] " + description, null, false, false);
    this.status = status;
    this.description = description;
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
          return new StatusError(status, message.substring(prefix.length()));
        }
      }
    }
    return null;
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
}
