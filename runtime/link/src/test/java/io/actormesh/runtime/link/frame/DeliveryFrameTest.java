package io.actormesh.runtime.link.frame;

import static org.assertj.core.api.Assertions.assertThat;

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

/** Tests the attempt's wire form, with and without the retry state at the end of the frame. */
class DeliveryFrameTest {
  /** The size of the attempt's fields between the call's content and the retry state. */
  private static final int APPENDED_BYTES = 10;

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

  private static DeliveryAttempt readWithout(int bytes, DeliveryAttempt attempt) {
    ByteBuf body = body(attempt);
    return DeliveryFrame.read(body.writerIndex(body.writerIndex() - bytes)).attempt();
  }

  @Test
  void attemptArrivesUnchanged() {
    for (DeliveryAttempt each :
        List.of(RETRY, DeliveryAttempt.first(1), DeliveryAttempt.ofRequest(1))) {
      assertThat(DeliveryFrame.read(body(each)).attempt()).isEqualTo(each);
    }
  }

  @Test
  void readerOfFormat1FindsItsMarks() {
    ByteBuf body = body(RETRY);
    FrameFields.readText(body);

    assertThat(FrameFields.readText(body.skipBytes(Long.BYTES + Integer.BYTES)))
        .isEqualTo("Rejected: no funds. [reused/1 00000001 ffffffff] [caused by call fffffffe]");
    assertThat(body.readBoolean()).as("forced").isTrue();
  }

  @Test
  void frameOfFormat1IsConverted() {
    DeliveryAttempt read =
        readWithout(APPENDED_BYTES + RetryStateCodec.toBytes(STATE).length, RETRY);

    assertThat(read.lastError()).isEqualTo(RETRY.lastError());
    assertThat(read.retry().started()).isTrue();
    assertThat(read.retry().reuses()).isEqualTo(STATE.reuses());
    assertThat(read.converted()).isTrue();
    assertThat(read.forced()).isTrue();
    assertThat(read.failedAt(-2)).isTrue();
    for (DeliveryAttempt each : List.of(DeliveryAttempt.first(1), DeliveryAttempt.ofRequest(1))) {
      assertThat(readWithout(APPENDED_BYTES, each))
          .usingRecursiveComparison()
          .ignoringFields("converted")
          .isEqualTo(each);
    }
  }
}
