package io.actormesh.membership.formation.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.membership.MembershipException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostPortTest {

  @ParameterizedTest
  @CsvSource({
    "mesh-0.mesh:7355, mesh-0.mesh, 7355",
    "' 10.0.0.1 : 1 ', 10.0.0.1,    1",
    "[fd00::7]:65535,  fd00::7,     65535",
  })
  void parsesHostNamesAndIpAddresses(String text, String host, int port) {
    assertThat(HostPort.parse("MESH_SEEDS", text)).isEqualTo(new HostPort(host, port));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "mesh", ":7355", "mesh:", "mesh:0", "mesh:65536", "fd00::7:1", "a b:1"})
  void rejectsInvalidAddressAndReportsItsSource(String text) {
    assertThatThrownBy(() -> HostPort.parse("MESH_SEEDS", text))
        .isInstanceOf(MembershipException.class)
        .hasMessageStartingWith("MESH_SEEDS: invalid address '" + text + "'")
        .hasMessageContaining("host:port");
  }

  @Test
  void ipv6AddressRoundTripsThroughToString() {
    HostPort v6 = new HostPort("fd00::7", 7355);
    assertThat(HostPort.parse("test", v6.toString())).isEqualTo(v6);
  }
}
