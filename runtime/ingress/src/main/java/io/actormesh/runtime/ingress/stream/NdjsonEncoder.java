package io.actormesh.runtime.ingress.stream;

import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.problem.ProblemJson;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/**
 * Encodes a stream as NDJSON, with empty lines as heartbeats. A failure is written as a last line
 * with the key {@code mesh:problem}, which cannot collide with the name of a record component.
 */
public final class NdjsonEncoder implements StreamEncoder {

  private static final byte[] LINE_END = {'\n'};
  private static final byte[] PROBLEM = "{\"mesh:problem\":".getBytes(StandardCharsets.UTF_8);

  private final Function<Object, byte[]> json;
  private final String requestId;

  public NdjsonEncoder(Function<Object, byte[]> json, String requestId) {
    this.json = json;
    this.requestId = requestId;
  }

  @Override
  public void writePrefix(ByteArrayOutputStream out) {}

  @Override
  public void writeElement(Object element, ByteArrayOutputStream out) {
    out.writeBytes(json.apply(element));
    out.write('\n');
  }

  @Override
  public byte[] heartbeat() {
    return LINE_END;
  }

  @Override
  public void writeSuffix(ByteArrayOutputStream out) {}

  @Override
  public void writeProblem(ProblemDetails problem, ByteArrayOutputStream out) {
    out.writeBytes(problem(problem, requestId));
    out.write('\n');
  }

  /** Returns the JSON object that is sent instead of an element to report a problem. */
  public static byte[] problem(ProblemDetails problem, String requestId) {
    ByteArrayOutputStream out = new ByteArrayOutputStream(512);
    out.writeBytes(PROBLEM);
    out.writeBytes(ProblemJson.write(problem, requestId));
    out.write('}');
    return out.toByteArray();
  }

  @Override
  public boolean abortsOnFailure() {
    return true;
  }
}
