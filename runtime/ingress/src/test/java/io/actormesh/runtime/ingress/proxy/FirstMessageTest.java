package io.actormesh.runtime.ingress.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

class FirstMessageTest {

  @Test
  void findsTheEndOfTheMessageInAnyChunks() {
    ByteString frame =
        ByteString.fromArray(ByteBuffer.allocate(405).put((byte) 1).putInt(400).array());
    for (int split = 1; split < frame.size(); split++) {
      FirstMessage message = new FirstMessage();
      message.add(frame.take(split));
      assertThat(message.isPartial()).isTrue();
      message.add(frame.drop(split));
      assertThat(List.of(message.isComplete(), message.isFollowed())).containsExactly(true, false);
      message.add(frame.take(1));
      assertThat(message.isFollowed()).isTrue();
    }
  }
}
