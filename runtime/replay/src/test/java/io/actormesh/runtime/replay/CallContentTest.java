package io.actormesh.runtime.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.contract.Shapes;
import java.nio.ByteBuffer;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class CallContentTest {
  private static final long NOW = 1_800_000_000_000L;
  private static final long HOUR = 3_600_000;

  record Message(long number, Instant time) {}

  private static CallContent content(long number, long time, long sent) {
    MessageFingerprint type = new MessageFingerprint(Shapes.of(Message.class).orElseThrow());
    return CallContent.read(
        ByteBuffer.wrap(
            CallContent.of(type, new Message(number, Instant.ofEpochMilli(time)), "salt", sent)
                .toBytes()));
  }

  @Test
  void timestampsMayStayOrFollowTheClock() {
    CallContent first = content(NOW, NOW + 5 * HOUR, NOW);

    assertThat(content(NOW, NOW + 5 * HOUR, NOW + HOUR).repeats(first)).isTrue();
    assertThat(content(NOW + HOUR, NOW + 6 * HOUR, NOW + HOUR).repeats(first)).isTrue();
  }

  @Test
  void otherChangesMakeADifferentMessage() {
    long id = NOW - 100 * HOUR;
    CallContent first = content(id, NOW, NOW);

    assertThat(content(id + 1, NOW, NOW + 1).repeats(first)).isFalse();
    assertThat(content(id, NOW + HOUR, NOW + 1).repeats(first)).isFalse();
    assertThat(content(7, NOW, NOW).repeats(first)).isFalse();
  }
}
