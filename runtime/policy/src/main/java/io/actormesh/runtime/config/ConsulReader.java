package io.actormesh.runtime.config;

import io.actormesh.membership.consul.ConsulSettings;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads {@code actormesh.consul}. */
final class ConsulReader {

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Pattern ORIGIN = Pattern.compile("https?://[^/\\s?#]+/?");
  private static final TextRule AGENT_URL =
      new TextRule("a URL such as http://127.0.0.1:8500", ConsulReader::isAgentUrl);

  private ConsulReader() {}

  static ConsulSettings read(StrictConfig consul) {
    URI address = URI.create(consul.string("address", AGENT_URL));
    Optional<String> token = consul.optionalString("token", TextRule.LINE.asSecret());
    Optional<Path> tokenFile = consul.optionalString("token-file", TextRule.PATH).map(Path::of);
    if (token.isPresent() && tokenFile.isPresent()) {
      consul.rejectEither(
          "token",
          "token-file",
          "token and token-file are mutually exclusive",
          "Remove one of them");
    }
    return new ConsulSettings(
        address,
        token,
        tokenFile,
        consul.optionalString("datacenter", TextRule.NAME),
        CertificateKeys.client(consul),
        consul.duration("timeout", Duration.ofMillis(100), MINUTE),
        consul.duration("check-ttl", SECOND, MINUTE.multipliedBy(10)),
        consul.duration("deregister-after", MINUTE, Duration.ofDays(7)),
        consul.flag("publish"),
        consul.stringList("tags", TextRule.LINE));
  }

  private static boolean isAgentUrl(String text) {
    try {
      return ORIGIN.matcher(text).matches() && new URI(text).getHost() != null;
    } catch (URISyntaxException invalid) {
      return false;
    }
  }
}
