package io.actormesh.benchmarks.breadth;

import static io.netty.handler.codec.http.HttpResponseStatus.FORBIDDEN;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.actormesh.benchmarks.breadth.NettyServer.Route;
import io.actormesh.runtime.ingress.HttpCaller;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.util.Sha256;
import io.netty.handler.codec.http.FullHttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * The rows for authentication, access rules, rate limits and routing. Each has its own node, and
 * sends the request of {@code http/query/2} with one more header.
 */
record GuardRows(Suite suite, String name, int size) {

  private static final String ISSUER = "https://id.example.org";
  private static final String JWT = "ingress.auth.jwt { issuer = \"%s\", audience = [depot], %s }";
  private static final String SECRET = "89abcdef01234567".repeat(4);
  private static final String PATH = "/zones/west";

  @FunctionalInterface
  private interface Scenario {
    void run(GuardRows row) throws Exception;
  }

  static void run(Suite suite) {
    sizes(suite, "api-keys", 5, 25_000, GuardRows::apiKeys);
    sizes(suite, "jwt-known", 1, 1_200, GuardRows::knownTokens);
    sizes(suite, "jwt-new", 2, 150, GuardRows::newTokens);
    sizes(suite, "authenticator", 5, 25_000, GuardRows::authenticator);
    sizes(suite, "rules", 4, 600, GuardRows::accessRules);
    sizes(suite, "limits", 2, 60, GuardRows::rateLimits);
    sizes(suite, "routes", 5, 1_500, GuardRows::routes);
  }

  private static void sizes(Suite suite, String kind, int small, int large, Scenario scenario) {
    for (int size : List.of(small, large)) {
      String name = "guard/" + kind + "/" + size;
      suite.group(name, () -> scenario.run(new GuardRows(suite, name, size)));
    }
  }

  private void apiKeys() throws Exception {
    Map<String, String> identities = table(i -> Sha256.hex(credential(i)));
    Path file = file(each("\n", i -> "user-" + i + " " + Sha256.hex(credential(i))));
    compare(
        "ingress.auth { required = on, api-keys.file = \"" + file + "\" }",
        MeshNode.builder(),
        i -> "X-API-Key: " + credential(i),
        request -> identities.containsKey(Sha256.hex(request.headers().get("x-api-key"))));
  }

  /** Sends the PS256 tokens of {@code size} users in turn. The peer caches their expiry. */
  private void knownTokens() throws Exception {
    RSAKey key = new RSAKeyGenerator(2048).keyID("current").generate();
    JWSSigner signer = new RSASSASigner(key);
    JWSVerifier verifier = new RSASSAVerifier(key);
    JWSHeader header = new JWSHeader.Builder(JWSAlgorithm.PS256).keyID("current").build();
    List<String> tokens =
        IntStream.range(0, size).parallel().mapToObj(i -> token(header, signer, i, 2)).toList();
    Map<String, Instant> expiries = new ConcurrentHashMap<>();
    String jwks =
        "algorithms = [PS256], jwks = \"" + file(new JWKSet(key.toPublicJWK()).toString()) + '"';
    compare(
        JWT.formatted(ISSUER, jwks),
        MeshNode.builder(),
        i -> "Authorization: Bearer " + tokens.get(i),
        request ->
            expiries
                .computeIfAbsent(bearer(request), token -> verify(token, verifier))
                .isAfter(Instant.now()));
  }

  /** Sends HS256 tokens with {@code size} roles, each only once. */
  private void newTokens() throws Exception {
    JWSSigner signer = new MACSigner(SECRET);
    JWSVerifier verifier = new MACVerifier(SECRET);
    compare(
        JWT.formatted(ISSUER, "secret = \"" + SECRET + '"'),
        MeshNode.builder(),
        i -> "Authorization: Bearer " + token(new JWSHeader(JWSAlgorithm.HS256), signer, i, size),
        request -> verify(bearer(request), verifier).isAfter(Instant.now()));
  }

  private void authenticator() {
    Map<String, String> sessions = table(GuardRows::credential);
    compare(
        "ingress.auth.required = on",
        MeshNode.builder()
            .authenticator(
                (headers, clients) -> {
                  Optional<String> user = headers.firstValue("X-Session").map(sessions::get);
                  return completedFuture(user.map(HttpCaller::of));
                }),
        i -> "X-Session: " + credential(i),
        request -> sessions.containsKey(request.headers().get("x-session")));
  }

