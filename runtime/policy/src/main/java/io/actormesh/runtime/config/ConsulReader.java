package io.actormesh.runtime.config;

import io.actormesh.membership.consul.ConsulSettings;
import io.actormesh.runtime.secrets.CredentialFile;
import io.actormesh.runtime.tls.ClientFiles;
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
  private static final Pattern ORIGIN = Pattern.compile("https?://[^/\\s?#@]+/?");
  private static final TextRule AGENT_URL =
      new TextRule("a URL such as http://127.0.0.1:8500", ConsulReader::isAgentUrl);

  /** The HTTP client would quote any other header value in its exception. */
  private static final TextRule TOKEN =
      TextRule.of("a token of at most 256 printable ASCII characters", "[ -~]{1,256}").asSecret();

  private ConsulReader() {}

  static ConsulSettings read(StrictConfig consul) {
    URI address = URI.create(consul.string("address", AGENT_URL));
    Optional<String> token = Protection.read(consul, "token", TOKEN, "token-file");
    Optional<Path> tokenFile = Protection.file(consul, "token-file", "token");
    if (token.isPresent() && tokenFile.isPresent()) {
      consul.rejectEither(
          "token",
          "token-file",
          "token and token-file are mutually exclusive",
          "Remove one of them");
    } else if (tokenFile.isPresent()) {
      var unused =
          Protection.content(
              consul,
              "token-file",
              tokenFile.get(),
              CredentialFile::token,
              "Set it to a file that contains the ACL token");
    }
    ClientFiles tls = CertificateKeys.client(consul);
    if ("http".equals(address.getScheme())) {
      Protection.rejectUnused(
          consul,
          CertificateKeys.CLIENT_FILES,
          "this file is set, but Consul is called in cleartext",
          "Set actormesh.consul.address to an https URL, or remove this setting");
    }
    return new ConsulSettings(
        address,
        token,
        tokenFile,
        consul.optionalString("datacenter", TextRule.NAME),
        tls,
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
