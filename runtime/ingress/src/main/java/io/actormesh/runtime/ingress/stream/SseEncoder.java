package io.actormesh.runtime.ingress.stream;

import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.problem.ProblemJson;
import io.actormesh.runtime.ingress.route.RouteStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a stream as server-sent events, with comments as heartbeats. The JSON of an element
 * contains no line breaks, so each event has a single data line.
 */
public final class SseEncoder implements StreamEncoder {

  private static final byte[] DATA = "data: ".getBytes(StandardCharsets.UTF_8);
  private static final byte[] EVENT_END = "\n\n".getBytes(StandardCharsets.UTF_8);
  private static final byte[] COMMENT = ":\n\n".getBytes(StandardCharsets.UTF_8);

  private final Function<Object, byte[]> json;
  private final RouteStream route;
  private final String requestId;
  private final Duration retry;

  public SseEncoder(
      Function<Object, byte[]> json, RouteStream route, String requestId, Duration retry) {
    this.json = json;
    this.route = route;
    this.requestId = requestId;
    this.retry = retry;
  }

  @Override
  public void writePrefix(ByteArrayOutputStream out) {
    writeField("retry: ", Long.toString(retry.toMillis()), out);
    out.write('\n');
  }

  @Override
  public void writeElement(Object element, ByteArrayOutputStream out) {
    byte[] bytes = json.apply(element);
    writeField("event: ", route.event(element), out);
    writeField("id: ", route.id(element), out);
    writeData(bytes, out);
  }

  @Override
  public byte[] heartbeat() {
    return COMMENT;
  }

  @Override
  public void writeSuffix(ByteArrayOutputStream out) {}

  @Override
  public void writeProblem(ProblemDetails problem, ByteArrayOutputStream out) {
    writeFailure(problem, requestId, retry, out);
  }

  static void writeFailure(
      ProblemDetails problem, String requestId, Duration retry, ByteArrayOutputStream out) {
    writeField("event: ", "error", out);
    Duration hint = problem.retryAfter();
    writeField("retry: ", Long.toString((hint == null ? retry : hint).toMillis()), out);
    writeData(ProblemJson.write(problem, requestId), out);
  }

  @Override
  public boolean abortsOnFailure() {
    return false;
  }

  private static void writeData(byte[] bytes, ByteArrayOutputStream out) {
    out.writeBytes(DATA);
    out.writeBytes(bytes);
    out.writeBytes(EVENT_END);
  }

  private static void writeField(String name, @Nullable String value, ByteArrayOutputStream out) {
    // A value with a line break would corrupt the event, and clients ignore an ID that contains
    // NUL, so such a field is omitted.
    if (value != null && value.chars().noneMatch(c -> c == '\n' || c == '\r' || c == 0)) {
      out.writeBytes((name + value + "\n").getBytes(StandardCharsets.UTF_8));
    }
  }
}
