package io.actormesh.runtime.config;

import com.typesafe.config.Config;
import io.actormesh.runtime.config.IngressSecurity.Anonymous;
import io.actormesh.runtime.config.IngressSecurity.ForwardedHeader;
import io.actormesh.runtime.util.Sha256;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Reads {@code actormesh.ingress.auth}, {@code access} and {@code cors}. */
final class IngressSecurityReader {

  private static final TextRule SHA_256 =
      TextRule.of("a SHA-256 hash as 64 hexadecimal digits", "[0-9a-fA-F]{64}");

  /** The form of a variable's name that no generated key has, so that a message can show it. */
  private static final Pattern CONVENTIONAL_VARIABLE = Pattern.compile("[A-Z]+([0-9]?_[A-Z0-9]+)*");

  private static final TextRule ROLE =
      TextRule.of(
          "a role name of at most 128 characters, without whitespace or commas",
          "[^\\p{Cntrl}\\s,]{1,128}");
  private static final TextRule TOKEN_NAME =
      TextRule.of(
          "a name of at most 128 letters, digits, '_', '-' and '.'", "[A-Za-z0-9_.-]{1,128}");
  static final TextRule METHOD =
      TextRule.of("an uppercase HTTP method, such as GET", "[A-Z]{1,16}");
  private static final TextRule CALLER =
      TextRule.of(
          "anyone, anonymous, authenticated, identity:<name>, role:<role> or scope:<scope>",
          "anyone|anonymous|authenticated|(identity|role|scope):[^\\p{Cntrl}]{1,256}");
  private static final TextRule ROUTE =
      TextRule.of(
          "a route pattern such as GET /orders/*, /orders/* or orders/place",
          "[^\\p{Cntrl}]{1,256}");
  private static final TextRule ORIGIN =
      TextRule.of(
          "an origin such as https://shop.example.org, https://*.example.org, or *",
          "(?i)\\*|https?://((\\*\\.)?[a-z0-9.-]+|\\[[0-9a-f:]+])(:[0-9]{1,5})?/?");
  static final TextRule NETWORK =
      new TextRule(
          "an IP address or a CIDR range, such as 10.0.0.0/8 or fd00::/8",
          text -> CidrRange.parse(text).isPresent());

  private static final IngressSecurity.Cors NO_CORS =
      new IngressSecurity.Cors(List.of(), List.of(), List.of(), List.of(), false, Duration.ZERO);

  private final StrictConfig ingress;
  private final Map<String, String> environment;
  private final boolean secured;
  private final boolean application;
  private final Optional<String> unsetCredential;

  private IngressSecurityReader(
      StrictConfig ingress, Map<String, String> environment, boolean secured, Config config) {
    this.ingress = ingress;
    this.environment = environment;
    this.secured = secured;
    this.application = config.hasPath(IngressSecurity.Auth.APPLICATION_MARKER);
    this.unsetCredential =
        Optional.of(IngressSecurity.Auth.UNSET_MARKER)
            .filter(config::hasPath)
            .map(config::getString);
  }

  /**
   * Reads the settings from the {@code ingress} section.
   *
   * @param config the whole configuration, which contains the markers of the node's builder
   */
  static IngressSecurity read(
      StrictConfig ingress, Map<String, String> environment, boolean secured, Config config) {
    return new IngressSecurityReader(ingress, environment, secured, config).security();
  }

  private IngressSecurity security() {
    List<String> proxies = ingress.stringList("trusted-proxies", NETWORK);
    return new IngressSecurity(
        auth(ingress.section("auth"), !proxies.isEmpty()),
        access(ingress.section("access")),
        cors(ingress.section("cors"), NO_CORS),
        proxies,
        ingress.choice(
            "forwarded-header",
            Map.of(
                "X-Forwarded-For",
                ForwardedHeader.X_FORWARDED_FOR,
                "Forwarded",
                ForwardedHeader.FORWARDED)),
        new IngressSecurity.Limits(
            (int) ingress.bytes("max-header-bytes", 1024, 1 << 20),
            ingress.integer("max-headers", 8, 10_000),
            (int) ingress.bytes("max-uri", 256, 1 << 20),
            (int) ingress.bytes("max-response", 1024, 1 << 30),
            ingress.integer("max-control-frames", 100, 1_000_000),
            ingress.integer("max-new-connections", 1, 1_000_000)),
        secured);
  }

