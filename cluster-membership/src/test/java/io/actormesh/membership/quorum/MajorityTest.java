package io.actormesh.membership.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MajorityTest {

  private static Majority majority(String strategy, int quorum) {
    return Majority.of(
        ConfigFactory.parseString(
            "active-strategy = " + strategy + ", static-quorum.quorum-size = " + quorum));
  }

  private static List<String> side(String addresses) {
    return Arrays.stream(addresses.split(" ", -1)).filter(address -> !address.isEmpty()).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "a:100, '', true",
    "a:100 a:200, a:300, true",
    "a:100, a:200 a:300, false",
    // In an even split, the side with the lowest host, and then the lowest port number, survives.
    "a:99, a:100, true",
    "a:100, a:99, false",
    "a:400 a:99, a:200 a:300, true",
    "10.0.0.10:200, 10.0.0.9:100, true",
    "[::2]:100, [::1]:200, false",
  })
  void keepMajorityRequiresMoreThanHalfOrLowestAddressInTie(
      String local, String remote, boolean expected) {
    assertThat(majority("keep-majority", 0).survives(side(local), side(remote)))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"a:100 a:200, a:300, true", "a:100, a:200 a:300, false", "a:100, '', true"})
  void staticQuorumRequiresQuorumSize(String local, String remote, boolean expected) {
    assertThat(majority("static-quorum", 2).survives(side(local), side(remote)))
        .isEqualTo(expected);
  }

  @Test
  void otherStrategiesAreNotCountBased() {
    assertThat(majority("keep-majority", 0).isCountBased()).isTrue();
    assertThat(majority("keep-oldest", 0).isCountBased()).isFalse();
  }
}
