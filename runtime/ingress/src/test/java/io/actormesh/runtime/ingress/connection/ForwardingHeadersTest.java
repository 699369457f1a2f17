package io.actormesh.runtime.ingress.connection;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.config.CidrRange;
import io.actormesh.runtime.ingress.IngressFixture;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ForwardingHeadersTest {

  private static final String PROXIES = "trusted-proxies = [\"10.0.0.0/8\", \"fd00::/8\"]";
  private static final ForwardingHeaders DEFAULT = of(PROXIES);
  private static final ForwardingHeaders RFC_7239 = of(PROXIES + ", forwarded-header = Forwarded");

  private static ForwardingHeaders of(String hocon) {
    return new ForwardingHeaders(IngressFixture.withConfig(hocon).security());
  }

  private static HttpRequest request(String peer, String... headers) {
    var address = new InetSocketAddress(CidrRange.parseAddress(peer).orElseThrow(), 4711);
    HttpRequest request =
        HttpRequest.GET("/")
            .addAttribute(AttributeKeys.remoteAddress, RemoteAddress.create(address));
    List<HttpHeader> all = new ArrayList<>();
    for (String header : headers) {
      String[] parts = header.split(": ", 2);
      all.add(RawHeader.create(parts[0], parts[1]));
    }
    return request.withHeaders(all);
  }

  private static String client(String peer, String... headers) {
    return requireNonNull(DEFAULT.verify(request(peer, headers)).address()).getHostAddress();
  }

  private static List<String> visible(
      ForwardingHeaders forwarding, String peer, String... headers) {
    List<String> lines = new ArrayList<>();
    forwarding
        .verify(request(peer, headers))
        .request()
        .getHeaders()
        .forEach(header -> lines.add(header.name() + ": " + header.value()));
    return lines;
  }

  @Test
  void rightmostUntrustedHopIsTheClient() {
    String name = "X-Forwarded-For: ";
    assertThat(client("10.1.1.1", name + "6.6.6.6, 192.0.2.7, 10.2.2.2")).isEqualTo("192.0.2.7");
    assertThat(client("10.1.1.1", name + "192.0.2.7:5555")).isEqualTo("192.0.2.7");
    assertThat(client("10.1.1.1", name + "[2001:db8::7]:5555")).isEqualTo("2001:db8:0:0:0:0:0:7");
    assertThat(client("fd00::1", name + "2001:db8::7")).isEqualTo("2001:db8:0:0:0:0:0:7");
    assertThat(client("10.1.1.1", name + "192.0.2.7", name + "10.2.2.2")).isEqualTo("192.0.2.7");
    assertThat(client("10.1.1.1", name + "10.3.3.3, 10.2.2.2")).isEqualTo("10.3.3.3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"unknown", "_hidden", "", "1.2.3", "999.1.1.1", "localhost", "]"})
  void malformedHopEndsTheTrustedChain(String garbage) {
    assertThat(client("10.1.1.1", "X-Forwarded-For: 7.7.7.7, " + garbage + ", 10.2.2.2"))
        .isEqualTo("10.2.2.2");
  }

  @Test
  void routesSeeOnlyTheEntriesOfTheTrustedProxy() {
    assertThat(
            visible(
                DEFAULT,
                "10.1.1.1",
                "Forwarded: for=6.6.6.6;host=evil.test",
                "X-Real-IP: 6.6.6.6",
                "Remote-Address: 6.6.6.6",
                "X-Forwarded-For: 6.6.6.6, 192.0.2.7",
                "X-Forwarded-Host: evil.test, shop.test",
                "X-Forwarded-User: ann"))
        .containsExactlyInAnyOrder(
            "X-Forwarded-For: 192.0.2.7",
            "X-Real-IP: 192.0.2.7",
            "X-Forwarded-Host: shop.test",
            "X-Forwarded-User: ann");
    assertThat(client("10.1.1.1", "Forwarded: for=6.6.6.6")).isEqualTo("10.1.1.1");
  }

  @Test
  void routesSeeNoForwardingHeaderOfAnUntrustedPeer() {
    String[] forged = {
      "Accept: */*",
      "Forwarded: for=6.6.6.6",
      "X-Forwarded-For: 6.6.6.6",
      "X-Real-IP: 6.6.6.6",
      "Remote-Address: 6.6.6.6",
      "X-Forwarded-User: ann"
    };
    assertThat(visible(of(""), "192.0.2.1", forged)).containsExactly("Accept: */*");
    assertThat(visible(RFC_7239, "192.0.2.1", forged)).containsExactly("Accept: */*");
    assertThat(client("192.0.2.1", forged)).isEqualTo("192.0.2.1");
  }

  @Test
  void forwardedReplacesAllXForwardedHeadersIfItIsSelected() {
    assertThat(
            visible(
                RFC_7239,
                "10.1.1.1",
                "X-Forwarded-For: 6.6.6.6",
                "X-Forwarded-Host: evil.test",
                "X-Forwarded-Prefix: /evil",
                "Forwarded: for=6.6.6.6;host=evil.test, for=\"[2001:db8::7]:47\";proto=https;host=shop.test, For=10.2.2.2;host=inner"))
        .containsExactlyInAnyOrder(
            "Forwarded: for=\"[2001:db8::7]\";host=shop.test;proto=https",
            "X-Forwarded-For: 2001:db8::7",
            "X-Forwarded-Host: shop.test",
            "X-Forwarded-Proto: https");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"for=6.6.6.6;x=\", for=192.0.2.7", "for=192.0.2.7;host=\"a\\\",for=6.6.6.6;x=\""})
  void quotesOfTheClientDoNotHideTheElementOfTheProxy(String header) {
    assertThat(visible(RFC_7239, "10.1.1.1", "Forwarded: " + header))
        .contains("X-Forwarded-For: 192.0.2.7");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Forwarded", "X-Forwarded-For", "X-Forwarded-Proto", "X-Real-IP", "Via"})
  void onlyADirectLoopbackPeerIsLocal(String name) {
    assertThat(DEFAULT.verify(request("::1")).local()).isTrue();
    assertThat(DEFAULT.verify(request("192.0.2.1")).local()).isFalse();
    assertThat(DEFAULT.verify(request("10.1.1.1", name + ": 127.0.0.1")).local()).isFalse();
    RequestSource proxied = DEFAULT.verify(request("127.0.0.1", name + ": 127.0.0.1"));
    assertThat(proxied.local()).isFalse();
    assertThat(DEFAULT.verify(proxied.request().addAttribute(RequestSource.KEY, proxied)).local())
        .isFalse();
  }
}
