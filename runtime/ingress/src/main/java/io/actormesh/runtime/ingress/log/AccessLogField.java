package io.actormesh.runtime.ingress.log;

/**
 * The fields of an access log entry, in output order. They are documented in {@code
 * docs/operations/monitoring.md}.
 */
public enum AccessLogField {
  TIME("time", "the time at which the request headers were received, in ISO 8601 format (UTC)"),
  REQUEST_ID("request_id", "the request ID, as in the `X-Request-Id` request and response header"),
  TRACE_ID("trace_id", "the trace ID of the request, as 32 hexadecimal digits"),
  CLIENT("client", "the client's IP address"),
  CALLER("caller", "the client's authenticated identity, if any"),
  USER_AGENT("user_agent", "the value of the `User-Agent` header"),
  PROTOCOL("protocol", "`HTTP/1.1` or `HTTP/2.0`"),
  METHOD("method", "the HTTP method"),
  PATH("path", "the decoded request path, without the query"),
  QUERY("query", "the names of the query parameters, separated by `&`; values are omitted"),
  ROUTE("route", "the matched route as declared, such as `GET /orders/{id}`"),
  STATUS("status", "the HTTP status of the response"),
  OUTCOME("outcome", "`OK`, or the error code"),
  CAUSES("causes", "the error codes of the failed attempts, in order"),
  DETAIL("detail", "the error message that was sent to the client"),
  STARTED(
      "started",
      "for a failure, whether the service started processing the call: `no`, `maybe` or `yes`"),
  CLUSTER("cluster", "the name of the remote cluster that made the call, if any"),
  SERVICE("service", "the name of the called service"),
  OPERATION("operation", "the name of the called operation"),
  PRIORITY("priority", "the priority of the call"),
  ENDPOINT("endpoint", "the endpoint of the last attempt, as `node/instance`"),
  ATTEMPTS("attempts", "the number of attempts"),
  TOTAL(
      "total_ms",
      "the time from receiving the request headers until the response or the end of the stream"),
  BODY(
      "body_ms",
      "the time taken to receive the request body, if it arrived later than the headers"),
  QUEUED("queued_ms", "the time that the last attempt was queued, as measured by the endpoint"),
  SERVED("served_ms", "the processing time of the last attempt, as measured by the endpoint"),
  BYTES_IN(
      "bytes_in",
      "the uncompressed size of the request body, if it was read or its length was declared"),
  BYTES_OUT(
      "bytes_out",
      "the uncompressed size of the response body; for a stream, the number of bytes sent"),
  STREAM("stream", "how a stream ended: `completed`, `failed`, `cancelled`, …"),
  ELEMENTS_OUT("elements_out", "the number of stream elements sent to the client"),
  ELEMENTS_IN("elements_in", "the number of stream elements received from the client");

  private final String key;
  private final String description;

  AccessLogField(String key, String description) {
    this.key = key;
    this.description = description;
  }

  public String key() {
    return key;
  }

  public String description() {
    return description;
  }
}
