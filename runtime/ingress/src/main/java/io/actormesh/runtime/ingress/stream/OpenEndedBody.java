package io.actormesh.runtime.ingress.stream;

import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * An open-ended response body that the ingress passes on without encoding it. A subclass follows
 * the message boundaries, so that the ingress can append an error. Not thread-safe.
 */
public class OpenEndedBody {

  private static final Set<String> SEQUENCES =
      Set.of(
          "application/x-ndjson",
          "application/ndjson",
          "application/jsonl",
          "application/json-seq",
          "application/stream+json",
          "multipart/x-mixed-replace");

  OpenEndedBody() {}

  /**
   * Classifies a response that declares no length.
   *
   * @param hasHeader tests whether the response has the header with a lowercase name
   * @return null if the body is a file
   */
  public static @Nullable OpenEndedBody of(String contentType, Predicate<String> hasHeader) {
    String type = contentType.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    if (type.equals("text/event-stream")) {
      return hasHeader.test("content-encoding") ? new OpenEndedBody() : new Events();
    }
    return SEQUENCES.contains(type) && !hasHeader.test("content-disposition")
        ? new OpenEndedBody()
        : null;
  }

  /** Returns the body of a WebSocket tunnel. */
  public static OpenEndedBody webSocket() {
    return new WebSocketFrames();
  }

  /** Records a chunk that is sent to the client. */
  public void onChunk(ByteString chunk) {}

  /**
   * Returns the last chunk, which reports a problem, or null if the body must be truncated instead.
   *
   * @param retry the reconnection delay of an {@code EventSource}
   */
  public @Nullable ByteString lastChunk(ProblemDetails problem, String requestId, Duration retry) {
    return null;
  }

  /** Server-sent events. Appending to an incomplete event would make the client dispatch it. */
  private static final class Events extends OpenEndedBody {

    /** The last four bytes. */
    private int tail = 0x0a0a;

    @Override
    public void onChunk(ByteString chunk) {
      for (int i = Math.max(0, chunk.size() - Integer.BYTES); i < chunk.size(); i++) {
        tail = (tail << 8) | (chunk.apply(i) & 0xff);
      }
    }

    @Override
    public @Nullable ByteString lastChunk(
        ProblemDetails problem, String requestId, Duration retry) {
      if ((tail & 0xffff) != 0x0a0a && (tail & 0xffffff) != 0x0a0d0a) {
        return null;
      }
      ByteArrayOutputStream event = new ByteArrayOutputStream();
      SseEncoder.writeFailure(problem, requestId, retry, event);
      return ByteString.fromArrayUnsafe(event.toByteArray());
    }
  }
}
