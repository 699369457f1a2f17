package io.actormesh.runtime.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

class StepRecordTest {
  /** A record that was stored without a delay after two attempts, of which one may have run. */
  private static final ByteString OPEN =
      ByteString.fromArray(
          HexFormat.of().parseHex("0100" + "00000002" + "0101" + "0000000000000000" + "78"));

  @Test
  void openRecordWithoutADelayMayRunAtOnce() {
    StepRecord record = StepRecord.read(OPEN);

    assertThat(record)
        .isEqualTo(
            StepRecord.initial(true)
                .counted()
                .afterFailure(true, "")
                .counted()
                .afterFailure(false, "x"));
    assertThat(record.notBefore()).isEqualTo(Instant.EPOCH);
  }

  @Test
  void knowledgeOfAttemptsIsInOneByte() {
    StepRecord initial = StepRecord.initial(false);
    List<StepRecord> records =
        List.of(
            initial,
            initial.afterFailure(true, ""),
            initial.beforeCall(),
            initial.afterDoubtfulRejection(""));

    assertThat(records)
        .extracting(each -> (int) each.toBytes().apply(6))
        .containsExactly(0, 1, 2, 5);
    assertThat(records)
        .allSatisfy(each -> assertThat(StepRecord.read(each.toBytes())).isEqualTo(each));
  }

  @Test
  void delayChangesOnlyTheUnusedBytesOfAnOpenRecord() {
    Instant time = Instant.parse("2027-01-04T10:00:00.123Z");
    ByteString waiting = StepRecord.read(OPEN).waitingUntil(time).toBytes();

    assertThat(waiting.take(8)).isEqualTo(OPEN.take(8));
    assertThat(waiting.drop(16)).isEqualTo(OPEN.drop(16));
    assertThat(StepRecord.read(waiting).notBefore()).isEqualTo(time);
    assertThat(StepRecord.read(waiting).counted().afterFailure(true, "").notBefore())
        .isEqualTo(Instant.EPOCH);
  }
}
