package io.actormesh.runtime.ingress.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.config.CidrRange;
import io.actormesh.test.Allocations;
import java.net.InetAddress;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class ClientAddressesTest {

  private static final ClientAddresses ADDRESSES =
      new ClientAddresses(List.of("10.0.0.0/8", "fd00::/8", "127.0.0.1"));

  private static InetAddress ip(String text) {
    return CidrRange.parseAddress(text).orElseThrow();
  }

  @Test
  void ipv6AddressesWithSame64BitPrefixCountAsOneClient() {
    int client = ClientAddresses.hash(ip("2001:db8:1:2::7"));
    assertThat(ClientAddresses.hash(ip("2001:db8:1:2:ffff::8"))).isEqualTo(client);
    assertThat(ClientAddresses.hash(ip("2001:db8:1:3::7"))).isNotEqualTo(client);
    assertThat(ClientAddresses.hash(ip("192.0.2.1")))
        .isNotEqualTo(ClientAddresses.hash(ip("192.0.2.2")));
  }

  @Property(tries = 300, seed = "1")
  void parsesArbitraryHopsWithoutFailing(@ForAll @Size(max = 6) List<String> hops) {
    InetAddress peer = ip("10.1.1.1");
    assertThat(ADDRESSES.nearestUntrusted(peer, hops)).isNotNull();
    assertThat(ForwardedHop.parseForwarded(String.join(",", hops))).isNotNull();
  }

  @Property(tries = 300, seed = "1")
  void spoofedHopsLeftOfTheClientAreIgnored(@ForAll @Size(max = 5) List<String> spoofedHops) {
    List<String> hops = new java.util.ArrayList<>(spoofedHops);
    hops.add("192.0.2.7");
    hops.add("10.2.2.2");
    assertThat(ADDRESSES.nearestUntrusted(ip("10.1.1.1"), hops).address())
        .isEqualTo(ip("192.0.2.7"));
    assertThat(ADDRESSES.nearestUntrusted(ip("192.0.2.9"), hops).address())
        .isEqualTo(ip("192.0.2.9"));
  }

  @Test
  void cidrRangeMatchesByPrefixLength() {
    assertThat(CidrRange.parse("10.128.0.0/9").orElseThrow().contains(ip("10.200.1.1"))).isTrue();
    assertThat(CidrRange.parse("10.128.0.0/9").orElseThrow().contains(ip("10.127.1.1"))).isFalse();
    assertThat(CidrRange.parse("0.0.0.0/0").orElseThrow().contains(ip("10.127.1.1"))).isTrue();
    assertThat(CidrRange.parse("0.0.0.0/0").orElseThrow().contains(ip("::1"))).isFalse();
    assertThat(CidrRange.parse("2000::/3").orElseThrow().contains(ip("2001:db8::1"))).isTrue();
    assertThat(CidrRange.parse("2000::/3").orElseThrow().contains(ip("fd00::1"))).isFalse();
    assertThat(CidrRange.parse("::/0").orElseThrow().contains(ip("10.0.0.1"))).isFalse();
    assertThat(CidrRange.parse("::ffff:10.0.0.1").orElseThrow().contains(ip("10.0.0.1"))).isTrue();
    assertThat(
            List.of(
                "10.0.0.0/33", "a/8", "10.0.0.0/", "/8", "host", "1.2.3/8", "999.0.0.1", "::/129"))
        .allMatch(text -> CidrRange.parse(text).isEmpty());
  }

  @Test
  void ipv6AddressMayEndInDottedDecimal() {
    assertThat(CidrRange.parseAddress("64:ff9b::192.0.2.1")).contains(ip("64:ff9b::c000:201"));
    assertThat(CidrRange.parseAddress("::192.0.2.1")).contains(ip("::c000:201"));
    assertThat(List.of("fe80::1%1", "host:80", "10.0.0.1:80", ":", "[::1]"))
        .allMatch(text -> CidrRange.parseAddress(text).isEmpty());
  }

  private static String address(SplittableRandom random) {
    int high = random.nextInt(4) * 64;
    int low = random.nextInt(16);
    return random.nextBoolean() ? high + ".0.0." + low : high + "::" + low;
  }

  @Test
  void trustsTheAddressesOfALinearSearch() {
    var random = new SplittableRandom(1);
    for (int round = 0; round < 200; round++) {
      List<String> ranges =
          Stream.generate(() -> address(random))
              .limit(round % 20)
              .map(
                  text ->
                      text
                          + "/"
                          + (random.nextInt(8) == 0
                              ? random.nextInt(10)
                              : (text.contains(":") ? 128 : 32) - random.nextInt(5)))
              .toList();
      List<CidrRange> parsed =
          ranges.stream().map(text -> CidrRange.parse(text).orElseThrow()).toList();
      var addresses = new ClientAddresses(ranges);
      for (int i = 0; i < 50; i++) {
        InetAddress address = ip(address(random));
        assertThat(addresses.isTrusted(address))
            .as("%s in %s", address, ranges)
            .isEqualTo(parsed.stream().anyMatch(range -> range.contains(address)));
      }
    }
  }

  private static long bytesWith(int count) {
    var addresses =
        new ClientAddresses(
            IntStream.range(0, count).mapToObj(i -> "fd00:" + i + "::/32").toList());
    InetAddress client = ip("fe00::1");
    return Allocations.bytesOf(
        () -> {
          var unused = addresses.isTrusted(client);
        });
  }

  @Test
  void unusedRangesAllocateNothing() {
    long one = bytesWith(1);
    assertThat(bytesWith(1000)).isLessThan(one + 200);
  }
}
