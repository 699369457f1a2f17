package io.actormesh.membership.quorum;

import static io.actormesh.membership.quorum.Members.view;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MajorityTest {

  private static Majority majority(String strategy, int quorum) {
    return Majority.of(
        ConfigFactory.parseString(
            "active-strategy = " + strategy + ", static-quorum.quorum-size = " + quorum));
  }

  @ParameterizedTest
  @CsvSource({
    "100, true",
    "100 200 300, true",
    "100 200 -300, true",
    "100 -200 -300, false",
    "100 200 -300 -400 -500, false",
    "100 200 300 -400 -500, true",
    // In an even split, the side with the numerically lowest address survives.
    "99 -100, true",
    "100 -99, false",
    "400 99 -200 -300, true",
    // This node counts itself as reachable even if other nodes have marked it unreachable.
    "-100 200 -300, true",
    // Joining members are not counted.
    "100 -200j -300j, true",
  })
  void keepMajorityRequiresMoreThanHalfOrLowestAddressInTie(String members, boolean expected) {
    assertThat(majority("keep-majority", 0).hasMajority(view(members))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "100 200 300 -400, true",
    // On the other side of the partition, joining members may already be up and leaving members may
    // already be removed.
    "100 200 -300 -400j, true",
    "200 300 -100 -400j, false",
    "100 200l -300 -400, false",
    "100l 200 300 -400l, true",
  })
  void majorityIsCertainIfNoPendingMembershipChangeCanOverturnIt(String members, boolean certain) {
    assertThat(majority("keep-majority", 0).hasCertainMajority(view(members), address -> true))
        .isEqualTo(certain);
  }

  @ParameterizedTest
  @CsvSource({"100 200 -300, true", "100 -200 -300, false"})
  void staticQuorumRequiresQuorumSize(String members, boolean expected) {
    assertThat(majority("static-quorum", 2).hasMajority(view(members))).isEqualTo(expected);
  }

  @Test
  void otherStrategiesAreNotCountBased() {
    assertThat(majority("keep-majority", 0).isCountBased()).isTrue();
    assertThat(majority("keep-oldest", 0).isCountBased()).isFalse();
    assertThat(majority("keep-oldest", 0).hasMajority(view("100 -200 -300"))).isTrue();
  }
}