  private IngressSecurity.Auth auth(StrictConfig auth, boolean behindProxy) {
    String required =
        auth.choice(
            "required",
            Map.of("auto", "auto", "on", "on", "off", "off", "true", "on", "false", "off"));
    IngressSecurity.ApiKeys keys = apiKeys(auth.section("api-keys"));
    Optional<IngressSecurity.Jwt> jwt = JwtKeys.read(auth.section("jwt"));
    boolean configured = keys.configured() || jwt.isPresent() || application;
    if (required.equals("on") && !configured) {
      auth.reject(
          "required",
          "authentication is required, but no authentication method is configured",
          "Configure auth.api-keys or auth.jwt, or call MeshNodeBuilder.authenticator");
    }
    // An inherited wildcard address does not count: a container's port is reachable only if its
    // owner publishes it.
    boolean reachable =
        secured
            || ingress
                .optionalString("bind-host", TextRule.HOST)
                .filter(host -> !HostNames.isLoopback(host))
                .isPresent();
    if (required.equals("off") && reachable) {
      auth.reject(
          "required",
          "authentication cannot be optional on an ingress that other machines can reach",
          "Remove this setting, and list the public routes in actormesh.ingress.access.rules, as in"
              + " { allow = [anyone], routes = [\"GET /products/*\"] }");
    }
    Optional<String> unset = configured ? Optional.empty() : unsetCredential;
    Anonymous anonymous;
    if (secured || required.equals("on")) {
      anonymous = Anonymous.NOBODY;
    } else if (configured || unset.isPresent() || behindProxy || reachable) {
      anonymous = Anonymous.LOCAL_CLIENTS;
    } else {
      anonymous = Anonymous.EVERYBODY;
    }
    return new IngressSecurity.Auth(
        anonymous, reachable, unset, keys, jwt, browser(auth, configured), application);
  }

  private static IngressSecurity.BrowserTokens browser(StrictConfig auth, boolean configured) {
    StrictConfig browser = auth.section("browser");
    Optional<String> cookie = browser.optionalString("cookie", TOKEN_NAME);
    Optional<String> parameter = browser.optionalString("query-parameter", TOKEN_NAME);
    boolean subprotocol = browser.flag("subprotocol");
    if (!configured && (cookie.isPresent() || parameter.isPresent() || subprotocol)) {
      auth.reject(
          "browser",
          "browser credential sources are set, but no authentication method is configured",
          "Configure auth.api-keys or auth.jwt, or call MeshNodeBuilder.authenticator");
    }
    return new IngressSecurity.BrowserTokens(cookie, parameter, subprotocol);
  }

  private IngressSecurity.ApiKeys apiKeys(StrictConfig apiKeys) {
    Map<String, IngressSecurity.ApiKey> keys = new TreeMap<>();
    StrictConfig keysSection = apiKeys.section("keys");
    for (String identity : keysSection.names()) {
      if (!TextRule.LINE.accepts(identity) || !identity.strip().equals(identity)) {
        keysSection.reject(
            identity, "invalid name (expected: " + TextRule.LINE.expected() + ")", "");
      }
      StrictConfig keySection = keysSection.section(identity);
      String hash = hash(keySection);
      Set<String> roles =
          keySection.has("roles") ? new TreeSet<>(keySection.stringList("roles", ROLE)) : Set.of();
      keys.put(identity, new IngressSecurity.ApiKey(hash, roles));
    }
    Optional<Path> file = Protection.file(apiKeys, "file", "keys");
    boolean disabled = Protection.isNone(apiKeys, "file");
    if (keys.isEmpty() && file.isEmpty() && apiKeys.isValid("file") && !disabled && !application) {
      Protection.rejectUnused(
          apiKeys,
          List.of("header"),
          "this setting is for API keys, but no key is configured",
          "Set api-keys.keys or api-keys.file, or remove this setting");
    }
    return new IngressSecurity.ApiKeys(
        apiKeys.string("header", TextRule.HEADER),
        keys,
        file,
        apiKeys.duration("reload", Duration.ofMillis(100), Duration.ofHours(1)));
  }

