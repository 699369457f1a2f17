package io.actormesh.runtime.config;

import java.time.Duration;

/**
 * Validates {@code actormesh.consul}. The cluster-membership module reads the values itself,
 * because Pekko Discovery creates its Consul method from the actor system's configuration.
 */
final class ConsulReader {

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final TextRule AGENT_URL =
      TextRule.of("a URL such as http://127.0.0.1:8500", "https?://[^/\\s?#]+/?");

  private ConsulReader() {}

  static void check(StrictConfig consul) {
    consul.string("address", AGENT_URL);
    boolean hasToken = consul.optionalString("token", TextRule.LINE.asSecret()).isPresent();
    boolean hasTokenFile = consul.optionalString("token-file", TextRule.PATH).isPresent();
    if (hasToken && hasTokenFile) {
      consul.rejectEither(
          "token",
          "token-file",
          "token and token-file are mutually exclusive",
          "Remove one of them");
    }
    consul.optionalString("datacenter", TextRule.NAME);
    CertificateKeys.checkClient(consul);
    checkDuration(consul, "timeout", Duration.ofMillis(100), MINUTE);
    checkDuration(consul, "check-ttl", SECOND, MINUTE.multipliedBy(10));
    checkDuration(consul, "deregister-after", MINUTE, Duration.ofDays(7));
    consul.flag("publish");
    consul.stringList("tags", TextRule.LINE);
  }

  private static void checkDuration(StrictConfig consul, String key, Duration min, Duration max) {
    var unused = consul.duration(key, min, max);
  }
}
