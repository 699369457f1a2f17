package io.actormesh.membership.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.lease.LeaseHeartbeat.Echo;
import io.actormesh.membership.lease.LeaseHeartbeat.Opinions;
import io.actormesh.membership.lease.LeaseHeartbeat.Request;
import io.actormesh.membership.lease.LeaseHeartbeat.Vote;
import java.io.NotSerializableException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class HeartbeatFormatTest {

  private static final NodeId A = new NodeId("a:1", 1);
  private static final NodeId B = new NodeId("b:1", 2);
  private static final Request REQUEST = new Request(3, 4, true, false, 5);
  private static final Opinions OPINIONS =
      new Opinions(List.of(B), List.of(), List.of(A), List.of(new Vote(B, 11, false, true)));
  private static final LeaseHeartbeat FULL =
      new LeaseHeartbeat(
          A, 2, REQUEST, new Echo(6, 7, 8, 9), 10, true, OPINIONS, false, Standing.ESTABLISHED);

  private static final String VERSION_1 =
      """
      0003613a31 0000000000000001 0000000000000002
      0000000000000003 0000000000000004 01 00 0000000000000005
      01 0000000000000006 0000000000000007 0000000000000008 0000000000000009
      000000000000000a 01
      01 0001 0003623a31 0000000000000002 0000 0001 0003613a31 0000000000000001
      0001 0003623a31 0000000000000002 000000000000000b 00 01
      00 0001 02
      """;

  private final HeartbeatFormat format = new HeartbeatFormat();

  @Test
  void keepsTheEncodingOfVersionOne() throws NotSerializableException {
    byte[] recorded = HexFormat.of().parseHex(VERSION_1.replaceAll("\\s", ""));

    assertThat(format.toBinary(FULL)).isEqualTo(recorded);
    assertThat(format.fromBinary(recorded, "1")).isEqualTo(FULL);
  }

  @Test
  void paddedHeartbeatExceedsAnEthernetFrame() throws NotSerializableException {
    LeaseHeartbeat first =
        new LeaseHeartbeat(A, 2, REQUEST, null, 0, false, null, true, Standing.STARTING);

    byte[] bytes = format.toBinary(first);

    assertThat(bytes).hasSizeGreaterThan(1_500);
    assertThat(format.fromBinary(bytes, format.manifest(first))).isEqualTo(first);
  }

  @Test
  void rejectsAnotherVersion() {
    assertThatThrownBy(() -> format.fromBinary(format.toBinary(FULL), "2"))
        .isInstanceOf(NotSerializableException.class)
        .hasMessageContaining("'2'");
  }

  @Test
  void damagedInputFailsOnlyWithTheExceptionThatPekkoExpects() {
    SplittableRandom random = new SplittableRandom(1);
    byte[] valid = format.toBinary(FULL);
    for (int i = 0; i < 2_000; i++) {
      byte[] bytes = Arrays.copyOf(valid, random.nextInt(1, valid.length + 1));
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();

      assertThat(catchThrowable(() -> format.fromBinary(bytes, "1")))
          .satisfiesAnyOf(
              failure -> assertThat(failure).isNull(),
              failure -> assertThat(failure).isInstanceOf(NotSerializableException.class));
    }
  }
}