  private String hash(StrictConfig key) {
    boolean hashed = key.has("sha256");
    if (hashed == key.has("environment")) {
      key.declare("sha256");
      key.declare("environment");
      key.reject(
          "sha256",
          "an API key requires exactly one of sha256 and environment",
          "Set sha256 to the hash of the key, or environment to the name of a variable that"
              + " contains the key. See docs/how-to/secure-the-ingress.md");
      return "";
    }
    if (hashed) {
      String hash = key.string("sha256", SHA_256).toLowerCase(Locale.ROOT);
      if (IngressSecurity.ApiKey.isOfEmptyKey(hash)) {
        key.reject(
            "sha256",
            "this is the hash of an empty key",
            "Check the variable in the command that has printed the hash");
      }
      return hash;
    }
    String variable = key.string("environment", TextRule.VARIABLE_NAME);
    String value = environment.get(variable);
    if (value == null || value.isBlank() || Protection.isGuessable(value)) {
      // A substitution puts the key itself in place of the variable's name.
      String name =
          CONVENTIONAL_VARIABLE.matcher(variable).matches() ? variable : SecretValues.HIDDEN;
      key.reject(
          "environment",
          "the environment variable "
              + name
              + " is not set or is empty, or contains a comment or an unexpanded variable",
          "Set this to the name of a variable, and the variable to the API key");
      return "";
    }
    return Sha256.hex(value);
  }

  private static IngressSecurity.Access access(StrictConfig access) {
    boolean allowed = access.choice("default", Map.of("allow", true, "deny", false));
    return new IngressSecurity.Access(
        allowed, access.sections("rules").stream().map(IngressSecurityReader::rule).toList());
  }

  private static IngressSecurity.Rule rule(StrictConfig rule) {
    boolean allow = rule.has("allow");
    if (allow == rule.has("deny")) {
      rule.declare("allow");
      rule.declare("deny");
      rule.reject(
          "allow",
          "an access rule requires exactly one of allow and deny",
          "Set either allow or deny");
    }
    List<String> callers = rule.stringList(allow ? "allow" : "deny", CALLER);
    // A scope such as orders:* is a name, but elsewhere the asterisk is meant as a wildcard.
    callers.stream()
        .filter(caller -> caller.contains("*") && !caller.startsWith("scope:"))
        .forEach(
            caller ->
                rule.reject(
                    allow ? "allow" : "deny",
                    "'" + caller + "' has a wildcard, but the ingress compares whole names",
                    "List the names, use a role, or use authenticated"));
    List<String> routes = rule.stringList("routes", ROUTE);
    if (!allow
        && rule.isValid("allow", "deny", "routes")
        && (callers.isEmpty() || routes.isEmpty())) {
      rule.reject(
          callers.isEmpty() ? "deny" : "routes",
          "the list is empty, so the rule denies nothing",
          "Complete the list, or remove the rule");
    }
    return new IngressSecurity.Rule(rule.path("routes"), allow, callers, routes);
  }

  /**
   * Normalizes an origin to the form that browsers send: lowercase and without the trailing slash
   * that a URL copied from the address bar has.
   */
  private static String normalizeOrigin(String origin) {
    String lower = origin.toLowerCase(Locale.ROOT);
    return lower.endsWith("/") ? lower.substring(0, lower.length() - 1) : lower;
  }

  /** Reads a {@code cors} section, and takes absent keys from the defaults. */
  static IngressSecurity.Cors cors(StrictConfig cors, IngressSecurity.Cors defaults) {
    IngressSecurity.Cors settings =
        new IngressSecurity.Cors(
            OptionalKeys.list(cors, "origins", ORIGIN).orElse(defaults.origins()).stream()
                .map(IngressSecurityReader::normalizeOrigin)
                .toList(),
            OptionalKeys.list(cors, "methods", METHOD).orElse(defaults.methods()),
            OptionalKeys.list(cors, "headers", TextRule.HEADER).orElse(defaults.headers()),
            OptionalKeys.list(cors, "exposed-headers", TextRule.HEADER)
                .orElse(defaults.exposedHeaders()),
            OptionalKeys.read(cors, "credentials", cors::flag).orElse(defaults.credentials()),
            OptionalKeys.read(
                    cors, "max-age", key -> cors.duration(key, Duration.ZERO, Duration.ofDays(1)))
                .orElse(defaults.maxAge()));
    if (settings.credentials() && settings.origins().contains("*")) {
      cors.reject(
          "origins",
          "the origin * cannot be combined with credentials, because any website could then make"
              + " requests on behalf of its visitors",
          "List the allowed origins explicitly, or set credentials = off");
    }
    return settings;
  }
}
