package io.actormesh.runtime.link.frame;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.replay.CallContent;
import io.actormesh.runtime.replay.DeliveryAttempt;
import io.actormesh.runtime.replay.DeliveryTag;
import io.actormesh.runtime.replay.FailedCall;
import io.actormesh.runtime.replay.MessageFingerprint;
import io.actormesh.runtime.replay.RefusedReuse;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.replay.RetryStateCodec;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the attempt's wire form. */
class DeliveryFrameTest {
  private static final RetryState STATE =
      new RetryState(
          false,
          7,
          Instant.ofEpochMilli(5),
          "bänk",
          true,
          0,
          FailedCall.causing(-2, "no funds"),
          List.of(new RefusedReuse(1, -1)),
          true);
  private static final DeliveryAttempt RETRY =
      new DeliveryAttempt(9, 3, "Rejected: no funds.", STATE, 7, true, true, false);

  private static ByteBuf body(DeliveryAttempt attempt) {
    CallContent content =
        new CallContent(
            MessageFingerprint.ofText("x"), 1, List.of(new CallContent.Timestamp(2, true)));
    ByteBuf out = Unpooled.buffer();
    DeliveryFrame.write(
        new FrameWriter(1), out, new DeliveryTag("id", attempt, 1, true, false, 2, 3, "", content));
    return out.skipBytes(FrameType.HEADER_BYTES);
  }

  @Test
  void attemptArrivesUnchanged() {
    for (DeliveryAttempt each :
        List.of(RETRY, DeliveryAttempt.first(1), DeliveryAttempt.ofRequest(1))) {
      assertThat(DeliveryFrame.read(body(each)).attempt()).isEqualTo(each);
    }
  }

  @Test
  void marksOfThePreviousReleaseAreRemovedFromTheError() {
    String marked = RETRY.lastError() + " [reused/1 00000001 ffffffff] [caused by call fffffffe]";
    DeliveryAttempt sent = new DeliveryAttempt(9, 3, marked, STATE, 7, true, true, false);

    assertThat(DeliveryFrame.read(body(sent)).attempt()).isEqualTo(RETRY);
  }

  @Test
  void frameWithoutTheRetryStateIsAProtocolError() {
    ByteBuf body = body(RETRY);
    body.writerIndex(body.writerIndex() - RetryStateCodec.toBytes(STATE).length);

    assertThatThrownBy(() -> DeliveryFrame.read(body)).isInstanceOf(LinkProtocolException.class);
  }
}
