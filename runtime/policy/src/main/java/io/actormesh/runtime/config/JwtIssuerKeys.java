package io.actormesh.runtime.config;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the issuers in {@code actormesh.ingress.auth.jwt}, and the location of each one's keys. */
final class JwtIssuerKeys {

  private static final String DISCOVERY_PATH = "/.well-known/openid-configuration";
  private static final String HTTPS = "https://";
  private static final URI NO_KEYS = URI.create("file:///none");

  /** A placeholder, or an endpoint of Microsoft Entra ID that stands for many tenants. */
  private static final Pattern TEMPLATE =
      Pattern.compile(
          "(?i).*\\{tenant_?(id)?}.*|https://(login|sts)\\.[a-z.]*(microsoft|windows|chinacloudapi)[a-z.]*"
              + "/(common|organizations|consumers)(/.*)?");

  private JwtIssuerKeys() {}

  /**
   * Returns the issuers, or an empty list if there is no usable source of keys.
   *
   * @param shared whether tokens are signed with a shared secret
   * @param discoversKeys whether no source of keys is set
   * @param login whether the documentation page logs users in at the first issuer
   */
  static List<JwtIssuer> read(
      StrictConfig jwt, boolean shared, boolean discoversKeys, boolean login) {
    List<URI> locations =
        Protection.readAll(jwt, "jwks", TextRule.PATH, "secret", "secret-file").stream()
            .flatMap(text -> parseJwksUri(jwt, text).stream())
            .toList();
    List<List<String>> names = names(jwt);
    if (locations.isEmpty() && !shared && !discoversKeys) {
      return List.of();
    }
    if (names.isEmpty()) {
      URI keys = locations.isEmpty() ? NO_KEYS : locations.get(0);
      Optional<URI> discovery =
          login && !discoversKeys ? discoveryUri(jwt, "", false) : Optional.empty();
      return discoversKeys ? List.of() : List.of(new JwtIssuer(List.of(), keys, discovery, ""));
    }
    if (!discoversKeys && !checkOneSourceEach(jwt, names.size(), shared ? 1 : locations.size())) {
      return List.of();
    }
    List<JwtIssuer> issuers = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i).get(0);
      Optional<URI> discovery =
          discoversKeys || (login && i == 0)
              ? discoveryUri(jwt, name, discoversKeys)
              : Optional.empty();
      if (discoversKeys && discovery.isEmpty()) {
        return List.of();
      }
      URI keys = discoversKeys ? discovery.orElseThrow() : shared ? NO_KEYS : locations.get(i);
      issuers.add(new JwtIssuer(names.get(i), keys, discovery, i == 0 ? "" : name + "#"));
    }
    return issuers;
  }

  /**
   * Returns the names of each issuer. A listed name that only lacks the scheme of another denotes
   * the same issuer, because Google writes its {@code iss} claim in both forms.
   */
  private static List<List<String>> names(StrictConfig jwt) {
    List<String> listed = Protection.readAll(jwt, "issuer", TextRule.LINE, "jwks");
    if (listed.stream().anyMatch(TEMPLATE.asMatchPredicate())) {
      jwt.reject(
          "issuer",
          "the issuer is a template or an endpoint for many tenants, such as 'common' (expected:"
              + " the exact iss claim of the tokens)",
          "List the issuer of each accepted tenant, such as"
              + " [\"https://login.microsoftonline.com/<tenant ID>/v2.0\"]");
    } else if (listed.size() > 1 && listed.stream().anyMatch(name -> name.contains("#"))) {
      jwt.reject(
          "issuer",
          "one of several issuers contains #, which separates the issuer from the subject in an"
              + " identity",
          "List only issuers without a fragment");
    }
    return listed.stream()
        .map(name -> listed.contains(HTTPS + name) ? HTTPS + name : name)
        .distinct()
        .map(
            name ->
                Stream.concat(
                        Stream.of(name), listed.stream().filter(bare -> name.equals(HTTPS + bare)))
                    .toList())
        .toList();
  }

  /** Rejects a source of keys for several issuers, each of which could sign the others' tokens. */
  private static boolean checkOneSourceEach(StrictConfig jwt, int issuers, int sources) {
    if (issuers != sources && jwt.isValid("jwks", "issuer")) {
      jwt.reject(
          "issuer",
          "the number of issuers is "
              + issuers
              + ", but the number of key sources is "
              + sources
              + " (expected: one for each issuer)",
          "List one location for each issuer in jwks, in the same order, or remove jwks, secret and"
              + " secret-file to discover the keys");
    }
    return issuers == sources;
  }

  private static Optional<URI> parseJwksUri(StrictConfig jwt, String text) {
    if (!text.contains("://")) {
      return Optional.of(Path.of(text).toAbsolutePath().toUri());
    }
    Optional<URI> url = secureUrl(text);
    if (url.isPresent()) {
      return url;
    }
    jwt.reject(
        "jwks",
        "invalid JWKS location (expected: a file path or an https URL)",
        "Use a file path or an https URL. Plain http is allowed only for loopback addresses,"
            + " because an attacker who replaces the keys in transit could forge tokens");
    return Optional.empty();
  }

  /** Returns the URL of the issuer's metadata (OpenID Connect Discovery 1.0, section 4). */
  private static Optional<URI> discoveryUri(StrictConfig jwt, String issuer, boolean forKeys) {
    Optional<URI> url =
        secureUrl(issuer.replaceFirst("/$", "") + DISCOVERY_PATH)
            .filter(uri -> uri.getUserInfo() == null && uri.getPath().endsWith(DISCOVERY_PATH));
    if (url.isEmpty() || issuer.contains("/.well-known/")) {
      jwt.reject(
          "issuer",
          "invalid issuer for OpenID discovery (expected: an https URL without credentials, a query"
              + " or /.well-known; plain http only for a loopback address)",
          "Set it to the iss claim of the tokens. If the claim is not an https URL, "
              + (forKeys ? "also set jwks, secret or secret-file" : "remove login-client-id"));
      return Optional.empty();
    }
    return url;
  }

  private static Optional<URI> secureUrl(String text) {
    try {
      return Optional.of(URI.create(text)).filter(JwtIssuerKeys::isSecure);
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  static boolean isSecure(URI url) {
    return url.getHost() != null
        && ("https".equals(url.getScheme())
            || ("http".equals(url.getScheme()) && HostNames.isLoopback(url.getHost())));
  }
}