  /** Configures a rule for each of {@code size} other paths before the one that applies. */
  private void accessRules() {
    String others =
        each(",", i -> "{ allow = [\"role:r%d\"], routes = [\"/zones/z%d\"] }".formatted(i, i));
    String rule = "{ allow = [anyone], routes = [\"GET " + PATH + "\"] }";
    Map<String, String> restricted = table(i -> "/zones/z" + i);
    compare(
        "ingress.access.rules = [" + others + "," + rule + "]",
        MeshNode.builder(),
        i -> "Accept: application/json",
        request -> !restricted.containsKey(path(request)));
  }

  /** Configures a limit for each of {@code size} plans, of which each request has one. */
  private void rateLimits() {
    int rate = 1_000_000;
    String limit = "{ name = p%d, when { \"header:x-plan\" = p%d }, rate = %d }";
    Map<String, AtomicLong> nextSlots = new ConcurrentHashMap<>();
    compare(
        "services.depot.throttle.limits = [" + each(",", i -> limit.formatted(i, i, rate)) + "]",
        MeshNode.builder(),
        i -> "X-Plan: p" + i,
        request -> {
          long now = System.nanoTime();
          AtomicLong slot =
              nextSlots.computeIfAbsent(
                  request.headers().get("x-plan"), plan -> new AtomicLong(now));
          return slot.updateAndGet(next -> Math.max(next, now) + 1_000_000_000 / rate) - now < 1e9;
        });
  }

  private void routes() {
    MeshNodeBuilder builder = MeshNode.builder();
    for (int i = 0; i < size; i++) {
      builder.route("GET /zones/{zone}/bay-" + i, (request, clients) -> HttpResponse.create());
    }
    Map<String, String> others = table(i -> PATH + "/bay-" + i);
    compare(
        "",
        builder,
        i -> "Accept: application/json",
        request -> !others.containsKey(path(request)));
  }

  /** Measures requests whose header is computed from the numbers below {@code size} in turn. */
  private void compare(
      String settings,
      MeshNodeBuilder builder,
      IntFunction<String> header,
      Predicate<FullHttpRequest> guard) {
    builder
        .host(Depot.CONTRACT, Depot::create)
        .expose(Depot.CONTRACT, http -> http.get("/zones/{zone}", Depot.Count.class));
    Route query = NettyRoutes.query();
    AtomicInteger sent = new AtomicInteger();
    String target = PATH + "?codes=N%C3%98+7&codes=N%C3%98+7";
    try (var node = RunningNode.start(settings, builder)) {
      NettyServer.compare(
          suite,
          name,
          node,
          (request, channel) ->
              guard.test(request)
                  ? query.respond(request, channel)
                  : NettyServer.json("Denied").setStatus(FORBIDDEN),
          () -> Sockets.get(target, header.apply(sent.getAndIncrement() % size)),
          Sockets.isJson(2));
    }
  }

  private static String token(JWSHeader header, JWSSigner signer, int user, int roles) {
    SignedJWT token =
        new SignedJWT(
            header,
            new JWTClaimsSet.Builder()
                .issuer(ISSUER)
                .audience("depot")
                .subject("user-" + user)
                .jwtID(UUID.randomUUID().toString())
                .expirationTime(Date.from(Instant.now().plusSeconds(3_600)))
                .claim("roles", IntStream.range(0, roles).mapToObj(i -> "team-" + i).toList())
                .build());
    try {
      token.sign(signer);
    } catch (JOSEException e) {
      throw new IllegalStateException(e);
    }
    return token.serialize();
  }

  /** Returns the expiry of a token, or a time in the past if it is invalid. */
  private static Instant verify(String text, JWSVerifier verifier) {
    try {
      SignedJWT token = SignedJWT.parse(text);
      JWTClaimsSet claims = token.getJWTClaimsSet();
      boolean valid =
          token.verify(verifier)
              && ISSUER.equals(claims.getIssuer())
              && claims.getAudience().contains("depot");
      return valid ? claims.getExpirationTime().toInstant() : Instant.MIN;
    } catch (ParseException | JOSEException invalid) {
      return Instant.MIN;
    }
  }

  private static String bearer(FullHttpRequest request) {
    return requireNonNull(request.headers().get("authorization")).substring("Bearer ".length());
  }

  private static String path(FullHttpRequest request) {
    return request.uri().substring(0, request.uri().indexOf('?'));
  }

  private static String credential(int user) {
    return SECRET.substring(0, 40) + user;
  }

  private Map<String, String> table(IntFunction<String> key) {
    return IntStream.range(0, size).boxed().collect(toMap(key::apply, i -> "user-" + i));
  }

  private String each(String separator, IntFunction<String> entry) {
    return IntStream.range(0, size).mapToObj(entry).collect(joining(separator));
  }

  private static Path file(String contents) throws Exception {
    Path file = Files.writeString(Files.createTempFile("breadth", null), contents);
    file.toFile().deleteOnExit();
    return file;
  }
}
