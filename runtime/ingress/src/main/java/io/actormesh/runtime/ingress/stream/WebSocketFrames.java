package io.actormesh.runtime.ingress.stream;

import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.time.Duration;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Follows the frames that a proxied server sends (RFC 6455, section 5.2), so that the ingress can
 * append a close frame. The frames of a server are not masked.
 */
final class WebSocketFrames extends OpenEndedBody {

  /** The code 1008, policy violation. */
  private static final ByteString CLOSE_CODE = ByteString.fromInts(0x03, 0xf0);

  private static final int FINAL_CLOSE_FRAME = 0x88;

  private int headerRead;
  private int headerSize = 2;
  private long length;
  private long payloadLeft;

  @Override
  public void onChunk(ByteString chunk) {
    int position = 0;
    while (position < chunk.size()) {
      if (payloadLeft > 0) {
        int skipped = (int) Math.min(payloadLeft, chunk.size() - position);
        payloadLeft -= skipped;
        position += skipped;
      } else {
        onHeaderByte(chunk.apply(position++) & 0xff);
      }
    }
  }

  private void onHeaderByte(int value) {
    headerRead++;
    if (headerRead == 2) {
      int declared = value & 0x7f;
      headerSize =
          switch (declared) {
            case 126 -> 4;
            case 127 -> 10;
            default -> 2;
          };
      length = headerSize == 2 ? declared : 0;
    } else if (headerRead > 2) {
      length = (length << 8) | value;
    }
    if (headerRead == headerSize) {
      payloadLeft = length;
      headerRead = 0;
    }
  }

  @Override
  public @Nullable ByteString lastChunk(ProblemDetails problem, String requestId, Duration retry) {
    if (headerRead != 0 || payloadLeft != 0) {
      return null;
    }
    ByteString payload = CLOSE_CODE.concat(ByteString.fromString(problem.code().code()));
    return ByteString.fromInts(FINAL_CLOSE_FRAME, payload.size()).concat(payload);
  }
}
