package io.actormesh.router.simulation;

import static io.actormesh.router.simulation.SeededTime.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.CallerLocality;
import io.actormesh.router.CallerRing;
import io.actormesh.router.balance.Adaptive;
import io.actormesh.router.balance.BalanceSettings;
import io.actormesh.router.balance.LocalitySettings;
import io.actormesh.router.balance.LocalitySettings.Mode;
import io.actormesh.router.balance.RoundRobin;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates callers in two zones in virtual time. Each server can serve 800 calls per second. */
class ZonesTest {

  private static final String[] UNEVEN_ZONES = {"a", "a", "b", "b", "b", "b"};
  private static final List<String> CALLERS = List.of("a", "b", "a", "b");

  @ParameterizedTest
  @CsvSource({
    Adaptive.NAME + ", 100",
    Adaptive.NAME + ", 960",
    RoundRobin.NAME + ", 100",
    RoundRobin.NAME + ", 960"
  })
  void serversReceiveEqualLoadInZonesOfDifferentSize(String algorithm, double perCaller) {
    VirtualMesh mesh = VirtualMesh.inZones(settings(algorithm, Mode.EVEN), UNEVEN_ZONES);
    mesh.addOpenLoopCallersInZones(CALLERS, perCaller).time().runUntil(2 * SECOND);
    double even = 100 / 6.0;
    assertThat(Arrays.stream(mesh.measureShares(20 * SECOND)).boxed())
        .allSatisfy(share -> assertThat(share).isBetween(0.9 * even, 1.1 * even));
    // At least a sixth of the calls must cross zones to keep the load even. Without zone-aware
    // routing, half of the calls would cross zones.
    assertThat(mesh.crossZonePercent()).isBetween(16.0, 25.0);
  }

  @Test
  void callsStayInNearestZoneUntilItIsOverloaded() {
    VirtualMesh idle = VirtualMesh.inZones(settings(Adaptive.NAME, Mode.NEAREST), UNEVEN_ZONES);
    idle.addOpenLoopCallersInZones(CALLERS, 100).time().runUntil(10 * SECOND);
    assertThat(idle.crossZonePercent()).isLessThan(3);

    // This load exceeds the capacity of the two endpoints in the smaller zone.
    VirtualMesh busy = VirtualMesh.inZones(settings(Adaptive.NAME, Mode.NEAREST), UNEVEN_ZONES);
    busy.addOpenLoopCallersInZones(CALLERS, 960).time().runUntil(2 * SECOND);
    double[] shares = busy.measureShares(20 * SECOND);
    assertThat(shares[0] + shares[1]).isLessThan(100 * 1600 / 3840.0);
    assertThat(busy.latencies().quantileMillis(0.99)).isLessThan(50);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 6, 30})
  void tenCallersSpillTheirExcessLoadToIdleZone(int serversPerZone) {
    String[] zones =
        IntStream.range(0, 2 * serversPerZone)
            .mapToObj(i -> i < serversPerZone ? "a" : "b")
            .toArray(String[]::new);
    VirtualMesh mesh = VirtualMesh.inZones(settings(Adaptive.NAME, Mode.NEAREST), zones);
    for (int i = 0; i < 10; i++) {
      CallerRing ring = new CallerRing(Collections.nCopies(10, Map.of()), i);
      mesh.addCaller(new CallerLocality("a", Map.of(), Map.of("a", 10), ring))
          .startOpenLoop(1.3 * 800 * serversPerZone / 10);
    }
    mesh.time().runUntil(SECOND);

    double[] shares = mesh.measureShares(2 * SECOND);

    // The load is 130% of zone a's capacity, so at least 23% of the calls must leave the zone.
    assertThat(Arrays.stream(shares, serversPerZone, shares.length).sum()).isBetween(23.0, 42.0);
    assertThat(mesh.latencies().quantileMillis(0.99)).isLessThan(50);
  }

  @Test
  void callsFailOverWhenAllServersOfZoneFail() {
    VirtualMesh mesh =
        VirtualMesh.inZones(settings(Adaptive.NAME, Mode.EVEN), "a", "a", "a", "b", "b", "b");
    for (int number = 0; number < 3; number++) {
      mesh.server(number).withFailureRate(1);
    }
    mesh.addOpenLoopCallersInZones(CALLERS, 300).time().runUntil(2 * SECOND);
    double[] shares = mesh.measureShares(10 * SECOND);
    assertThat(shares[0] + shares[1] + shares[2]).isLessThan(8);
  }

  @Test
  void ignoresZonesWithFewerThanSixEndpoints() {
    VirtualMesh mesh = VirtualMesh.inZones(BalanceSettings.DEFAULTS, "a", "b", "b", "b", "b");
    mesh.addOpenLoopCallersInZones(Collections.nCopies(3, "a"), 100).time().runUntil(10 * SECOND);
    assertThat(mesh.crossZonePercent()).isBetween(76.0, 84.0);
  }

  private static BalanceSettings settings(String algorithm, Mode mode) {
    BalanceSettings defaults = BalanceSettings.DEFAULTS.withAlgorithm(algorithm);
    return new BalanceSettings(
        defaults.algorithm(),
        defaults.choices(),
        defaults.key(),
        defaults.hashBalanceFactor(),
        defaults.slowStart(),
        new LocalitySettings(mode, defaults.locality().order(), 6),
        BalanceSettings.DEFAULT_SUBSET_SIZE);
  }
}
