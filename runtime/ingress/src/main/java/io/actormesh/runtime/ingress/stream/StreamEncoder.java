package io.actormesh.runtime.ingress.stream;

import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.io.ByteArrayOutputStream;

/** Encodes a stream in one media type. */
public interface StreamEncoder {

  /** Writes the prefix that precedes the first element, if the format has one. */
  void writePrefix(ByteArrayOutputStream out);

  /**
   * Writes an element.
   *
   * @throws RuntimeException if the element cannot be serialized, in which case nothing is written
   */
  void writeElement(Object element, ByteArrayOutputStream out);

  /** Returns the bytes that keep an idle connection alive. Clients ignore these bytes. */
  byte[] heartbeat();

  /** Writes the suffix that follows the last element, if the format has one. */
  void writeSuffix(ByteArrayOutputStream out);

  /** Writes the problem that ended the stream prematurely, if the format can represent it. */
  void writeProblem(ProblemDetails problem, ByteArrayOutputStream out);

  /**
   * Returns whether the response of a failed stream must be aborted, so that the client cannot
   * mistake it for a complete response.
   */
  boolean abortsOnFailure();
}
