package io.actormesh.runtime.ingress.log;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the access log. Null and negative values are omitted from the output. See {@link
 * AccessLogField} for the meaning of each field.
 */
public record AccessLogRecord(
    long timeMillis,
    String requestId,
    @Nullable String traceId,
    Head head,
    int status,
    String outcome,
    List<String> causes,
    @Nullable String detail,
    @Nullable String started,
    Called called,
    Times times,
    long bytesIn,
    long bytesOut,
    @Nullable Streamed streamed) {

  /** The fields that describe the HTTP request and its client. */
  public record Head(
      @Nullable String client,
      @Nullable String caller,
      @Nullable String userAgent,
      @Nullable String protocol,
      @Nullable String method,
      @Nullable String path,
      @Nullable String query,
      @Nullable String route) {}

  /** The fields that describe the service call made for the request. */
  public record Called(
      @Nullable String cluster,
      @Nullable String service,
      @Nullable String operation,
      @Nullable String priority,
      @Nullable String endpoint,
      int attempts) {

    public static final Called NOTHING = new Called(null, null, null, null, null, -1);
  }

  /** The durations of the request and its phases, in microseconds. */
  public record Times(long total, long body, long queued, long served) {

    public static final Times UNKNOWN = new Times(-1, -1, -1, -1);
  }

  /** The outcome and element counts of a streaming request. */
  public record Streamed(String end, long sent, long received) {}
}
