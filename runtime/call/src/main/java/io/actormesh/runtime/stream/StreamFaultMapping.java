package io.actormesh.runtime.stream;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.grpc.StatusError;
import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;

/** Converts exceptions to the stream failures that are sent to the other end of a stream. */
final class StreamFaultMapping {
  private static final int MAX_DETAIL_LENGTH = 500;

  private StreamFaultMapping() {}

  /** Wraps an exception from the producer. A {@link StreamFailure} is returned unchanged. */
  static StreamFailure ofProducer(Throwable cause) {
    StatusError chosen = StatusError.of(StageFailures.unwrap(cause));
    if (chosen != null) {
      return new StreamFailure(
          StreamFault.FAILED,
          StatusError.textOf(
              new StatusError(chosen.status(), truncate(chosen.description()), chosen.trailers())));
    }
    return cause instanceof StreamFailure failure
        ? failure
        : new StreamFailure(StreamFault.FAILED, truncate("the producer failed: " + cause));
  }

  /** Creates the failure for an element that cannot be encoded. */
  static StreamFailure ofEncoding(Throwable cause) {
    boolean tooLarge =
        cause instanceof CodecException codec
            && codec.problem() == CodecException.Problem.TOO_LARGE;
    StreamFault fault = tooLarge ? StreamFault.TOO_LARGE : StreamFault.NOT_SERIALIZABLE;
    return new StreamFailure(
        fault, truncate("failed to encode a stream element: " + describe(cause)));
  }

  /** Creates the failure for an element that cannot be decoded. */
  static StreamFailure ofDecoding(Throwable cause) {
    return new StreamFailure(
        StreamFault.NOT_READABLE,
        truncate("failed to decode a stream element: " + describe(cause)));
  }

  private static String describe(Throwable cause) {
    return cause instanceof CodecException ? String.valueOf(cause.getMessage()) : cause.toString();
  }

  private static String truncate(String text) {
    return text.length() <= MAX_DETAIL_LENGTH ? text : text.substring(0, MAX_DETAIL_LENGTH) + "…";
  }
}
