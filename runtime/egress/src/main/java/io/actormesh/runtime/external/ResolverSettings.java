package io.actormesh.runtime.external;

import com.typesafe.config.Config;
import io.netty.resolver.dns.DefaultDnsServerAddressStreamProvider;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The DNS settings from {@code pekko.io.dns.async-dns}, whose defaults come from {@code
 * /etc/resolv.conf}.
 *
 * @param timeout the time to wait for one server
 * @param maxTtl the longest time for which an answer is cached
 */
record ResolverSettings(
    List<InetSocketAddress> servers,
    List<String> searchDomains,
    int ndots,
    Duration timeout,
    Duration maxTtl) {

  private static final int PORT = 53;
  private static final Duration PEKKO_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The replacement for Pekko's default, with which a silent server would use up a call's deadline.
   */
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(2);

  static ResolverSettings of(Config dns) {
    try {
      return of(dns, Files.readAllLines(Path.of("/etc/resolv.conf")));
    } catch (IOException absent) {
      return of(dns, List.of());
    }
  }

  static ResolverSettings of(Config dns, List<String> resolvConf) {
    List<String> servers = new ArrayList<>();
    List<String> search = List.of();
    int ndots = 1;
    for (String line : resolvConf) {
      List<String> words = List.of(line.replaceFirst("[#;].*", "").strip().split("\\s+"));
      List<String> values = words.subList(1, words.size());
      switch (words.get(0)) {
        case "nameserver" -> servers.addAll(values);
        case "search", "domain" -> search = values;
        default ->
            ndots =
                values.stream()
                    .filter(option -> option.matches("ndots:\\d{1,2}"))
                    .map(option -> Integer.valueOf(option.substring("ndots:".length())))
                    .findFirst()
                    .orElse(ndots);
      }
    }
    List<InetSocketAddress> addresses =
        list(dns, "nameservers", servers).stream().map(ResolverSettings::address).toList();
    Duration timeout = dns.getDuration("resolve-timeout");
    return new ResolverSettings(
        addresses.isEmpty()
            ? DefaultDnsServerAddressStreamProvider.defaultAddressList()
            : addresses,
        list(dns, "search-domains", search),
        dns.getString("ndots").equals("default") ? ndots : dns.getInt("ndots"),
        timeout.equals(PEKKO_TIMEOUT) ? DEFAULT_TIMEOUT : timeout,
        switch (dns.getString("positive-ttl")) {
          case "forever" -> Duration.ofDays(1);
          case "never" -> Duration.ZERO;
          default -> dns.getDuration("positive-ttl");
        });
  }

  private static List<String> list(Config dns, String key, List<String> system) {
    if (dns.getAnyRef(key) instanceof String value) {
      return value.equals("default") ? system : List.of(value);
    }
    return dns.getStringList(key);
  }

  private static InetSocketAddress address(String text) {
    int colon = text.lastIndexOf(':');
    return colon < 0 || NetUtil.isValidIpV6Address(text)
        ? new InetSocketAddress(text, PORT)
        : new InetSocketAddress(
            text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
  }

  /** Returns the names to query in order, as described in resolv.conf(5). */
  List<String> candidates(String name) {
    if (name.endsWith(".")) {
      return List.of(name);
    }
    List<String> names = new ArrayList<>();
    searchDomains.stream()
        .filter(domain -> !domain.equals("."))
        .forEach(domain -> names.add(name + "." + domain));
    names.add(name.chars().filter(c -> c == '.').count() >= ndots ? 0 : names.size(), name);
    return names;
  }
}
