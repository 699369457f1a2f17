package io.actormesh.runtime.external;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.netty.util.NetUtil;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResolverSettingsTest {

  @Test
  void defaultsComeFromResolvConf() {
    ResolverSettings settings =
        ResolverSettings.of(
            ConfigFactory.load().getConfig("pekko.io.dns.async-dns"),
            List.of(
                "# nameserver 192.0.2.9",
                "nameserver 192.0.2.1",
                "",
                "nameserver ::1",
                "search shop.svc svc",
                "options edns0 ndots:2"));

    assertThat(settings.servers())
        .map(NetUtil::toSocketAddressString)
        .containsExactly("192.0.2.1:53", "[::1]:53");
    assertThat(settings.candidates("a.b")).containsExactly("a.b.shop.svc", "a.b.svc", "a.b");
    assertThat(settings.candidates("a.b.c"))
        .containsExactly("a.b.c", "a.b.c.shop.svc", "a.b.c.svc");
    assertThat(settings.candidates("a.")).containsExactly("a.");
  }
}
