package io.actormesh.runtime.ingress.stream;

import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.io.ByteArrayOutputStream;
import java.util.function.Function;

/**
 * Encodes a stream as one JSON array. The format cannot describe a failure, so a failed stream
 * leaves the array unclosed, which makes the body invalid JSON.
 */
public final class JsonArrayEncoder implements StreamEncoder {

  private static final byte[] WHITE_SPACE = {'\n'};

  private final Function<Object, byte[]> json;
  private boolean first = true;

  public JsonArrayEncoder(Function<Object, byte[]> json) {
    this.json = json;
  }

  @Override
  public void writePrefix(ByteArrayOutputStream out) {
    out.write('[');
  }

  @Override
  public void writeElement(Object element, ByteArrayOutputStream out) {
    byte[] bytes = json.apply(element);
    if (!first) {
      out.write(',');
    }
    first = false;
    out.writeBytes(bytes);
  }

  @Override
  public byte[] heartbeat() {
    return WHITE_SPACE;
  }

  @Override
  public void writeSuffix(ByteArrayOutputStream out) {
    out.write(']');
  }

  @Override
  public void writeProblem(ProblemDetails problem, ByteArrayOutputStream out) {}

  @Override
  public boolean abortsOnFailure() {
    return true;
  }
}
