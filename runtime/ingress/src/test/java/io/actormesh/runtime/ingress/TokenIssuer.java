package io.actormesh.runtime.ingress;

import static java.math.BigInteger.ONE;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.spec.RSAKeyGenParameterSpec;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A JWT issuer for tests. It signs tokens and serves its key set (JWKS) on a loopback port, and it
 * can simulate errors and unresponsiveness.
 */
final class TokenIssuer implements AutoCloseable {

  static final String NAME = "https://issuer.test";
  static final String AUDIENCE = "shop-api";

  private static final RSAKey ISSUER_KEY = rsaKey(105, 179);
  private static final RSAKey OTHER_KEY = rsaKey(1397, 3177);

  final RSAKey rsa;
  final ECKey ec;
  final AtomicInteger fetchCount = new AtomicInteger();
  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CountDownLatch closing = new CountDownLatch(1);
  private volatile int status = 200;
  private volatile String responseBody = "";
  private volatile boolean unresponsive;

  TokenIssuer() throws IOException, JOSEException {
    rsa = new RSAKey.Builder(ISSUER_KEY).keyID("rsa-1").build();
    ec = new ECKeyGenerator(Curve.P_256).keyID("ec-1").generate();
    publish(rsa, ec);
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext(
        "/keys",
        exchange -> {
          fetchCount.incrementAndGet();
          blockIfUnresponsive();
          byte[] bytes = responseBody.getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(status, bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
    server.start();
  }

  /** Returns the URL of a path on this issuer's server. */
  String url(String path) {
    return "http://127.0.0.1:" + server.getAddress().getPort() + path;
  }

  /** Serves a document, such as a discovery document, at a path that has none yet. */
  void serve(String path, String json) {
    server.createContext(
        path,
        exchange -> {
          byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
  }

  /** Serves the discovery document of an issuer at a path of this server, and returns its name. */
  String serveDiscovery(String path) {
    serve(path + "/.well-known/openid-configuration", discoveryDocument(url(path), url()));
    return url(path);
  }

  static String discoveryDocument(String issuer, String keys) {
    return "{\"issuer\":\"%s\",\"jwks_uri\":\"%s\"}".formatted(issuer, keys);
  }

  /**
   * Returns the 2048-bit key whose primes lie the given distances below 2^1024. The key is not
   * secret. Searching for random primes would take seconds of CPU time in a test JVM.
   */
  private static RSAKey rsaKey(int firstDistance, int secondDistance) {
    BigInteger p = ONE.shiftLeft(1024).subtract(BigInteger.valueOf(firstDistance));
    BigInteger q = ONE.shiftLeft(1024).subtract(BigInteger.valueOf(secondDistance));
    BigInteger e = RSAKeyGenParameterSpec.F4;
    return new RSAKey.Builder(Base64URL.encode(p.multiply(q)), Base64URL.encode(e))
        .privateExponent(Base64URL.encode(e.modInverse(p.subtract(ONE).multiply(q.subtract(ONE)))))
        .firstPrimeFactor(Base64URL.encode(p))
        .secondPrimeFactor(Base64URL.encode(q))
        .firstFactorCRTExponent(Base64URL.encode(e.modInverse(p.subtract(ONE))))
        .secondFactorCRTExponent(Base64URL.encode(e.modInverse(q.subtract(ONE))))
        .firstCRTCoefficient(Base64URL.encode(q.modInverse(p)))
        .build();
  }

  /**
   * Returns an RSA key with the given ID that is not in the issuer's key set unless a test
   * publishes it.
   */
  static RSAKey otherKey(String id) {
    return new RSAKey.Builder(OTHER_KEY).keyID(id).build();
  }

  private void blockIfUnresponsive() {
    if (unresponsive) {
      try {
        closing.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  String url() {
    return url("/keys");
  }

  void publish(JWK... keys) {
    respondWith(200, new JWKSet(Arrays.asList(keys)).toString(true));
  }

  void respondWith(int newStatus, String text) {
    responseBody = text;
    status = newStatus;
  }

  void setUnresponsive(boolean value) {
    unresponsive = value;
  }

  static JWTClaimsSet.Builder claims() {
    Instant now = Instant.now();
    return new JWTClaimsSet.Builder()
        .issuer(NAME)
        .audience(List.of("other", AUDIENCE))
        .subject("ann")
        .claim("scope", "orders:read orders:write")
        .claim("roles", List.of("clerk"))
        .issueTime(Date.from(now))
        .expirationTime(Date.from(now.plusSeconds(600)));
  }

  String token(JWTClaimsSet.Builder claims) throws JOSEException {
    return token(claims, JWSAlgorithm.RS256, "rsa-1", new RSASSASigner(rsa));
  }

  String ecToken(JWTClaimsSet.Builder claims) throws JOSEException {
    return token(claims, JWSAlgorithm.ES256, "ec-1", new ECDSASigner(ec));
  }

  static String token(
      JWTClaimsSet.Builder claims, JWSAlgorithm algorithm, @Nullable String keyId, JWSSigner signer)
      throws JOSEException {
    SignedJWT token =
        new SignedJWT(new JWSHeader.Builder(algorithm).keyID(keyId).build(), claims.build());
    token.sign(signer);
    return token.serialize();
  }

  @Override
  public void close() {
    closing.countDown();
    server.stop(0);
    threads.shutdownNow();
  }
}
