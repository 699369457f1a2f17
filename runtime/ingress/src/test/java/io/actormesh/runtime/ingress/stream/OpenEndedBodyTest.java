package io.actormesh.runtime.ingress.stream;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Random;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

class OpenEndedBodyTest {

  private static boolean canAppend(OpenEndedBody body) {
    ProblemDetails problem = ProblemDetails.of(FailureCode.EXPIRED_CREDENTIALS, "Expired.");
    return body.lastChunk(problem, "r1", Duration.ofSeconds(1)) != null;
  }

  @Test
  void filesAreNotOpenEnded() {
    assertThat(OpenEndedBody.of("application/zip", name -> false)).isNull();
    assertThat(OpenEndedBody.of("application/x-ndjson", "content-disposition"::equals)).isNull();
    assertThat(OpenEndedBody.of("Application/X-NDJSON; charset=utf-8", name -> false)).isNotNull();
  }

  @Test
  void errorEventFollowsOnlyACompleteUncompressedEvent() {
    OpenEndedBody events = requireNonNull(OpenEndedBody.of("text/event-stream", name -> false));
    assertThat(canAppend(events)).isTrue();
    events.onChunk(ByteString.fromString("data: 1\r\n"));
    assertThat(canAppend(events)).isFalse();
    events.onChunk(ByteString.fromString("\r\n"));
    assertThat(canAppend(events)).isTrue();
    assertThat(
            canAppend(
                requireNonNull(OpenEndedBody.of("text/event-stream", "content-encoding"::equals))))
        .isFalse();
  }

  @Test
  void closeFrameFollowsOnlyACompleteFrameHoweverFramesAreSplit() {
    Random random = new Random(1);
    OpenEndedBody frames = OpenEndedBody.webSocket();
    int[] sizes = {0, 1, 125, 126, 300, 65_535, 65_536};
    for (int i = 0; i < 100; i++) {
      byte[] payload = new byte[sizes[random.nextInt(sizes.length)]];
      random.nextBytes(payload);
      ByteBuffer frame = ByteBuffer.allocate(payload.length + 10).put((byte) 0x82);
      if (payload.length < 126) {
        frame.put((byte) payload.length);
      } else if (payload.length < 65_536) {
        frame.put((byte) 126).putShort((short) payload.length);
      } else {
        frame.put((byte) 127).putLong(payload.length);
      }
      ByteString rest = ByteString.fromByteBuffer(frame.put(payload).flip());
      while (!rest.isEmpty()) {
        int size = 1 + random.nextInt(random.nextBoolean() ? 4 : rest.size());
        frames.onChunk(rest.take(size));
        rest = rest.drop(size);
        assertThat(canAppend(frames)).isEqualTo(rest.isEmpty());
      }
    }
  }
}
